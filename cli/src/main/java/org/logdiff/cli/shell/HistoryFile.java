package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.live.file.DurableFiles;

/**
 * Where the lines that were typed are kept: {@code $XDG_STATE_HOME/logdiff/history}, else {@code
 * ~/.local/state/logdiff/history}. Keys may be among them, so only the user may read it.
 */
final class HistoryFile {
  private static final String NAME = "history";

  private HistoryFile() {}

  /**
   * The file, made if it was not there; empty if there is no place for it. Why not is complained
   * about, unless there is no home.
   *
   * @param guard knows where nothing may be written
   */
  static Optional<Path> of(Console console, EvidenceGuard guard) {
    Optional<Path> directory = directory(console);
    if (directory.isEmpty()) {
      return Optional.empty();
    }
    try {
      Path state = directory.get();
      String objection = guard.objection(state);
      if (objection != null) {
        console.complain("history is not saved: " + objection);
        return Optional.empty();
      }
      Files.createDirectories(state, DurableFiles.mode(state, "rwx------"));
      Path file = state.resolve(NAME);
      if (Files.notExists(file)) {
        Files.createFile(file, DurableFiles.mode(file, "rw-------"));
      }
      return Files.isWritable(file) ? Optional.of(file) : Optional.empty();
    } catch (IOException e) {
      console.complain("history is not saved: " + OutputFile.reason(e));
      return Optional.empty();
    }
  }

  private static Optional<Path> directory(Console console) {
    String state = console.variable("XDG_STATE_HOME");
    String home = console.variable("HOME");
    try {
      if (state.startsWith("/")) { // others are to be ignored, by the XDG specification
        return Optional.of(Path.of(state, "logdiff"));
      }
      return home.startsWith("/")
          ? Optional.of(Path.of(home, ".local", "state", "logdiff"))
          : Optional.empty();
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
