package org.logdiff.analysis.command.export;

import java.util.Optional;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** A batch whose checksum holds, in an array that is used again. */
public final class IntactBatch implements Piece {
  public final RecordBatchHeader header;
  public final byte[] array;
  public final int at;

  /** The name of the other replica that it is from; null for the replica's own. */
  public final String filledFrom;

  /** Whether it is a marker that was damaged on disk and put right by its checksum. */
  public final boolean isRepaired;

  IntactBatch(
      RecordBatchHeader header, byte[] array, int at, String filledFrom, boolean isRepaired) {
    this.header = header;
    this.array = array;
    this.at = at;
    this.filledFrom = filledFrom;
    this.isRepaired = isRepaired;
  }

  public static IntactBatch of(byte[] bytes, boolean isRepaired) {
    return new IntactBatch(RecordBatchHeader.read(bytes, 0), bytes, 0, null, isRepaired);
  }

  public IntactBatch from(String replica) {
    return new IntactBatch(header, array, at, replica, isRepaired);
  }

  @Override
  public long firstOffset() {
    return header.baseOffset();
  }

  @Override
  public long lastOffset() {
    return header.lastOffset();
  }

  /** Its record if it is a COMMIT or ABORT marker. An empty control batch ends nothing. */
  public Optional<ControlRecord> marker(RecordCursor records) {
    return header.isControl() && records.open(array, at) && records.next()
        ? ControlRecord.of(records.record()).filter(record -> record.type().isEndTransaction())
        : Optional.empty();
  }
}
