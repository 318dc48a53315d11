package org.logdiff.cli.record;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;
import org.logdiff.analysis.rescue.RecordSink;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** Writes exported records to a stream. A failure to write is an {@link UncheckedIOException}. */
public final class RecordWriter implements RecordSink {
  private static final int WRITE_BYTES = 64 << 10;

  private final RecordForm form;
  private final OutputStream out;
  private final BooleanSupplier isRead;
  private final ByteBuilder buffer = new ByteBuilder();
  private boolean wantsMore = true;
  private int largestRecordBytes;

  /**
   * @param isRead whether anybody still reads the stream
   */
  public RecordWriter(RecordForm form, OutputStream out, BooleanSupplier isRead) {
    this.form = form;
    this.out = out;
    this.isRead = isRead;
  }

  @Override
  public String take(RecordBatchHeader batch, RecordCursor record) {
    int before = buffer.length();
    String refusal = form.append(batch, record, buffer);
    largestRecordBytes = Math.max(largestRecordBytes, buffer.length() - before);
    if (buffer.length() >= WRITE_BYTES) {
      flush();
    }
    return refusal;
  }

  @Override
  public boolean wantsMore() {
    return wantsMore;
  }

  /** As written. */
  public int largestRecordBytes() {
    return largestRecordBytes;
  }

  public void flush() {
    try {
      buffer.moveTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    wantsMore = isRead.getAsBoolean();
  }
}
