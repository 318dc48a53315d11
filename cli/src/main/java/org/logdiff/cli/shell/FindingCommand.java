package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a finding and goes there. */
@Command(
    name = "finding",
    description = {
      "Shows a finding, and goes there.",
      "Moves to its partition and offset, on all brokers. Continue with 'around', 'why',"
          + " 'txn' or 'explain'."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "finding FINDING")
final class FindingCommand extends ShowingCommand {
  @Parameters(
      paramLabel = "FINDING",
      description = "Its number in 'findings', or its id if only one finding has it.")
  private String which;

  FindingCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    List<Comparisons.Numbered> meant = new Comparisons(session()).numbering().meantBy(which);
    if (meant.size() > 1) {
      throw new NotHere(meant.size() + " findings have the id " + which + "; give a number");
    }
    show(meant.get(0));
    return DONE;
  }

  private void show(Comparisons.Numbered numbered) throws IOException {
    // The user may leave the pager before the end, and should be at the finding all the same.
    session()
        .choose(
            numbered.finding(),
            new Position(
                Optional.empty(),
                TopicPartition.parse(numbered.partition()),
                Optional.empty(),
                offset(numbered)));
    new FindingText(
            session().console().out(),
            session().paint(),
            session().printableForFindings(),
            session().settings().keys())
        .render(
            new PlacedFinding(
                numbered.partition(),
                numbered.finding(),
                session().result().orElseThrow().partition(numbered.partition()).assessment()));
  }

  /** The offset of the lost record if it is known, and otherwise the record that shows the loss. */
  static OptionalLong offset(Comparisons.Numbered numbered) {
    Finding finding = numbered.finding();
    if (finding.offset() != null) {
      return OptionalLong.of(finding.offset());
    }
    if (!numbered.citedOffsets().isEmpty()) {
      return OptionalLong.of(numbered.citedOffsets().get(0));
    }
    return finding.candidateOffsets().isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(finding.candidateOffsets().get(0).first());
  }
}
