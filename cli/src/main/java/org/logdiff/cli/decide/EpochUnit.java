package org.logdiff.cli.decide;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a number counts since 1970, if a list has dates for it and no schema names its type, as with
 * Connect's {@code schemas.enable=false}.
 */
enum EpochUnit {
  DAYS(ChronoUnit.DAYS, 1e7),
  SECONDS(ChronoUnit.SECONDS, 1e11),
  MILLIS(ChronoUnit.MILLIS, 1e14),
  MICROS(ChronoUnit.MICROS, 1e17),
  NANOS(ChronoUnit.NANOS, Double.POSITIVE_INFINITY);

  private final ChronoUnit unit;
  private final double largest;

  EpochUnit(ChronoUnit unit, double largest) {
    this.unit = unit;
    this.largest = largest;
  }

  /** Goes by the median, because some rows may have a date such as 9999-12-31. */
  static EpochUnit of(Stream<JsonNode> numbers) {
    double[] sorted = numbers.mapToDouble(each -> Math.abs(each.asDouble(0))).sorted().toArray();
    double median = sorted[sorted.length / 2];
    return Stream.of(values()).filter(each -> median <= each.largest).findFirst().orElse(NANOS);
  }

  /** Is empty for a text that is not such a count. */
  String inIsoForm(String count) {
    try {
      return Instant.EPOCH.plus(Long.parseLong(count), unit).toString();
    } catch (NumberFormatException | ArithmeticException | DateTimeException e) {
      return "";
    }
  }
}
