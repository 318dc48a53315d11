package org.logdiff.cli.output.decode;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;

/** Reads a record from a finding's evidence. A finding has only the key, and not the headers. */
public final class ExhibitRecords {
  private ExhibitRecords() {}

  /** Empty unless the exhibit is a batch of data that has such a record and can still be read. */
  static Optional<Record> first(EvidenceView view, Exhibit exhibit, Predicate<Record> isWanted) {
    return first(storedBytes(exhibit).orElseGet(() -> read(view, exhibit)), isWanted);
  }

  /** The same from the bytes that the report holds, without reading the evidence. */
  public static Optional<Record> firstStored(Exhibit exhibit, Predicate<Record> isWanted) {
    return storedBytes(exhibit).flatMap(batch -> first(batch, isWanted));
  }

  private static Optional<byte[]> storedBytes(Exhibit exhibit) {
    return Optional.ofNullable(exhibit.content())
        .flatMap(ExhibitContent::bytes)
        .map(Bytes::toArray);
  }

  private static Optional<Record> first(byte[] batch, Predicate<Record> isWanted) {
    if (batch.length < RecordBatchHeader.SIZE_BYTES
        || ByteBuffer.wrap(batch).getInt(RecordBatchHeader.BATCH_LENGTH_POSITION)
            != batch.length - RecordBatchHeader.LOG_OVERHEAD_BYTES
        || batch[RecordBatchHeader.MAGIC_POSITION] != RecordBatchHeader.MAGIC
        || RecordBatchHeader.read(batch, 0).isControl()) {
      return Optional.empty();
    }
    RecordCursor records = new RecordCursor();
    for (boolean isOpen = records.open(batch, 0); isOpen && records.next(); ) {
      Record record = records.record();
      if (isWanted.test(record)) {
        return Optional.of(record);
      }
    }
    return Optional.empty();
  }

  private static byte[] read(EvidenceView view, Exhibit exhibit) {
    if (exhibit.length() < RecordBatchHeader.SIZE_BYTES
        || exhibit.length() > DecodingLimits.RECORD_BYTES) {
      return new byte[0];
    }
    try (ReadOnlyFile file = view.open(exhibit.file())) {
      byte[] bytes = new byte[(int) exhibit.length()];
      file.readFully(bytes, 0, bytes.length, exhibit.position());
      return bytes;
    } catch (IOException e) {
      return new byte[0]; // replicas that were fetched from a cluster are deleted after their use
    }
  }
}
