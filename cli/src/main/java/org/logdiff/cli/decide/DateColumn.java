package org.logdiff.cli.decide;

import java.time.Month;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out from all cells of a list's column whether it has dates, and whether their day or their
 * month comes first. The control keys then test that result.
 */
final class DateColumn {
  private static final Pattern YEAR_FIRST =
      Pattern.compile("(?<year>\\d{4})[/.](\\d\\d?)[/.](\\d\\d?)(?<time>| .*)");

  /** A year of two digits is not read, because the controls cannot test another key's century. */
  private static final Pattern YEAR_LAST =
      Pattern.compile(
          "(\\d\\d?|[A-Za-z]{3,9})[-/. ](\\d\\d?|[A-Za-z]{3,9}),?[-/. ](?<year>\\d{4})(?<time>| .*)");

  private static final int MONTHS = 12;

  private boolean hasDayFirst;
  private boolean hasMonthFirst;
  private long dates;
  private long others;

  void add(String cell) {
    Matcher date = YEAR_LAST.matcher(cell);
    if (date.matches()) {
      dates++;
      hasDayFirst |= isName(date.group(2)) || number(date.group(1)) > MONTHS;
      hasMonthFirst |= isName(date.group(1)) || number(date.group(2)) > MONTHS;
    } else if (FieldType.MOMENT.read(inIsoForm(cell)).isPresent()) {
      dates++;
    } else {
      others++;
    }
  }

  boolean hasDates() {
    return dates > others;
  }

  /** Leaves the cell as it is if the column shows neither order, or both. */
  String inIsoForm(String cell) {
    Matcher date = YEAR_FIRST.matcher(cell);
    if (date.matches()) {
      return iso(date, date.group(2), date.group(3));
    }
    date = YEAR_LAST.matcher(cell);
    if (hasDayFirst == hasMonthFirst || !date.matches()) {
      return cell;
    }
    return hasDayFirst
        ? iso(date, date.group(2), date.group(1))
        : iso(date, date.group(1), date.group(2));
  }

  private static String iso(Matcher date, String month, String day) {
    return String.format(
        Locale.ROOT,
        "%s-%02d-%02d%s",
        date.group("year"),
        number(month),
        number(day),
        date.group("time").replaceFirst("^ (?=\\d:)", " 0"));
  }

  private static boolean isName(String part) {
    return Character.isLetter(part.charAt(0));
  }

  /** Is 0, which no date has, for a word that is not an English month. */
  private static int number(String part) {
    if (!isName(part)) {
      return Integer.parseInt(part);
    }
    return Stream.of(Month.values())
        .filter(month -> month.name().startsWith(part.toUpperCase(Locale.ROOT)))
        .mapToInt(Month::getValue)
        .findFirst()
        .orElse(0);
  }
}
