package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.cli.file.InputText;
import org.logdiff.cli.file.Unicode;

/**
 * The file of {@code --known}: a list of fingerprints, an earlier report in any format, or a
 * mixture of both. Each line is read by the same rules, whatever the other lines are. A fingerprint
 * in a comment never mutes a finding, and {@code until 2027-01-31} after a fingerprint always gives
 * its last day.
 */
public final class KnownFindings {
  private static final int LONGEST_FILE_BYTES = 64 << 20;

  /** Not a part of a longer hash. */
  private static final Pattern FINGERPRINT =
      Pattern.compile("(?<![0-9a-f])[0-9a-f]{24}(?![0-9a-f])");

  private static final Pattern JSON_FIELD =
      Pattern.compile("\"(?:lasting)?fingerprint\"\\s*:\\s*\"([0-9a-f]{24})\"");

  /** In JSON, XML and HTML, a {@code #} within a line is content. */
  private static final Pattern STRUCTURED = Pattern.compile("\\A\\s*(\\{|<\\?xml|<!doctype)");

  /** Markdown reports escape a {@code #} that is content, and a URL has no space before its //. */
  private static final Pattern COMMENT = Pattern.compile("(?<!\\\\)#|(?<!\\S)//");

  private static final Pattern MARKUP_COMMENT = Pattern.compile("(?s)<!--.*?(-->|\\z)");

  /** A fingerprint counts at the beginning of a line, or after the word "fingerprint". */
  private static final Pattern ENTRY =
      Pattern.compile("^[\\s\"'`*(-]*[0-9a-f]{24}(?![0-9a-f])|fingerprint");

  private static final Pattern LIST_HEADING = Pattern.compile("\\W*(fingerprints?\\W*)?");
  private static final Pattern UNTIL = Pattern.compile("\\buntil\\b[\\s=:]*([\\w./-]*\\w|)");
  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern DATE_ALONE = Pattern.compile("\\s*until\\W+" + DATE + "\\s*");
  private static final Pattern DATE_IN_ANY_ORDER = Pattern.compile("\\b\\d+([./-])\\d+\\1\\d+\\b");

  /** A file with such a line holds the text of a report, whose other lines need no fingerprint. */
  private static final Pattern REPORT_TEXT =
      Pattern.compile(
          "^\\*\\*logdiff|verdict|consistent|undetermined|at risk|safe to start|no fault was found|not start\\."
              + "|--known\\b|no (new )?errors?\\b|\\d (errors?|warnings?)\\b");

  private KnownFindings() {}

  /**
   * The fingerprints of one line.
   *
   * @param lastDay null if the line gives none
   */
  private record Entry(int number, String line, List<String> fingerprints, LocalDate lastDay) {}

  /**
   * Reads the file.
   *
   * @throws IOException if it cannot be read, or a line is no fingerprint; the message says which
   */
  public static Set<String> read(Path file) throws IOException {
    return read(file, LocalDate.now(ZoneOffset.UTC), remark -> {});
  }

