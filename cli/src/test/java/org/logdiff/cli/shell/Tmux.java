package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A real terminal, in which a command runs. Every method that types waits until the program has
 * reacted, because a terminal drops or echoes what is typed while the program changes its mode.
 */
final class Tmux implements AutoCloseable {
  /** Only a program that hangs reaches this. */
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final Duration POLL = Duration.ofMillis(50);
  private static final String MORE = "-- more .*";

  private final Path folder;

  /**
   * The line that has the cursor.
   *
   * @param number counted from the first line that the terminal has ever shown
   */
  private record CursorLine(int number, String text) {}

  private interface Condition {
    boolean holds() throws IOException;
  }

  /**
   * Starts a command.
   *
   * @param folder where the terminal's socket may lie
   * @param command for the shell of the system; when it has ended, its exit status is shown
   */
  Tmux(Path folder, int columns, int rows, String command) throws IOException {
    this.folder = Files.createTempDirectory(folder, ""); // an earlier server may still be ending
    tmux(
        "new-session",
        "-d",
        "-x",
        Integer.toString(columns),
        "-y",
        Integer.toString(rows),
        "trap : INT; " + command + "; echo exit status $?; exec cat");
  }

  /** Whether there is a tmux on this machine. */
  static boolean isThere() {
    try {
      return new ProcessBuilder("tmux", "-V").start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Presses keys, by their names in tmux, and waits until the cursor's line matches. */
  void press(String regex, String... keys) throws IOException {
    CursorLine before = cursorLine();
    List<String> words = new ArrayList<>(List.of("send-keys"));
    words.addAll(List.of(keys));
    tmux(words.toArray(String[]::new));
    await(
        "a new line '" + regex + "' at the cursor",
        () -> {
          CursorLine now = cursorLine();
          return !now.equals(before) && now.text().matches(regex);
        });
  }

  /** Types text, and waits until the terminal shows it. */
  void type(String text) throws IOException {
    tmux("send-keys", "-l", "--", text);
    await(
        "the typed text '" + text + "'", () -> everything().stripTrailing().endsWith(text.strip()));
  }

  /**
   * Types a command at a prompt, and reads all pages of its output.
   *
   * @param prompt a regular expression for the line at which the program waits afterwards
   * @return the output, without the command and the prompt
   */
  String run(String command, String prompt) throws IOException {
    type(command);
    int first = (int) everything().stripTrailing().lines().count();
    press(MORE + "|" + prompt, "Enter");
    while (cursorLine().text().matches(MORE)) {
      press(MORE + "|" + prompt, "Space");
    }
    List<String> lines = everything().stripTrailing().lines().map(String::stripTrailing).toList();
    return String.join("\n", lines.subList(first, lines.size() - 1));
  }

  /** Waits until the line that has the cursor matches. */
  void awaitCursorLine(String regex) throws IOException {
    await("a line '" + regex + "' at the cursor", () -> cursorLine().text().matches(regex));
  }

  /** Waits until any line that the terminal has shown matches. */
  void awaitLine(String regex) throws IOException {
    await(
        "a line '" + regex + "'",
        () -> everything().lines().anyMatch(line -> line.stripTrailing().matches(regex)));
  }

  /** Presses Ctrl-D, and waits for the end of the command. */
  void endInput(int status) throws IOException {
    tmux("send-keys", "C-d");
    awaitLine(".*exit status " + status);
  }

  private void await(String what, Condition condition) throws IOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      boolean hasEnded =
          everything().lines().anyMatch(line -> line.matches(".*exit status \\d+ *"));
      if (condition.holds()) {
        return;
      }
      if (hasEnded || System.nanoTime() - deadline > 0) {
        throw new AssertionError("waited in vain for " + what + ":\n" + everything());
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Both commands go in one call, so that they see the same screen. */
  private CursorLine cursorLine() throws IOException {
    List<String> lines =
        tmux("display-message", "-p", "#{history_size} #{cursor_y}", ";", "capture-pane", "-p")
            .lines()
            .toList();
    String[] numbers = lines.get(0).split(" ", 2);
    int row = Integer.parseInt(numbers[1]);
    return new CursorLine(Integer.parseInt(numbers[0]) + row, lines.get(1 + row).stripTrailing());
  }

  /** What the terminal shows now. */
  String screen() throws IOException {
    return tmux("capture-pane", "-p");
  }

  /** All that the terminal has shown. A line that was too long for it is one line here. */
  String everything() throws IOException {
    return tmux("capture-pane", "-p", "-J", "-S", "-");
  }

  private String tmux(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("tmux", "-f", "/dev/null", "-L", "logdiff"));
    command.addAll(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("TMUX_TMPDIR", folder.toString());
    builder.environment().remove("TMUX");
    Process process = builder.start();
    String shown = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return shown;
  }

  @Override
  public void close() throws IOException {
    tmux("kill-server");
  }
}
