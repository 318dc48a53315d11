package org.logdiff.analysis.evidence.brokerlog;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time of a line.
 *
 * @param ms since 1970; without a zone, the local time is read as UTC
 */
public record LogTime(long ms, boolean hasZone) {
  private static final String OF_DAY =
      "(?<time>\\d\\d:\\d\\d:\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?(?: ?(?<zone>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)(?![\\w:]))?";

  /**
   * As in ISO 8601 and log4j's default, as in log4j's DATE, as in Spark's layout, and as in Kibana.
   */
  private static final Map<Pattern, DateTimeFormatter> FORMS = forms();

  private static final Pattern SINCE_1970 =
      Pattern.compile("(?<![\\w.=])(1\\d{9})(?:\\.?(\\d{3})(?:\\d{3}){0,2})?(?![\\w.])");

  private static Map<Pattern, DateTimeFormatter> forms() {
    Map<Pattern, DateTimeFormatter> forms = new LinkedHashMap<>();
    forms.put(
        Pattern.compile("(?<date>\\d{4}[-/.]\\d\\d[-/.]\\d\\d)[ T_]" + OF_DAY),
        DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT));
    forms.put(
        Pattern.compile("(?<date>\\d\\d[ /-][A-Z][a-z]{2}[ /-]\\d{4})[ :]" + OF_DAY),
        DateTimeFormatter.ofPattern("dd-MMM-uuuu", Locale.US));
    forms.put(
        Pattern.compile("(?<![\\d/])(?<date>\\d\\d/\\d\\d/\\d\\d) " + OF_DAY),
        DateTimeFormatter.ofPattern("uu-MM-dd", Locale.ROOT));
    forms.put(
        Pattern.compile(
            "(?<date>[A-Z][a-z]{2} \\d\\d?, \\d{4})(?: @|,)? " + OF_DAY + "(?![\\d.,]* [AP]M)"),
        DateTimeFormatter.ofPattern("MMM-d,-uuuu", Locale.US));
    return forms;
  }

  /** From left to right. A line can have the broker's own time and those of log collectors. */
  static List<LogTime> allIn(String text) {
    Map<Integer, LogTime> found = new TreeMap<>();
    FORMS.forEach((form, dates) -> {
      for (Matcher time = form.matcher(text); time.find(); ) {
        int start = time.start();
        parse(time, dates).ifPresent(parsed -> found.put(start, parsed));
      }
    });
    Matcher number = SINCE_1970.matcher(text);
    if (found.isEmpty() && number.find()) {
      found.put(
          number.start(),
          new LogTime(
              Long.parseLong(number.group(1) + Objects.requireNonNullElse(number.group(2), "000")),
              true));
    }
    return List.copyOf(found.values());
  }

  private static Optional<LogTime> parse(Matcher time, DateTimeFormatter dates) {
    try {
      String zone = Objects.requireNonNullElse(time.group("zone"), "Z");
      long ms =
          LocalDate.parse(
                  time.group("date").replace(' ', '-').replace('/', '-').replace('.', '-'), dates)
              .atTime(LocalTime.parse(time.group("time")))
              .toInstant(Character.isLetter(zone.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(zone))
              .toEpochMilli();
      String fraction = Objects.requireNonNullElse(time.group("fraction"), "") + "000";
      return Optional.of(
          new LogTime(ms + Integer.parseInt(fraction.substring(0, 3)), time.group("zone") != null));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** In a form that {@link #allIn} reads. */
  public String text() {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT)
            .format(Instant.ofEpochMilli(ms).atOffset(ZoneOffset.UTC))
        + (hasZone ? "Z" : "");
  }
}
