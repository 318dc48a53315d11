package org.logdiff.analysis.misdiagnosis;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/** A record with a key and a value, by which a model and a save are compared. */
public record Value(String partition, long offset, String key, String text) {
  static Stream<Value> of(String partition, Record record) {
    return record.key().stream()
        .flatMap(key ->
            record.value().stream()
                .map(value -> new Value(partition, record.offset(), text(key), text(value))));
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.UTF_8);
  }
}
