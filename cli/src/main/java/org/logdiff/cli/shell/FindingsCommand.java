package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.report.ComparisonReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the findings of the last comparison. */
@Command(
    name = "findings",
    description = {
      "Lists what is wrong. Begin here.",
      "Numbers the findings of the last diff, for 'finding'. If no diff has run, it"
          + " compares the current partition, or all of them."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "findings [WORD...]")
final class FindingsCommand extends SessionCommand {
  @Parameters(
      paramLabel = "WORD",
      arity = "0..*",
      description =
          "Only findings whose line has all these words: a severity, an id, a broker, a topic.")
  private List<String> words = new ArrayList<>();

  FindingsCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    ComparisonReport report = new Comparisons(session()).result().report();
    ListingText listing =
        new ListingText(
            session().console().out(), session().paint(), session().console().printable());
    List<List<String>> rows = new ArrayList<>();
    for (Comparisons.Numbered numbered :
        Comparisons.numbered(report).stream()
            .sorted(Comparator.comparing(each -> each.finding().severity()))
            .toList()) {
      rows.add(
          List.of(
              Integer.toString(numbered.number()),
              numbered.partition(),
              FindingText.title(numbered.finding())));
    }
    rows.removeIf(row -> !words.stream().allMatch(String.join(" ", row)::contains));
    if (rows.isEmpty()) {
      listing.paragraph(
          (words.isEmpty() ? "no findings" : "no such findings")
              + "; verdict: "
              + FindingText.verdict(report.verdict())
              + "; run diff for details");
    }
    listing.table(rows);
    if (!rows.isEmpty()) {
      listing.paragraph("'finding N' shows one and goes there");
    }
    return DONE;
  }
}
