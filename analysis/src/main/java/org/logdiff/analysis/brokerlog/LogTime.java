package org.logdiff.analysis.brokerlog;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

  /** As in ISO 8601 and log4j's default, as in log4j's DATE, and as in Spark's layout. */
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
    return forms;
  }

  /** A line can have the broker's own time and that of a log collector. A time with a zone wins. */
  static Optional<LogTime> in(String text) {
    List<LogTime> found = new ArrayList<>();
    FORMS.forEach(
        (form, dates) -> {
          for (Matcher time = form.matcher(text); time.find(); ) {
            parse(time, dates).ifPresent(found::add);
          }
        });
    Matcher number = SINCE_1970.matcher(text);
    if (found.isEmpty() && number.find()) {
      found.add(
          new LogTime(
              Long.parseLong(number.group(1) + Objects.requireNonNullElse(number.group(2), "000")),
              true));
    }
    return best(found);
  }

  static Optional<LogTime> best(List<LogTime> times) {
    return times.stream().filter(LogTime::hasZone).findFirst().or(() -> times.stream().findFirst());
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

  /** In a form that {@link #in} reads. */
  public String text() {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT)
            .format(Instant.ofEpochMilli(ms).atOffset(ZoneOffset.UTC))
        + (hasZone ? "Z" : "");
  }
}
