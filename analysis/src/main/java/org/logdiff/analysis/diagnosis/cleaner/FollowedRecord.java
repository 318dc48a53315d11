package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** A record whose future is wanted, with the facts about it that reading the log has gathered. */
final class FollowedRecord {
  final long offset;
  final RecordBatchHeader batch;
  final RecordType type;

  /** Empty for a control record too. */
  final Optional<Bytes> key;

  /** The first later record of the key that a pass maps; null for none. */
  Long successorOffset;

  /** The next marker of the producer, for transactional data; null for none. */
  Long markerOffset;

  boolean isAborted;

  /** For a marker, whether a batch of its transaction is left. */
  boolean isTransactionMet;

  /** Whether damage has kept some of these facts from being established. */
  boolean isUncertain;

  private FollowedRecord(SegmentCursor holder, RecordCursor record) {
    offset = record.offset();
    batch = holder.header();
    key = holder.isControl() ? Optional.empty() : record.key();
    type =
        switch (ProducerEvents.kindOf(holder)) {
          case COMMIT -> RecordType.COMMIT;
          case ABORT -> RecordType.ABORT;
          case GRAVESTONE, OTHER_CONTROL -> RecordType.OTHER_CONTROL;
          case DATA -> record.hasValue() ? RecordType.VALUE : RecordType.TOMBSTONE;
        };
  }

  /** Empty if the log has no readable record at the offset. */
  static Optional<FollowedRecord> at(LogState log, long offset, SegmentCursor batches)
      throws IOException {
    log.segments().get(log.segmentOf(offset)).openAt(batches, offset);
    for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
      if (kind == SpanKind.BATCH && batches.lastOffset() >= offset) {
        RecordCursor records = new RecordCursor();
        records.open(batches.array(), batches.at());
        while (records.next()) {
          if (records.offset() == offset) {
            return Optional.of(new FollowedRecord(batches, records));
          }
        }
        break;
      }
    }
    return Optional.empty();
  }
}
