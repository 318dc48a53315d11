package org.logdiff.cli.output.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.logdiff.cli.output.decode.ConnectJson;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.row.Escaped;
import org.logdiff.format.Bytes;

/** Puts users' text into the cells of a CSV file so that a spreadsheet keeps it as it is. */
public final class Cells {
  /** A cell of Excel holds 32,767 characters. */
  private static final int MOST_CHARS = 30_000;

  /** A spreadsheet that expects semicolons begins a new cell at each, even within our quotes. */
  private static final Pattern BEFORE_FORMULA = Pattern.compile(";(?=[\\s\"]*+[-=+@])");

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");
  private static final Pattern EXACT_NUMBER = Pattern.compile("0|-?[1-9]\\d{0,14}");
  private static final Pattern LIKE_FORMULA = Pattern.compile("(?s)[\\s\\p{Z}]*+[-=+@'].*");

  /**
   * What a spreadsheet reads as a number, a date, a time or a truth value. None has a quotation
   * mark.
   */
  private static final Pattern LIKE_VALUE =
      Pattern.compile(
          "(?i)[-+$]?[\\d.][-+\\d.,:/ et%]{0,60}|true|false|\\d{0,2}[- ]?(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[- ]?\\d{0,4}");

  /** How a key stands in its cell. A lookup can work for one form and fail for another. */
  public enum Form {
    NUMBER,
    TEXT,
    /** As {@code ="007"}, which gives exactly that text. */
    CONSTANT,
    /** Behind an apostrophe or with escapes, so that no lookup finds it. */
    ESCAPED
  }

  private Cells() {}

  public static Form formOf(String key) {
    if (EXACT_NUMBER.matcher(key).matches()) {
      return Form.NUMBER;
    } else if (LIKE_VALUE.matcher(key).matches()) {
      return Form.CONSTANT;
    }
    return LIKE_FORMULA.matcher(key).matches() || !harmless(key).equals(key)
        ? Form.ESCAPED
        : Form.TEXT;
  }

  public static String of(String text) {
    return switch (formOf(text)) {
      case NUMBER, TEXT -> text;
      case CONSTANT -> "=\"" + text + "\"";
      case ESCAPED -> "'" + harmless(text);
    };
  }

  public static String of(Bytes bytes) {
    return of(textOf(bytes));
  }

  public static String textOf(Bytes bytes) {
    return ReadableKeys.text(bytes)
        .map(ConnectJson::withoutSchema)
        .orElseGet(() -> Escaped.of(bytes.toArray()));
  }

  /** A cell without what {@link #of}, or the table of release 0.6.0, has put around its text. */
  public static String bare(String cell) {
    String text = cell.strip();
    if (text.length() > 2 && text.startsWith("=\"") && text.endsWith("\"")) {
      return text.substring(2, text.length() - 1);
    }
    return text.startsWith("'") ? text.substring(1).strip() : text;
  }

  /** Release 0.6.0 put an apostrophe before every text. */
  public static boolean hasNeedlessApostrophe(String cell) {
    return cell.startsWith("'") && formOf(cell.substring(1)) != Form.ESCAPED;
  }

  public static void writeHead(Appendable out, List<String> columns) throws IOException {
    out.append('\uFEFF'); // else Excel does not read UTF-8
    CSVFormat.RFC4180.printRecord(out, columns.toArray());
  }

  private static boolean isPlainAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each < ' ' || each > '~' || each == ';') {
        return false;
      }
    }
    return true;
  }

  private static String harmless(String content) {
    if (content.length() <= MOST_CHARS && isPlainAscii(content)) {
      return content;
    }
    String line =
        CONTROL
            .matcher(content)
            .replaceAll(
                found -> Matcher.quoteReplacement(Escaped.of(found.group().getBytes(UTF_8))));
    String whole = BEFORE_FORMULA.matcher(line).replaceAll(";'");
    return whole.length() <= MOST_CHARS
        ? whole
        : whole.substring(0, whole.offsetByCodePoints(MOST_CHARS, -1))
            + " ... (the saved file has the rest)";
  }
}
