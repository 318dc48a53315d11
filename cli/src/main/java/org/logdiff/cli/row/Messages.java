package org.logdiff.cli.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.regex.Pattern;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/** Makes the writer's records from those of the evidence. */
public final class Messages {
  /** Without these, Confluent's, Apicurio's and Spring's deserializers cannot read the key. */
  private static final Pattern HEADER_OF_KEY =
      Pattern.compile(
          "__key_schema_id|__Key_TypeId__|apicurio\\.key\\.\\w+|apicurio\\.protobuf\\.type\\.key");

  private Messages() {}

  /** Of the headers of the key's value, the tombstone gets those that name the key's schema. */
  public static Message tombstone(Bytes key, List<RecordHeader> headers) {
    return of(
        key,
        null,
        headers.stream()
            .filter(
                each -> HEADER_OF_KEY.matcher(new String(each.key().toArray(), UTF_8)).matches())
            .toList(),
        Message.NOW);
  }

  public static Row row(SavedKey key, Decision decision) {
    Message message =
        decision
            .kept(key)
            .map(each ->
                of(
                    key.key(),
                    each.value().orElseThrow().toArray(),
                    each.headers().orElse(List.of()),
                    each.timestampMs()))
            .orElseGet(() -> tombstone(key.key(), key.newestHeaders()));
    return new Row(key.topic(), key.partition(), key.sinceOffset(), message);
  }

  private static Message of(Bytes key, byte[] value, List<RecordHeader> headers, long timestampMs) {
    return new Message(
        Escaped.of(key.toArray()),
        value,
        headers.stream()
            .map(each ->
                Message.header(each.key().toArray(), each.value().map(Bytes::toArray).orElse(null)))
            .toList(),
        timestampMs);
  }
}
