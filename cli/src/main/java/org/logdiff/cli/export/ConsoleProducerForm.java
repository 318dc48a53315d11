package org.logdiff.cli.export;

import java.util.List;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.RecordHeader;

/**
 * What {@code kafka-console-producer.sh} reads: a line of UTF-8 with headers, key and value. It has
 * no escapes. Source: {@code LineMessageReader}, Kafka 3.9.1.
 */
public final class ConsoleProducerForm implements RecordForm {
  private static final Separator HEADER = new Separator("<,>");
  private static final Separator HEADER_KEY = new Separator("<:>");
  private static final Separator NULL = new Separator("<null>");

  private final WellFormedText.Test utf8 = new WellFormedText.Test();
  private String refusal;

  @Override
  public String append(RecordBatchHeader batch, RecordCursor record, ByteBuilder out) {
    List<RecordHeader> headers = record.hasHeaders() ? record.headers() : List.of();
    refusal = null;
    for (RecordHeader header : headers) {
      check(header.key().toArray(), Separator.FIELD, HEADER, HEADER_KEY);
      header.value().ifPresent(value -> check(value.toArray(), Separator.FIELD, HEADER));
    }
    check(record.array(), record.keyAt(), record.keyLength(), Separator.FIELD);
    check(record.array(), record.valueAt(), record.valueLength());
    if (refusal != null) {
      return refusal;
    }
    for (int i = 0; i < headers.size(); i++) {
      (i == 0 ? out : out.add(HEADER.bytes)).add(headers.get(i).key().toArray());
      out.add(HEADER_KEY.bytes).add(headers.get(i).value().map(Bytes::toArray).orElse(NULL.bytes));
    }
    (headers.isEmpty() ? out.add(NULL.bytes) : out).add(Separator.FIELD.bytes);
    add(record.array(), record.keyAt(), record.keyLength(), out).add(Separator.FIELD.bytes);
    add(record.array(), record.valueAt(), record.valueLength(), out).add('\n');
    return null;
  }

  private static ByteBuilder add(byte[] array, int at, int length, ByteBuilder out) {
    return length < 0 ? out.add(NULL.bytes) : out.add(array, at, length);
  }

  private void check(byte[] part, Separator... ends) {
    check(part, 0, part.length, ends);
  }

  private void check(byte[] array, int at, int length, Separator... ends) {
    boolean isAscii = true;
    for (int i = at; i < at + length; i++) {
      isAscii &= array[i] >= 0;
      if (array[i] == '\n' || array[i] == '\r') {
        refusal = "the console producer cannot take a line break";
      }
    }
    if (!isAscii && !utf8.isWellFormed(array, at, length)) {
      refusal = "the console producer takes only UTF-8 text";
    }
    if (NULL.is(array, at, length)) {
      refusal = "the console producer would take the text " + NULL.text + " for null";
    }
    for (Separator end : ends) {
      if (end.isIn(array, at, length)) {
        refusal = "a key or header has the separator " + end.text + " in it";
      }
    }
  }

  @Override
  public List<String> readerSettings() {
    return List.of(
        "parse.headers=true",
        "parse.key=true",
        "headers.delimiter=" + Separator.FIELD.text,
        "headers.separator=" + HEADER.text,
        "headers.key.separator=" + HEADER_KEY.text,
        "key.separator=" + Separator.FIELD.text,
        "null.marker=" + NULL.text);
  }
}
