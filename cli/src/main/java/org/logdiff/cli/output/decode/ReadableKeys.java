package org.logdiff.cli.output.decode;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * Spells a key so that the application's owner recognises it. Without a schema, the serializer is
 * guessed from the key's length and content, so the result is only shown beside the key's bytes.
 */
public final class ReadableKeys {
  private static final long FIRST_WINDOW_MS = Instant.parse("2000-01-01T00:00:00Z").toEpochMilli();
  private static final long LAST_WINDOW_MS = Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();

  private final RecordDecoder decoder;
  private final String topic;
  private final List<RecordHeader> headers;

  private ReadableKeys(RecordDecoder decoder, String topic, List<RecordHeader> headers) {
    this.decoder = decoder;
    this.topic = topic;
    this.headers = headers;
  }

  /** Empty for a key that is its own text, and for bytes in which nothing is recognised. */
  public static Optional<String> of(
      RecordDecoder decoder, String topic, Bytes key, List<RecordHeader> headers) {
    ReadableKeys keys = new ReadableKeys(decoder, topic, headers);
    DecodedField decoded = decoder.translate(RecordDecoder.Part.KEY, topic, key, headers);
    if ((decoded.json().isPresent() && decoded.note().isEmpty()) || text(key).isPresent()) {
      return decoded.json();
    }
    return number(key)
        .or(() -> keys.windowed(key))
        .or(decoded::json)
        .or(() -> RecordDecoder.byFieldNumbers(key))
        .or(() -> uuid(key))
        .or(() ->
            Optional.of(key.toString())
                .filter(escaped -> escaped.replaceAll("\\\\x..", " ").matches("(?s).*[!-~]{4}.*")));
  }

  /** Empty unless the bytes are UTF-8 without control characters. */
  public static Optional<String> text(Bytes bytes) {
    return JsonOutput.utf8(buffer(bytes))
        .filter(text -> text.chars().noneMatch(Character::isISOControl));
  }

  /** Empty unless the key has the length of a Long or an Integer. */
  public static Optional<String> number(Bytes key) {
    return switch (key.length()) {
      case Long.BYTES -> Optional.of(Long.toString(buffer(key).getLong()));
      case Integer.BYTES -> Optional.of(Integer.toString(buffer(key).getInt()));
      default -> Optional.empty();
    };
  }

  private static Optional<String> uuid(Bytes key) {
    ByteBuffer bytes = buffer(key);
    return key.length() == 2 * Long.BYTES
        ? Optional.of(new UUID(bytes.getLong(), bytes.getLong()).toString())
        : Optional.empty();
  }

  /**
   * Kafka Streams appends a session's end and start ({@code SessionKeySchema}), or a window's
   * start, which a store follows with a sequence number ({@code WindowKeySchema}, Kafka 4.4.0).
   */
  private Optional<String> windowed(Bytes key) {
    int last = key.length() - Long.BYTES;
    int session = last - Long.BYTES;
    int stored = last - Integer.BYTES;
    return time(key, last)
        .map(start ->
            time(key, session)
                .map(end -> inner(key, session) + "@" + start + "/" + end)
                .orElseGet(() -> inner(key, last) + "@" + start))
        .or(() ->
            time(key, stored)
                .map(start -> {
                  int sequence = buffer(key).getInt(key.length() - Integer.BYTES);
                  return inner(key, stored) + "@" + start + (sequence == 0 ? "" : "#" + sequence);
                }));
  }

  private String inner(Bytes key, int lengthBytes) {
    Bytes inner = Bytes.copyOf(key.toArray(), 0, lengthBytes);
    return decoder
        .translate(RecordDecoder.Part.KEY, topic, inner, headers)
        .json()
        .or(() -> text(inner))
        .or(() -> number(inner))
        .orElseGet(inner::toString);
  }

  private static Optional<Instant> time(Bytes key, int position) {
    return Optional.of(position)
        .filter(at -> at > 0)
        .map(at -> buffer(key).getLong(at))
        .filter(ms -> FIRST_WINDOW_MS <= ms && ms < LAST_WINDOW_MS)
        .map(Instant::ofEpochMilli);
  }

  private static ByteBuffer buffer(Bytes bytes) {
    return ByteBuffer.wrap(bytes.toArray());
  }
}
