package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Names a place, to come back to it. */
@Command(
    name = "mark",
    description = {"Names the current place, for 'goto mark'.", "Without a name, lists marks."},
    synopsisHeading = "Usage: ",
    customSynopsis = "mark [NAME]")
final class MarkCommand extends SessionCommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = "A name for the mark.")
  private String name;

  MarkCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    if (name == null) {
      new ListingText(session().console().out(), session().paint(), session().console().printable())
          .table(
              session().record().marks().entrySet().stream()
                  .map(mark -> List.of(mark.getKey(), mark.getValue()))
                  .toList());
      return DONE;
    }
    if (session().position().partition().isEmpty()) {
      throw new NotHere("there is no place to mark here; cd to a partition first");
    }
    session().record().mark(name, session().position());
    return DONE;
  }
}
