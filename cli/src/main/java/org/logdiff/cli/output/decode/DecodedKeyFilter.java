package org.logdiff.cli.output.decode;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.cli.output.decode.RecordDecoder.Part;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.InternalTopic;

/** Finds keys by the JSON that they decode to, and remembers the keys that it could not judge. */
final class DecodedKeyFilter implements RecordFilter {
  private static final int MOST_TOPICS_NAMED = 5;

  private final RecordDecoder decoder;
  private final KeyFilter asTyped;
  private final KeyFilter asJsonText;
  private final boolean isNumber;
  private final Optional<JsonKey> asJson;

  /** The note of one doubtful key for each topic. */
  private final Map<String, String> doubts = new ConcurrentSkipListMap<>();

  DecodedKeyFilter(RecordDecoder decoder, String typed, KeyFilter asTyped) {
    this.decoder = decoder;
    this.asTyped = asTyped;
    isNumber = !NumberKeys.of(typed).isEmpty();
    asJsonText = JsonOutput.compact(typed).map(KeyFilter::parse).orElse(asTyped);
    asJson = JsonKey.of(typed);
  }

  @Override
  public boolean matches(String topic, RecordCursor record) {
    if (record.keyLength() < 0) {
      return false;
    }
    DecodedField key = decoder.translate(Part.KEY, topic, record);
    if (isNumber && key.json().isEmpty() && NumberKeys.isOne(record)) {
      return false; // it was compared as a number
    }
    if (key.doubt().isPresent()) {
      doubts.putIfAbsent(topic, key.doubt().get());
    }
    if (asJson.isEmpty()) {
      return key.json().isPresent() && matchesText(key.json().get());
    }
    Bytes bytes = Bytes.copyOf(record.array(), record.keyAt(), record.keyLength());
    if (key == DecodedField.NOTHING) {
      key = RecordDecoder.plainJson(bytes);
      if (key == DecodedField.NOTHING && isBinary(bytes) && InternalTopic.of(topic).isEmpty()) {
        doubts.putIfAbsent(topic, "they are binary, and have no known schema id");
      }
    }
    return asJson
        .get()
        .matches(
            key, fields -> decoder.translate(Part.KEY, topic, bytes, record.headers(), fields));
  }

  private boolean matchesText(String json) {
    return matches(asJsonText, json)
        || JsonOutput.string(json).filter(text -> matches(asTyped, text)).isPresent();
  }

  private static boolean matches(KeyFilter filter, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return filter.matches(bytes, 0, bytes.length);
  }

  private static boolean isBinary(Bytes key) {
    return JsonOutput.utf8(ByteBuffer.wrap(key.toArray()))
        .map(text -> text.chars().anyMatch(Character::isISOControl))
        .orElse(true);
  }

  /** One sentence for each topic whose keys may have been passed over. */
  List<String> doubts() {
    List<String> topics = List.copyOf(doubts.keySet());
    if (topics.size() > MOST_TOPICS_NAMED) {
      return List.of(
          sentence(
              "%s and %d other topics".formatted(topics.get(0), topics.size() - 1), topics.get(0)));
    }
    return topics.stream().map(topic -> sentence(topic, topic)).toList();
  }

  private String sentence(String topics, String example) {
    return ("some keys of %s could not be decoded for certain (%s), so the key may be among them."
            + " Give their schemas with --schemas, or the key as 0x and its bytes in hex.")
        .formatted(topics, doubts.get(example));
  }
}
