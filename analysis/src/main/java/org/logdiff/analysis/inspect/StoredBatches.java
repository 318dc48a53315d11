package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.privacy.Shown;

/**
 * Reads the records of batches that an inspection has found and verified, by their positions.
 * Callers mostly go forward, so the bytes that follow a batch are read with it.
 */
final class StoredBatches {
  private final EvidenceView view;
  private final RecordCursor records = new RecordCursor();
  private byte[] bytes = new byte[0];

  /** Null if nothing is read. */
  private Path file;

  private long from;
  private int length;

  StoredBatches(EvidenceView view) {
    this.view = view;
  }

  /** The cursor stands before the batch's first record, and is valid until the next call. */
  RecordCursor open(Item.Batch batch) throws IOException {
    long position = batch.position();
    int size = batch.header().sizeBytes();
    if (!batch.file().equals(file) || position < from || position + size > from + length) {
      read(batch.file(), position, Math.max(size, SegmentReader.STEP_BYTES));
    }
    int at = (int) (position - from);
    if (at + size > length || !batch.header().isAt(bytes, at)) {
      throw new IOException(Shown.path(batch.file()) + ": it has changed while it was read");
    }
    records.open(bytes, at);
    return records;
  }

  private void read(Path path, long position, int most) throws IOException {
    file = null;
    try (ReadOnlyFile log = view.open(path)) {
      length = Math.clamp(log.sizeBytes() - position, 0, most);
      bytes = bytes.length < length ? new byte[most] : bytes;
      log.readFully(bytes, 0, length, position);
    }
    file = path;
    from = position;
  }
}
