package org.logdiff.cli.export;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.logdiff.analysis.command.export.RecordSink;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** Writes exported records to a stream. A failure to write is an {@link UncheckedIOException}. */
public final class RecordWriter implements RecordSink {
  private static final int FULL_BYTES = 2 << 20;

  private final Supplier<RecordForm> forms;
  private final RecordForm form;
  private final OutputStream out;
  private final BooleanSupplier isRead;
  private final ByteBuilder buffer = new ByteBuilder();
  private final List<RecordWriter> others = new ArrayList<>();
  private Optional<KafkaUuid> topicId = Optional.empty();
  private boolean wantsMore = true;
  private int largestRecordBytes;

  /**
   * @param forms gives one for each thread
   * @param isRead whether anybody still reads the stream
   */
  public RecordWriter(Supplier<RecordForm> forms, OutputStream out, BooleanSupplier isRead) {
    this.forms = forms;
    this.out = out;
    this.isRead = isRead;
    form = forms.get();
  }

  @Override
  public String take(RecordBatchHeader batch, RecordCursor record) {
    buffer.overflowInto(RecordSink.isLarge(record) ? out : null);
    String refusal = form.append(batch, record, buffer);
    if (refusal == null) {
      largestRecordBytes = Math.max(largestRecordBytes, RecordSink.sizeBytes(record));
    }
    return refusal;
  }

  @Override
  public void readFrom(Optional<KafkaUuid> id) {
    if (!id.equals(topicId)) {
      topicId = id;
      form.readFrom(id);
    }
  }

  @Override
  public boolean isFull() {
    return buffer.length() >= FULL_BYTES;
  }

  @Override
  public void flush() {
    try {
      buffer.moveTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    wantsMore = isRead.getAsBoolean();
  }

  @Override
  public Optional<RecordSink> another() {
    if (form.dependsOnEarlierRecords()) {
      return Optional.empty();
    }
    RecordWriter other = new RecordWriter(forms, out, isRead);
    other.readFrom(topicId);
    others.add(other);
    return Optional.of(other);
  }

  @Override
  public boolean wantsMore() {
    return wantsMore;
  }

  /**
   * Of key, value and headers, among the records taken by this one or by those for other threads.
   */
  public int largestRecordBytes() {
    return others.stream()
        .mapToInt(RecordWriter::largestRecordBytes)
        .reduce(largestRecordBytes, Math::max);
  }

  /** What the program that reads the records must be told. */
  public List<String> readerSettings() {
    return form.readerSettings();
  }
}
