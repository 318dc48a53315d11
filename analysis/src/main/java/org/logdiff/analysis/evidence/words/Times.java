package org.logdiff.analysis.evidence.words;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/** Times for people: UTC, with milliseconds. */
public final class Times {
  /** Of a moment as it is shown. */
  public static final int COLUMNS = 24;

  private static final long LAST_SHOWN_MS =
      Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

  private static final Pattern EXACT =
      Pattern.compile("(?<![\\w=./-])(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d:\\d\\d)(?:\\.\\d+)?Z");

  private static final Pattern ONE_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d) UTC to \\1 ");

  private static final Pattern ONE_SECOND =
      Pattern.compile("from ([\\d-]{10} [\\d:]{8} UTC) to \\1");

  private Times() {}

  /** As in {@code 2026-11-30T21:41:21.425Z}; the number itself for -1 and what no year has. */
  public static String of(long ms) {
    if (ms < 0 || ms > LAST_SHOWN_MS) {
      return Long.toString(ms);
    }
    // DateTimeFormatter would take longer than all the rest of a listing's row.
    LocalDateTime time = LocalDateTime.ofEpochSecond(ms / 1000, 0, ZoneOffset.UTC);
    StringBuilder text = new StringBuilder("0000-00-00T00:00:00.000Z");
    putDigits(text, 4, time.getYear());
    putDigits(text, 7, time.getMonthValue());
    putDigits(text, 10, time.getDayOfMonth());
    putDigits(text, 13, time.getHour());
    putDigits(text, 16, time.getMinute());
    putDigits(text, 19, time.getSecond());
    putDigits(text, 23, (int) (ms % 1000));
    return text.toString();
  }

  private static void putDigits(StringBuilder text, int end, int number) {
    for (int at = end - 1, rest = number; rest > 0; at--, rest /= 10) {
      text.setCharAt(at, (char) ('0' + rest % 10));
    }
  }

  /** Whether a timestamp is of 1970, as one is that counts seconds instead of milliseconds. */
  public static boolean isNearEpoch(long ms) {
    return ms >= 0 && ms < Duration.ofDays(365).toMillis();
  }

  /** To the second, as in {@code 2026-11-30 21:41:21 UTC}. */
  public static String readable(long ms) {
    String exact = of(ms);
    return exact.length() == COLUMNS ? day(exact) + " " + clock(exact) + " UTC" : exact;
  }

  /** As in {@code 2026-11-30 21:41:21 to 21:41:27 UTC}: a day is named once, and so is a second. */
  public static String readable(long fromMs, long untilMs) {
    return readable(fromMs, " to ", untilMs);
  }

  public static String readable(long fromMs, String joint, long untilMs) {
    String from = of(fromMs);
    String until = of(untilMs);
    if (readable(fromMs).equals(readable(untilMs))) {
      return readable(fromMs);
    }
    if (from.length() != COLUMNS || until.length() != COLUMNS) {
      return readable(fromMs) + joint + readable(untilMs);
    }
    return day(from)
        + " "
        + clock(from)
        + joint
        + (day(from).equals(day(until)) ? clock(until) + " UTC" : readable(untilMs));
  }

  /** A sentence with the exact times in it made readable. */
  public static String readableIn(String sentence) {
    String readable = EXACT.matcher(sentence).replaceAll("$1 $2 UTC");
    return ONE_DAY
        .matcher(ONE_SECOND.matcher(readable).replaceAll("at $1"))
        .replaceAll("$1 $2 to ");
  }

  /** As in {@code 2026-11-30}; empty for -1 and what no year has. */
  public static String day(long ms) {
    String exact = of(ms);
    return exact.length() == COLUMNS ? day(exact) : "";
  }

  private static String day(String exact) {
    return exact.substring(0, exact.indexOf('T'));
  }

  private static String clock(String exact) {
    return exact.substring(exact.indexOf('T') + 1, exact.indexOf('.'));
  }

  /** As in {@code 23 h 59 min left} or {@code passed 3 min 2 s ago}. */
  public static String until(long ms, long nowMs) {
    long left = ms - nowMs;
    return left >= 0
        ? Figures.duration(left) + " left"
        : "passed " + Figures.duration(-left) + " ago";
  }
}
