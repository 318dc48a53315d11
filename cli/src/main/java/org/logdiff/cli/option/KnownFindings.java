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
 * it names its last day. Or an earlier report itself, as text or as a JSON document: then all of
 * its findings are known.
 */
public final class KnownFindings {
  private static final int LONGEST_FILE_BYTES = 64 << 20;
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{24}");
  private static final Pattern IN_DOCUMENT =
      Pattern.compile("\"fingerprint\"\\s*:\\s*\"([0-9a-f]{24})\"");
  private static final Pattern IN_REPORT =
      Pattern.compile("(?m)^\\s*Fingerprint: ([0-9a-f]{24})\\s*$");

  /** A report as text ends with its verdict. */
  private static final Pattern REPORT = Pattern.compile("(?m)^Verdict: ");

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
   * @param expired is told of each entry whose last day has passed
   */
  public static Set<String> read(Path file, LocalDate today, Consumer<String> expired)
      throws IOException {
    String text = InputText.read(file, LONGEST_FILE_BYTES);
    if (text.stripLeading().startsWith("{")) {
      return all(IN_DOCUMENT, text);
    }
    if (REPORT.matcher(text).find()) {
      return all(IN_REPORT, text);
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
            "line %d: '%s' is no fingerprint of 24 hexadecimal digits"
                .formatted(number, given.strip()));
      }
      if (isExpired) {
        expired.accept("--known: line " + number + " has expired: " + line.strip());
      } else {
        fingerprints.add(word);
      }
    }
    return fingerprints;
  }

  private static Set<String> all(Pattern pattern, String text) {
    Set<String> fingerprints = new LinkedHashSet<>();
    Matcher found = pattern.matcher(text);
    while (found.find()) {
      fingerprints.add(found.group(1));
    }
    return fingerprints;
  }

  private static LocalDate lastDay(String text, int line) throws IOException {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new IOException("line %d: '%s' is no date as in 2027-01-31".formatted(line, text), e);
    }
  }
}
