package org.logdiff.cli.record;

import java.util.List;
import org.logdiff.cli.key.WellFormedText;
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
    int before = out.length();
    refusal = null;
    if (record.hasHeaders()) {
      for (RecordHeader header : record.record().headers()) {
        out.add(out.length() == before ? new byte[0] : HEADER.bytes);
        byte[] key = header.key().toArray();
        part(key, 0, key.length, out, Separator.FIELD, HEADER, HEADER_KEY);
        byte[] value = header.value().map(Bytes::toArray).orElse(null);
        out.add(HEADER_KEY.bytes);
        part(value, 0, value == null ? -1 : value.length, out, Separator.FIELD, HEADER);
      }
    } else {
      out.add(NULL.bytes);
    }
    out.add(Separator.FIELD.bytes);
    part(record.array(), record.keyAt(), record.keyLength(), out, Separator.FIELD);
    out.add(Separator.FIELD.bytes);
    part(record.array(), record.valueAt(), record.valueLength(), out);
    out.add('\n');
    if (refusal != null) {
      out.cut(before);
    }
    return refusal;
  }

  private void part(byte[] array, int at, int length, ByteBuilder out, Separator... ends) {
    if (length < 0) {
      out.add(NULL.bytes);
      return;
    }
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
    out.add(array, at, length);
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
