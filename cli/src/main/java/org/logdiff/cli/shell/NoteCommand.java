package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a note. */
@Command(
    name = "note",
    description = {
      "Saves a note, for 'export'.",
      "The note records the current place. Without text, lists the notes."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "note [WORD...]")
final class NoteCommand extends SessionCommand {
  @Parameters(arity = "0..*", paramLabel = "WORD", description = "The text of the note.")
  private List<String> words = new ArrayList<>();

  NoteCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws IOException {
    if (!words.isEmpty()) {
      session().record().note(session().position(), String.join(" ", words));
      return DONE;
    }
    new ListingText(session().console().out(), session().paint(), session().console().printable())
        .table(
            session().record().notes().stream()
                .map(note -> List.of(note.place(), note.text()))
                .toList());
    return DONE;
  }
}
