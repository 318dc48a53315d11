package org.logdiff.cli.decide;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** How the values of a key's field are compared with the cells of an export. */
enum FieldType {
  NUMBER,
  BOOLEAN,
  /** A date or a timestamp. One without a zone counts as UTC, and a date as its midnight. */
  MOMENT,
  TIME_OF_DAY,
  TEXT;

  /** A number with an exponent has been rounded by a spreadsheet. */
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\d{1,1000}(\\.\\d{0,1000})?|\\.\\d{1,1000})");

  private static final String CLOCK = "\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?";
  private static final Pattern TIME = Pattern.compile(CLOCK);
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](" + CLOCK + ") ?(?:Z|UTC|([-+]\\d\\d(?::?\\d\\d)?))?)?");
  private static final Pattern SERIAL = Pattern.compile("\\d{1,7}(\\.\\d+)?");

  private static final long DAY_MS = 86_400_000;

  static FieldType of(JsonNode value) {
    if (value.isNumber()) {
      return NUMBER;
    } else if (value.isBoolean()) {
      return BOOLEAN;
    } else if (MOMENT.read(value.asString("")).isPresent()) {
      return MOMENT;
    }
    return TIME_OF_DAY.read(value.asString("")).isPresent() ? TIME_OF_DAY : TEXT;
  }

  /** The one spelling of a value; empty if the text is not of this type. */
  Optional<String> read(String text) {
    try {
      return switch (this) {
        case NUMBER ->
            Optional.of(text)
                .filter(DECIMAL.asMatchPredicate())
                .map(number -> new BigDecimal(number).stripTrailingZeros().toPlainString());
        case BOOLEAN -> truth(text);
        case MOMENT -> moment(text);
        case TIME_OF_DAY ->
            Optional.of(text)
                .filter(TIME.asMatchPredicate())
                .map(time -> LocalTime.parse(time).format(DateTimeFormatter.ISO_LOCAL_TIME));
        case TEXT -> Optional.of(text);
      };
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** A workbook stores a date or a time as a number of days. */
  Optional<String> readInWorkbook(String text, LocalDate dayZero) {
    if ((this != MOMENT && this != TIME_OF_DAY) || !SERIAL.matcher(text).matches()) {
      return read(text);
    }
    LocalDateTime time =
        dayZero
            .atStartOfDay()
            .plus(Duration.ofMillis(Math.round(Double.parseDouble(text) * DAY_MS)));
    return read(this == MOMENT ? time.toString() : time.toLocalTime().toString());
  }

  /** Is higher for a value of which an export could have rounded more away. */
  int precisionOf(String value) {
    return switch (this) {
      case NUMBER -> new BigDecimal(value).scale();
      case MOMENT, TIME_OF_DAY -> value.length() - (value.endsWith(":00") ? 1 : 0);
      case BOOLEAN, TEXT -> 0;
    };
  }

  private static Optional<String> truth(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> Optional.of("true");
      case "false", "f", "0" -> Optional.of("false");
      default -> Optional.empty();
    };
  }

  private static Optional<String> moment(String text) {
    Matcher parts = TIMESTAMP.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    LocalDateTime time =
        LocalDate.parse(parts.group(1))
            .atTime(parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)))
            .minusSeconds(
                parts.group(3) == null ? 0 : ZoneOffset.of(parts.group(3)).getTotalSeconds());
    return Optional.of(
        time.toLocalTime().equals(LocalTime.MIDNIGHT)
            ? time.toLocalDate().toString()
            : time.format(DateTimeFormatter.ISO_LOCAL_DATE_TIME).replace('T', ' '));
  }
}