  /**
   * @param remarks is told of each entry whose last day has passed, and of a report that adds
   *     nothing
   */
  public static Set<String> read(Path file, LocalDate today, Consumer<String> remarks)
      throws IOException {
    String text = InputText.read(file, LONGEST_FILE_BYTES);
    Matcher structured = STRUCTURED.matcher(text.toLowerCase(Locale.ROOT));
    Format format = !structured.find() ? Format.TEXT : Format.beginningWith(structured.group(1));
    List<String> lines = withoutMarkupComments(text).lines().toList();
    boolean isReport = format != Format.TEXT;
    List<Entry> entries = new ArrayList<>();
    IOException notAnEntry = null;
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1);
      // All that counts is ASCII, so a stray byte is at most a blank or a quote of a code page.
      String lower = line.toLowerCase(Locale.ROOT).replace(Unicode.REPLACEMENT, ' ');
      String content = format.withoutComment(lower);
      String comment = lower.substring(content.length());
      List<String> fingerprints = format.fingerprints(content);
      if (!fingerprints.isEmpty()) {
        String first = fingerprints.get(0);
        String after = content.substring(content.indexOf(first) + first.length());
        entries.add(new Entry(number, line, fingerprints, format.lastDay(after, comment, number)));
      } else if (isDateOfLineAbove(content, number, entries)) {
        Entry above = entries.remove(entries.size() - 1);
        LocalDate lastDay = Format.TEXT.lastDay(content, comment, number);
        entries.add(new Entry(above.number(), above.line(), above.fingerprints(), lastDay));
      } else if (DATE_ALONE.matcher(COMMENT.split(lower, 2)[0]).matches()) {
        throw new IOException(
            "line %d: '%s' follows no fingerprint. Write each fingerprint on a line of its own, and the date after it"
                .formatted(number, line.strip()));
      } else if (REPORT_TEXT.matcher(content).find()) {
        isReport = true;
      } else if (notAnEntry == null && !LIST_HEADING.matcher(content).matches()) {
        String written = COMMENT.split(line, 2)[0].strip();
        notAnEntry =
            new IOException(
                "line %d: '%s' is not a fingerprint (24 hexadecimal digits)%s"
                    .formatted(
                        number,
                        written,
                        written.indexOf(Unicode.REPLACEMENT) < 0
                            ? ""
                            : "; save the file as UTF-8"));
      }
    }
    if (notAnEntry != null && !isReport) {
      throw notAnEntry;
    }
    if (isReport && entries.isEmpty()) {
      remarks.accept(
          "--known: the report has no fingerprints, so no finding is left out. The report that"
              + " --json FILE writes has the fingerprints of all findings.");
    }
    return inForce(entries, today, remarks);
  }

  /** Keeps the line breaks, so that the numbers of the lines stay right. */
  private static String withoutMarkupComments(String text) {
    return MARKUP_COMMENT.matcher(text).replaceAll(found -> found.group().replaceAll("[^\n]", ""));
  }

  private static boolean isDateOfLineAbove(String content, int number, List<Entry> entries) {
    return !entries.isEmpty()
        && entries.get(entries.size() - 1).number() == number - 1
        && UNTIL.matcher(content.strip()).lookingAt();
  }

  /** Only a later date prolongs a date that has passed; a line without a date does not. */
  private static Set<String> inForce(
      List<Entry> entries, LocalDate today, Consumer<String> remarks) {
    Set<String> fingerprints = new LinkedHashSet<>();
    Set<String> expired = new LinkedHashSet<>();
    Set<String> prolonged = new LinkedHashSet<>();
    for (Entry entry : entries) {
      fingerprints.addAll(entry.fingerprints());
      if (entry.lastDay() != null && entry.lastDay().isBefore(today)) {
        expired.addAll(entry.fingerprints());
        remarks.accept("--known: line " + entry.number() + " has expired: " + entry.line().strip());
      } else if (entry.lastDay() != null) {
        prolonged.addAll(entry.fingerprints());
      }
    }
    expired.removeAll(prolonged);
    fingerprints.removeAll(expired);
    return fingerprints;
  }

  /** How a file begins decides where its comments and fingerprints can be. */
  private enum Format {
    TEXT,
    JSON,
    MARKUP;

    static Format beginningWith(String beginning) {
      return beginning.equals("{") ? JSON : MARKUP;
    }

    String withoutComment(String line) {
      if (this == TEXT || isAddedByHand(line)) {
        return COMMENT.split(line, 2)[0];
      }
      return line;
    }

    /** Whether a line is a list entry or a comment, and so no part of the JSON or the markup. */
    private static boolean isAddedByHand(String line) {
      String stripped = line.strip();
      return stripped.startsWith("#")
          || stripped.startsWith("//")
          || FINGERPRINT.matcher(stripped).lookingAt();
    }

    List<String> fingerprints(String content) {
      if (this == JSON && !isAddedByHand(content)) {
        return JSON_FIELD.matcher(content).results().map(field -> field.group(1)).toList();
      }
      Matcher entry = ENTRY.matcher(content);
      if (this != MARKUP && !entry.find()) {
        return List.of();
      }
      return FINGERPRINT
          .matcher(this == MARKUP ? content : content.substring(entry.start()))
          .results()
          .map(found -> found.group())
          .toList();
    }

    /**
     * @param after the line's content after its first fingerprint
     * @return null if the line gives no last day
     */
    LocalDate lastDay(String after, String comment, int number) throws IOException {
      Matcher until = UNTIL.matcher(after);
      if (this != TEXT) { // a report's own sentences may follow in the same line
        return until.find() && after.substring(0, until.start()).matches("[\\s\",)]*")
            ? date(until.group(1), number)
            : null;
      }
      if (until.find()) {
        return date(until.group(1), number);
      }
      Matcher date = DATE_IN_ANY_ORDER.matcher(after);
      if (date.find()) {
        throw new IOException(
            "line %d: if %s is the last day, write it as in 'until 2027-01-31'; else put it after a #"
                .formatted(number, date.group()));
      }
      Matcher inComment = UNTIL.matcher(comment);
      return inComment.find() && DATE.matcher(inComment.group(1)).matches()
          ? date(inComment.group(1), number)
          : null;
    }
  }

  private static LocalDate date(String text, int number) throws IOException {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new IOException(
          "line %d: '%s' is not a date such as 2027-01-31".formatted(number, text), e);
    }
  }
}
