package org.logdiff.analysis.evidence.replica.key;

import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Writes one thread's records to {@link KeyNotes}, where they are after {@link #flush}. A record
 * may be written twice.
 */
public final class NoteWriter {
  private final KeyNotes notes;
  private final KeyUpdates updates;

  /** Null if the records of all keys are written. */
  private final TouchedKeys filtered;

  // The transactional batch that was written last.
  private int batchNumber;
  private long producerId;
  private long baseOffset = Long.MIN_VALUE;
  private long lastOffset;

  /**
   * @param filter the keys whose records are wanted
   */
  public NoteWriter(KeyNotes notes, TouchedKeyFilter filter) {
    this.notes = notes;
    updates = new KeyUpdates(notes);
    filtered = filter == TouchedKeyFilter.NONE ? null : new TouchedKeys(updates, filter);
  }

  /**
   * Writes the data record that a cursor stands on, which has a key.
   *
   * @param holders the replicas that have the record
   * @param isLacked whether another replica covers the offset and has no record there
   */
  public void write(ReplicaCursor cursor, int holders, boolean isLacked) {
    SegmentCursor batch = cursor.span();
    RecordCursor record = cursor.records();
    if (batch.isTransactional()) {
      enterBatch(batch.producerId(), batch.baseOffset(), batch.lastOffset());
    }
    write(
        KeyHash.of(record.array(), record.keyAt(), record.keyLength()),
        record.offset(),
        holders,
        batch.isTransactional(),
        !record.hasValue(),
        isLacked);
  }

  /** Names the batch of the transactional records that follow. */
  void enterBatch(long producer, long base, long last) {
    if ((base != baseOffset || last != lastOffset || producer != producerId) && notes.isKept()) {
      producerId = producer;
      baseOffset = base;
      lastOffset = last;
      batchNumber = notes.addBatch(producer, base, last);
    }
  }

  void write(
      KeyHash key,
      long offset,
      int holders,
      boolean isTransactional,
      boolean isTombstone,
      boolean isLacked) {
    long place =
        isTransactional ? KeyNote.place(batchNumber, offset - baseOffset) : KeyNote.place(offset);
    if (place == KeyNote.NO_PLACE) {
      notes.giveUp();
    }
    long note = KeyNote.of(place, holders, isTransactional, isTombstone, isLacked);
    if (filtered == null) {
      updates.note(key, note);
    } else {
      filtered.note(key, note);
    }
  }

  public void flush() {
    if (filtered == null) {
      updates.flush();
    } else {
      filtered.flush();
    }
  }
}
