package org.logdiff.analysis.evidence.replica.walk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Decodes the records of control batches, for one thread and with a cursor of its own: another may
 * stand in the batch. A log has millions of markers with the same few keys and values, so the
 * latest are decoded once only.
 */
public final class MarkerReader {
  private static final int MOST_KNOWN = 16;

  private final RecordCursor records = new RecordCursor();
  private final List<Known> known = new ArrayList<>();

  /** A record's bytes from its key to the end of its value, and what they say. */
  private static final class Known {
    private final int keyLength;
    private final byte[] bytes;
    private final Optional<ControlRecord> marker;

    Known(RecordCursor record) {
      keyLength = record.keyLength();
      bytes = Arrays.copyOfRange(record.array(), record.keyAt(), end(record));
      marker = ControlRecord.of(record.record());
    }

    boolean is(RecordCursor record) {
      return keyLength == record.keyLength()
          && Arrays.equals(bytes, 0, bytes.length, record.array(), record.keyAt(), end(record));
    }

    private static int end(RecordCursor record) {
      return record.valueAt() + Math.max(0, record.valueLength());
    }
  }

  /** Empty if the batch has no record, or none that can be read as a control record. */
  public Optional<ControlRecord> of(SegmentCursor control) {
    if (control.recordsCount() == 0
        || !records.open(control.array(), control.at())
        || !records.next()) {
      return Optional.empty();
    }
    for (int i = 0; i < known.size(); i++) {
      if (known.get(i).is(records)) {
        return known.get(i).marker;
      }
    }
    if (known.size() == MOST_KNOWN) {
      known.clear();
    }
    known.add(new Known(records));
    return known.get(known.size() - 1).marker;
  }
}
