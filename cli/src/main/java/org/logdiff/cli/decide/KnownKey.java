package org.logdiff.cli.decide;

import java.util.List;
import java.util.Optional;
import org.logdiff.cli.output.decode.ConnectJson;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A key of a topic.
 *
 * @param readable empty if the key is neither text nor decoded
 * @param columns the key as JSON, if a schema has decoded it
 */
public record KnownKey(Bytes bytes, Optional<String> readable, Optional<String> columns) {
  public static KnownKey of(
      RecordDecoder decoder, String topic, Bytes key, List<RecordHeader> headers) {
    return new KnownKey(
        key,
        ReadableKeys.of(decoder, topic, key, headers).or(() -> ReadableKeys.text(key)),
        decoder.keyAsColumns(topic, key, headers));
  }

  public KeyFields fields() {
    return columns
        .flatMap(ConnectJson::parse)
        .map(KeyFields::of)
        .orElseGet(() -> KeyFields.of(readable.orElse("")));
  }

  /** Without Connect's logical types, so that a date is a number of days. */
  KeyFields storedFields() {
    return readable.flatMap(Spelling::payload).map(KeyFields::of).orElse(KeyFields.NONE);
  }

  /** Whether the table has no better spelling for the key than {@code \xNN}. */
  boolean isShownEscaped() {
    return ReadableKeys.text(bytes).isEmpty()
        && readable.map(bytes.toString()::equals).orElse(true);
  }

  String shown() {
    return readable
        .map(ConnectJson::withoutSchema)
        .orElseGet(() -> "0x" + Spelling.HEX.of(this).orElseThrow());
  }
}
