package org.logdiff.fuzz;

import static org.logdiff.fuzz.Laws.require;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.batch.SubstitutedBatch;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.internal.OffsetCommitRecord;
import org.logdiff.format.message.ControlMessage;
import org.logdiff.format.message.MessageText;

/**
 * The input is one batch, whose length and checksum are set right. The quick test of its records
 * agrees with reading them, and a slim copy keeps as many as there are.
 */
public final class Records {
  private static final SegmentCursor BATCH = new SegmentCursor();
  private static final RecordCursor RECORDS = new RecordCursor();
  private static final SubstitutedBatch SLIM = new SubstitutedBatch();

  private Records() {}

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    if (input.length < Checksums.LOG_OVERHEAD_BYTES) {
      return;
    }
    byte[] batch = input.clone();
    ByteBuffer.wrap(batch).putInt(Long.BYTES, batch.length - Checksums.LOG_OVERHEAD_BYTES);
    try (ReadOnlyFile file =
        ReadOnlyFile.open(Scratch.write("batch.log", Checksums.ofBatches(batch)))) {
      BATCH.openUnnamed(file);
      if (BATCH.next() == SpanKind.BATCH) {
        read();
      }
    }
  }

  private static void read() {
    int count = 0;
    for (boolean isOpen = RECORDS.open(BATCH.array(), BATCH.at()); isOpen && RECORDS.next(); ) {
      count++;
      Record record = RECORDS.record();
      RECORDS.layout();
      OffsetCommitRecord.decode(RECORDS);
      if (BATCH.isControl()) {
        ControlRecord.of(record)
            .flatMap(ControlMessage::read)
            .ifPresent(message -> MessageText.of(message, true));
      }
    }
    boolean isWhole = RECORDS.trouble() == null;
    require(
        isWhole == RECORDS.isReadable(BATCH.array(), BATCH.at(), false),
        "the quick test agrees with reading");
    String trouble = SLIM.write(BATCH.header(), BATCH.array(), BATCH.at(), Records::unchanged);
    require(isWhole == (trouble == null), "a slim copy tells of the same trouble");
    require(SLIM.recordsCount() == count, "a slim copy keeps every record");
  }

  private static SubstitutedBatch.Substitute unchanged(RecordCursor record) {
    return new SubstitutedBatch.Substitute(
        SubstitutedBatch.keyOf(record), SubstitutedBatch.valueOf(record), null);
  }
}
