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
      "The note is the rest of the line as you type it, and records the current place. To go on"
          + " with another command, put the whole text in quotes. Without text, lists the notes."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "note [TEXT]")
final class NoteCommand extends SessionCommand {
  @Parameters(arity = "0..*", paramLabel = "TEXT", description = "The text of the note.")
  private List<String> words = new ArrayList<>();

  NoteCommand(ShellSession session) {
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
