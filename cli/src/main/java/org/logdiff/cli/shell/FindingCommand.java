package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.output.key.KeyDisclosure;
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

  FindingCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    List<Comparisons.Numbered> all =
        Comparisons.numbered(new Comparisons(session()).result().report());
    List<Comparisons.Numbered> meant =
        all.stream()
            .filter(
                numbered ->
                    Integer.toString(numbered.number()).equals(which)
                        || numbered.finding().kind().id().equals(which)
                        || numbered.finding().fingerprint().equals(which))
            .toList();
    if (meant.size() != 1) {
      throw new NotHere(
          meant.isEmpty()
              ? "there is no finding " + which + "; findings lists " + all.size()
              : meant.size() + " findings have the id " + which + "; give a number");
    }
    show(meant.get(0));
    return DONE;
  }

  private void show(Comparisons.Numbered numbered) throws IOException {
    new FindingText(
            session().console().out(),
            session().paint(),
            session().console().printable(),
            KeyDisclosure.of(session().settings().showsKeys()))
        .render(numbered.finding());
    session()
        .move(
            new Position(
                Optional.empty(),
                TopicPartition.parse(numbered.partition()),
                Optional.empty(),
                offset(numbered.finding())));
    session().choose(numbered.finding());
  }

  private static OptionalLong offset(Finding finding) {
    if (finding.offset() != null) {
      return OptionalLong.of(finding.offset());
    }
    return finding.candidateOffsets().isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(finding.candidateOffsets().get(0).first());
  }
}
