package org.logdiff.cli.output.key;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.output.decode.NumberKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;

/**
 * A key as it is typed: text, a number, hexadecimal bytes, a regular expression, or a report's hash
 * of it.
 */
public final class KeyArgument {
  private static final Pattern HASH =
      Pattern.compile("((?:hmac-)?sha256:)([0-9a-fA-F]+)(?:\\.\\.\\.)?");

  private KeyArgument() {}

  /**
   * @param salt with which a redacted report's hashes were made
   * @throws IllegalArgumentException with a message for the user
   */
  public static KeyFilter parse(String typed, Optional<Salt> salt) {
    Matcher hash = HASH.matcher(typed);
    if (hash.matches()) {
      return ofHash(typed, hash.group(1).equals(Salt.PREFIX), hash.group(2).length(), salt);
    }
    List<Bytes> numbers = NumberKeys.of(typed);
    if (!numbers.isEmpty()) {
      Bytes text = Bytes.ofUtf8(typed);
      return KeyFilter.of(key -> key.equals(text) || numbers.contains(key));
    }
    try {
      return KeyFilter.parse(typed);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "'" + typed + "' is not a regular expression: " + e.getDescription(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + typed + "' is not an even number of hex digits", e);
    }
  }

  /** The same, but text and a regular expression also find a key by the JSON that it decodes to. */
  public static KeyFilter parse(String typed, Optional<Salt> salt, RecordDecoder decoder) {
    KeyFilter stored = parse(typed, salt);
    if (decoder == RecordDecoder.NONE || typed.startsWith("0x") || HASH.matcher(typed).matches()) {
      return stored;
    }
    return stored.or(decoder.keysLike(typed, stored));
  }

  /** The bytes of a key that is typed as its own text; empty for the other forms. */
  public static Optional<Bytes> text(String typed) {
    return typed.matches("(?s)0x.*|/.*/") || HASH.matcher(typed).matches()
        ? Optional.empty()
        : Optional.of(Bytes.ofUtf8(typed));
  }

  private static KeyFilter ofHash(String typed, boolean isSalted, int digits, Optional<Salt> salt) {
    if (digits < KeyDisclosure.LEAST_DIGITS) {
      throw new IllegalArgumentException(
          "'%s' is too short: give at least %d digits of the hash"
              .formatted(typed, KeyDisclosure.LEAST_DIGITS));
    }
    if (isSalted && salt.isEmpty()) {
      throw new IllegalArgumentException(
          "'%s' is from a redacted report: use logdiff key, and give it the report's secret with --redact FILE"
              .formatted(typed));
    }
    KeyDisclosure hashed =
        new KeyDisclosure(
            false, Optional.of(typed.toLowerCase(Locale.ROOT)), isSalted ? salt : Optional.empty());
    Bytes literal = Bytes.ofUtf8(typed); // a key may itself be a digest
    return KeyFilter.of(key -> key.equals(literal) || hashed.reveals(key));
  }

  /** The key on one line, in a form that {@link #parse} takes for it. */
  public static String of(Bytes key) {
    return WellFormedText.of(key)
        .filter(
            text -> text.matches("[\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} ]+") && text.equals(text.strip()))
        .filter(text -> !text.matches("0x.*|/.*/|-.*|hmac-sha256:.*|sha256:.{0,7}"))
        .orElseGet(() -> "0x" + HexFormat.of().formatHex(key.toArray()));
  }
}
