package org.logdiff.analysis.inspect;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.key.DecodedKey;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.MessageText;
import org.logdiff.format.message.RecordReading;

/** Which keys are looked for: one by its bytes, or those whose text a pattern finds. */
public final class KeyFilter {
  private static final String HEX = "0x";

  /** Tests a key where it lies, because a search passes every key of a log through here. */
  private interface Test {
    boolean accepts(byte[] array, int at, int length);
  }

  private final Test test;

  /** Null unless the keys are looked for by one. */
  private final Pattern pattern;

  /** Null unless keys are also found in another way than by their bytes. */
  private final RecordFilter alternative;

  private KeyFilter(Test test) {
    this(test, null, null);
  }

  private KeyFilter(Test test, Pattern pattern, RecordFilter alternative) {
    this.alternative = alternative;
    this.test = test;
    this.pattern = pattern;
  }

  /** Those that pass a test. */
  public static KeyFilter of(Predicate<Bytes> test) {
    return new KeyFilter((array, at, length) -> test.test(Bytes.copyOf(array, at, length)));
  }

  /**
   * Reads {@code 0x} and hexadecimal digits, a regular expression between slashes, or text.
   *
   * @throws IllegalArgumentException if the digits are none
   * @throws java.util.regex.PatternSyntaxException if it is no regular expression
   */
  public static KeyFilter parse(String text) {
    if (text.startsWith(HEX)) {
      return new KeyFilter(Bytes.copyOf(HexFormat.of().parseHex(text.substring(2)))::isAt);
    }
    if (text.length() > 1 && text.startsWith("/") && text.endsWith("/")) {
      Pattern pattern = Pattern.compile(text.substring(1, text.length() - 1));
      return new KeyFilter(
          (array, at, length) ->
              pattern.matcher(new String(array, at, length, StandardCharsets.UTF_8)).find(),
          pattern,
          null);
    }
    return new KeyFilter(Bytes.ofUtf8(text)::isAt);
  }

  /**
   * A key of an internal topic is also found as it is shown, and by the group or id that it names.
   */
  boolean matches(RecordReading reading) {
    Optional<DecodedKey> key = DecodedKey.of(reading);
    if (key.isEmpty()) {
      return false;
    }
    return pattern == null
        ? Stream.concat(Stream.of(key.get().text()), key.get().parts().stream().limit(1))
            .map(text -> text.getBytes(StandardCharsets.UTF_8))
            .anyMatch(bytes -> matches(bytes, 0, bytes.length))
        : pattern.matcher(key.get().text()).find()
            || pattern.matcher(MessageText.of(reading.key().orElseThrow(), true)).find();
  }

  /** The same, but it also finds the keys of the records that pass another test. */
  public KeyFilter or(RecordFilter other) {
    return new KeyFilter(test, pattern, other);
  }

  /** Tests the key of the record that a cursor stands on. */
  public boolean matches(String topic, RecordCursor record) {
    return matches(record.array(), record.keyAt(), record.keyLength())
        || (alternative != null && alternative.matches(topic, record));
  }

  public boolean matches(byte[] array, int at, int length) {
    return length >= 0 && test.accepts(array, at, length);
  }
}
