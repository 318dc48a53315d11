package org.logdiff.analysis.evidence.config;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value as people write it: {@code 24h}, {@code 1g}, {@code 604,800,000}, {@code "compact"}. What
 * Kafka itself reads stays as it is.
 */
final class GivenValue {
  private static final Pattern WITH_UNIT = Pattern.compile("([0-9]+(?:[.,][0-9]+)?) ?([a-z]+)");

  /** At least one more group of three digits; a point alone may be a decimal one. */
  private static final Pattern GROUPED =
      Pattern.compile("[0-9]{1,3}(?:([,'_ ])[0-9]{3}(?:\\1[0-9]{3})*|(?:\\.[0-9]{3}){2,})");

  private static final Map<String, Long> TIMES_MS =
      Map.of(
          "ms",
          1L,
          "s",
          1_000L,
          "m",
          60_000L,
          "h",
          3_600_000L,
          "d",
          86_400_000L,
          "w",
          604_800_000L);

  private static final Map<String, Long> SIZES =
      Map.of("b", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30, "t", 1L << 40);

  private GivenValue() {}

  /**
   * The value in a key's own unit, if it has a unit of its own; empty if it is a plain one.
   *
   * @param name under which it is given
   */
  static Optional<String> withUnit(String name, String text) {
    Matcher value = WITH_UNIT.matcher(plain(text).toLowerCase(Locale.ROOT));
    if (!value.matches()) {
      return Optional.empty();
    }
    boolean isTime = name.matches(".*\\.(ms|minutes|hours)");
    boolean isSize = name.matches(".*(bytes|size)");
    Long unit =
        isTime
            ? TIMES_MS.get(time(value.group(2)))
            : isSize ? SIZES.get(size(value.group(2))) : null;
    if (unit == null) {
      return Optional.empty();
    }
    BigDecimal number = new BigDecimal(value.group(1).replace(',', '.'));
    BigDecimal product = number.multiply(BigDecimal.valueOf(unit)).stripTrailingZeros();
    return product.scale() > 0 ? Optional.empty() : Optional.of(product.toPlainString());
  }

  private static String time(String unit) {
    return switch (unit) {
      case "msec", "msecs", "millis", "milliseconds" -> "ms";
      case "sec", "secs", "second", "seconds" -> "s";
      case "min", "mins", "minute", "minutes" -> "m";
      case "hr", "hrs", "hour", "hours" -> "h";
      case "day", "days" -> "d";
      case "week", "weeks" -> "w";
      default -> unit;
    };
  }

  private static String size(String unit) {
    return unit.equals("byte") || unit.equals("bytes") ? "b" : unit.replaceFirst("(?<=.)i?b$", "");
  }

  /** Without quotes, brackets and what separates groups of digits. */
  static String plain(String text) {
    String value = text.strip();
    while (value.length() > 1 && isPair(value.charAt(0), value.charAt(value.length() - 1))) {
      value = value.substring(1, value.length() - 1).strip();
    }
    return GROUPED.matcher(value).matches() ? value.replaceAll("[,'_ .]", "") : value;
  }

  private static boolean isPair(char first, char last) {
    return first == last && "\"'`".indexOf(first) >= 0 || first == '[' && last == ']';
  }
}
