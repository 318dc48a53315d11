package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.cli.file.InputText;

/**
 * A file of fingerprints of findings that are known and dealt with: one on each line, as it is or
 * as a report shows it; what follows a {@code #} is a remark, and {@code until 2027-01-31} before
 * it names its last day. Or an earlier report in any of its forms: then all findings are known that
 * it gives a fingerprint for.
 */
public final class KnownFindings {
  private static final int LONGEST_FILE_BYTES = 64 << 20;
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{24}");
  private static final Pattern IN_DOCUMENT =
      Pattern.compile("\"fingerprint\"\\s*:\\s*\"([0-9a-f]{24})\"");

  /** No part of a longer hash. Whatever else looks like one matches no finding. */
  private static final Pattern IN_REPORT =
      Pattern.compile("(?<![0-9a-f])([0-9a-f]{24})(?![0-9a-f])");

  /** A report is markup or states a verdict; a list may do so only in a remark. */
  private static final Pattern REPORT =
      Pattern.compile(
          "(?im)\\A\\s*(<\\?xml|<!doctype|\\*\\*logdiff)"
              + "|^[^#\\r\\n]*(verdict|consistent|undetermined|at risk|safe to start|not start\\.|with --known\\):|no errors?\\b"
              + "|\\d (errors?|warnings?)\\b|fingerprints? [0-9a-f]{24}[.,])");

  private static final Pattern UNTIL = Pattern.compile("(?i)\\s+until[\\s=:]+(\\S+).*");

  private KnownFindings() {}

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
    if (text.stripLeading().startsWith("{")) {
      return ofReport(IN_DOCUMENT, text, remarks);
    }
    if (REPORT.matcher(text).find()) {
      return ofReport(IN_REPORT, text, remarks);
    }
    Set<String> fingerprints = new LinkedHashSet<>();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      String given = line.replaceFirst("#.*", "");
      Matcher until = UNTIL.matcher(given);
      boolean isExpired = until.find() && lastDay(until.group(1), number).isBefore(today);
      String word =
          until
              .replaceFirst("")
              .toLowerCase(Locale.ROOT)
              .replaceFirst("^[\\s\"'*-]*(fingerprint[\\s\"']*[:=;,\\t]?)?[\\s\"'`]*", "")
              .replaceFirst("[\\s\"'`,;.]+$", "");
      if (word.isEmpty()) {
        continue;
      }
      if (!FINGERPRINT.matcher(word).matches()) {
        throw new IOException(
            "line %d: '%s' is not a fingerprint (24 hexadecimal digits)"
                .formatted(number, given.strip()));
      }
      if (isExpired) {
        remarks.accept("--known: line " + number + " has expired: " + line.strip());
      } else {
        fingerprints.add(word);
      }
    }
    return fingerprints;
  }

  private static Set<String> ofReport(Pattern pattern, String text, Consumer<String> remarks) {
    Set<String> fingerprints = new LinkedHashSet<>();
    Matcher found = pattern.matcher(text);
    while (found.find()) {
      fingerprints.add(found.group(1));
    }
    if (fingerprints.isEmpty()) {
      remarks.accept("--known: the report has no fingerprints, so no finding is left out");
    }
    return fingerprints;
  }

  private static LocalDate lastDay(String text, int line) throws IOException {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new IOException(
          "line %d: '%s' is not a date such as 2027-01-31".formatted(line, text), e);
    }
  }
}
