package org.logdiff.cli.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * The content of a record.
 *
 * @param key as {@link Escaped} has it
 * @param value null for a tombstone
 * @param timestampMs {@link #NOW} for the time at which the record is written
 */
public record Message(String key, byte[] value, List<Header> headers, long timestampMs) {
  public static final long NOW = -1;
  private static final String NONE = "-";

  /** The value may be null. */
  public static Header header(byte[] name, byte[] value) {
    return new RecordHeader(new String(name, UTF_8), value);
  }

  public Message at(long otherTimestampMs) {
    return new Message(key, value, headers, otherTimestampMs);
  }

  /** Identifies the value and the headers. */
  public long digest() {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update((headersText() + (value == null ? "\0" : "\1")).getBytes(UTF_8));
      return ByteBuffer.wrap(value == null ? sha.digest() : sha.digest(value)).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  String headersText() {
    return headers.isEmpty()
        ? NONE
        : headers.stream()
            .map(each -> base64(each.key().getBytes(UTF_8)) + ":" + base64(each.value()))
            .collect(Collectors.joining(","));
  }

  static List<Header> parseHeaders(String text) {
    return text.equals(NONE)
        ? List.of()
        : Stream.of(text.split(",", -1))
            .map(each -> each.split(":", -1))
            .map(parts -> header(parseBase64(parts[0]), parseBase64(parts[1])))
            .toList();
  }

  static String base64(byte[] bytes) {
    return bytes == null ? NONE : Base64.getEncoder().encodeToString(bytes);
  }

  static byte[] parseBase64(String text) {
    return text.equals(NONE) ? null : Base64.getDecoder().decode(text);
  }
}
