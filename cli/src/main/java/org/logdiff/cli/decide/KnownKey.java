package org.logdiff.cli.decide;

import java.util.List;
import java.util.Optional;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A key of a topic.
 *
 * @param readable empty if the key is neither text nor decoded
 */
public record KnownKey(Bytes bytes, Optional<String> readable) {
  public static KnownKey of(
      RecordDecoder decoder, String topic, Bytes key, List<RecordHeader> headers) {
    return new KnownKey(
        key, ReadableKeys.of(decoder, topic, key, headers).or(() -> ReadableKeys.text(key)));
  }

  String shown() {
    return readable.orElseGet(() -> "0x" + Spelling.HEX.of(this).orElseThrow());
  }
}
