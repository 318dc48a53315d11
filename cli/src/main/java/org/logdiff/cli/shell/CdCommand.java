package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.NearestNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Goes to a broker, partition or file. */
@Command(
    name = "cd",
    sortOptions = false,
    description = "Goes to a broker, a partition or a file.",
    synopsisHeading = "Usage: ",
    customSynopsis = "cd [PLACE]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  cd kafka2/foo-0   a partition on one broker",
      "  cd foo-0          the same partition on all brokers",
      "  cd kafka3         the same partition and offset on another broker",
      "  cd broker 3       likewise, by the node id",
      "  cd 16.log         a file; leading zeros may be left out",
      "  cd ..             up one level; cd alone goes to the top"
    })
final class CdCommand extends SessionCommand {
  @Parameters(arity = "0..2", paramLabel = "PLACE", description = "Where to go.")
  private List<String> words = new ArrayList<>();

  CdCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere {
    String place = place();
    Optional<Position> found = session().places().find(session().position(), place);
    session()
        .move(
            found.orElseThrow(() ->
                new NotHere(
                    "there is no '"
                        + place
                        + "' here; "
                        + suggestion(place)
                        + "ls lists what there is")));
    return DONE;
  }

  private String suggestion(String typed) {
    List<String> names = new ArrayList<>(session().holdings().brokers());
    session().holdings().partitions().forEach(partition -> names.add(partition.toString()));
    return NearestNames.mistyped(typed, names)
        .map(name -> "did you mean " + name + "? ")
        .orElse("");
  }

  /** One word is always a path, because a directory called "broker 3" may be another broker's. */
  private String place() throws NotHere {
    if (words.size() < 2) {
      return words.isEmpty() ? "/" : words.get(0);
    }
    String id = String.join(" ", words);
    BrokerNames names = session().holdings().names();
    if (!names.isByNodeId(id)) {
      throw new NotHere("'" + id + "' identifies none of the brokers; 'ls /' lists them");
    }
    return names.stored(id);
  }
}
