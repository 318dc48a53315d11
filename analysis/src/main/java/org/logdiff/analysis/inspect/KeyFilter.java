package org.logdiff.analysis.inspect;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.key.DecodedKey;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.MessageText;
import org.logdiff.format.message.RecordReading;

/** Which keys are looked for: one by its bytes, or those whose text a pattern finds. */
public final class KeyFilter {
  private static final String HEX = "0x";

  private final Bytes exact;
  private final Pattern pattern;

  private KeyFilter(Bytes exact, Pattern pattern) {
    this.exact = exact;
    this.pattern = pattern;
  }

  /**
   * Reads {@code 0x} and hexadecimal digits, a regular expression between slashes, or text.
   *
   * @throws IllegalArgumentException if the digits are none
   * @throws java.util.regex.PatternSyntaxException if it is no regular expression
   */
  public static KeyFilter parse(String text) {
    if (text.startsWith(HEX)) {
      return new KeyFilter(Bytes.copyOf(HexFormat.of().parseHex(text.substring(2))), null);
    }
    if (text.length() > 1 && text.startsWith("/") && text.endsWith("/")) {
      return new KeyFilter(null, Pattern.compile(text.substring(1, text.length() - 1)));
    }
    return new KeyFilter(Bytes.ofUtf8(text), null);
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
            .map(Bytes::ofUtf8)
            .anyMatch(exact::equals)
        : pattern.matcher(key.get().text()).find()
            || pattern.matcher(MessageText.of(reading.key().orElseThrow(), true)).find();
  }

  boolean matches(byte[] array, int at, int length) {
    if (length < 0) {
      return false;
    }
    return pattern == null
        ? exact.equals(Bytes.copyOf(array, at, length))
        : pattern.matcher(new String(array, at, length, StandardCharsets.UTF_8)).find();
  }
}
