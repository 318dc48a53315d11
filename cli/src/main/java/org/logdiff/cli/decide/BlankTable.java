package org.logdiff.cli.decide;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.writer.Escaped;

/** Writes the undecided keys as a table for a spreadsheet. */
final class BlankTable {
  static final String ID = "id";
  static final String DECISION = "decision";
  static final String PROPOSAL = "proposal";

  /** A cell of Excel holds 32,767 characters. */
  private static final int MOST_CHARS = 30_000;

  /** A spreadsheet that expects semicolons begins a new cell at each, even within our quotes. */
  private static final Pattern BEFORE_FORMULA = Pattern.compile(";(?=[\\s\"]*+[-=+@])");

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  private BlankTable() {}

  /**
   * @param mostValues how many values compete for one key at most
   */
  static void write(Decisions decisions, int mostValues, Appendable out) throws IOException {
    out.append('\uFEFF'); // else Excel does not read UTF-8
    List<String> head =
        new ArrayList<>(List.of(ID, DECISION, PROPOSAL, "topic", "partition", "key"));
    for (int i = 1; i <= mostValues; i++) {
      head.addAll(List.of("value " + i, "decision for value " + i, "origin of value " + i));
    }
    CSVFormat.RFC4180.printRecord(out, head.toArray());
    decisions.forEach(
        key -> {
          if (decisions.of(key).isEmpty()) {
            CSVFormat.RFC4180.printRecord(out, Arrays.copyOf(cells(key).toArray(), head.size()));
          }
        });
  }

  private static List<String> cells(SavedKey key) {
    List<String> cells =
        new ArrayList<>(
            List.of(
                key.id(),
                "",
                key.proposal().map(each -> each.words(key)).orElse(""),
                text(key.topic()),
                Integer.toString(key.partition()),
                text(key.readable())));
    List<SavedKey.Version> values = key.values();
    for (int i = 0; i < values.size(); i++) {
      cells.addAll(
          List.of(
              text(values.get(i).readable()),
              new Decision(i).words(key),
              origin(key, values.get(i))));
    }
    return cells;
  }

  private static String origin(SavedKey key, SavedKey.Version value) {
    List<String> replicas =
        key.versions().stream()
            .filter(value::hasSameContent)
            .map(
                each ->
                    (each.nodeId() < 0 ? each.replica() : "broker " + each.nodeId())
                        + (each.isOpen() ? " (in an open transaction)" : ""))
            .toList();
    return harmless(
        "on "
            + Phrases.joined(replicas)
            + (value.timestampMs() < 0
                ? ""
                : " with the timestamp " + Phrases.time(value.timestampMs())));
  }

  /** Behind an apostrophe, a spreadsheet takes nothing for a number, a date or a formula. */
  private static String text(String content) {
    return "'" + harmless(content);
  }

  private static String harmless(String content) {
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
