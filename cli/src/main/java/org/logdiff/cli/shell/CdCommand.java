package org.logdiff.cli.shell;

import java.util.Optional;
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
      "  cd 16.log         a file; leading zeros may be left out",
      "  cd ..             up one level; cd alone goes to the top"
    })
final class CdCommand extends SessionCommand {
  @Parameters(arity = "0..1", paramLabel = "PLACE", description = "Where to go.")
  private String place = "/";

  CdCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere {
    Optional<Position> found = session().places().find(session().position(), place);
    session()
        .move(
            found.orElseThrow(
                () -> new NotHere("there is no '" + place + "' here; ls lists what there is")));
    return DONE;
  }
}
