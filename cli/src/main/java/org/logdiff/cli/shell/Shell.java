package org.logdiff.cli.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.logdiff.cli.console.Console;

/** Takes a session's commands from arguments or from a stream. */
final class Shell {
  private final ShellSession session;
  private final LineRunner runner;
  private final CommandLineCommands base;
  private volatile boolean isWaiting;

  Shell(ShellSession session, LineRunner runner, CommandLineCommands base) {
    this.session = session;
    this.runner = runner;
    this.base = base;
  }

  /** Runs lines; the gravest exit status counts. */
  int run(List<String> lines) {
    int status = SessionCommand.DONE;
    for (String line : lines) {
      for (String each : line.lines().toList()) {
        if (!session.isOver()) {
          status = base.graver(status, runner.line(each));
        }
      }
    }
    if (!session.isOver()) {
      session.leave();
    }
    return status;
  }

  /**
   * Runs what comes from the console, until it ends.
   *
   * @param isPrompting whether somebody types it
   */
  int run(boolean isPrompting) {
    Console console = session.console();
    int status = SessionCommand.DONE;
    BufferedReader in =
        new BufferedReader(new InputStreamReader(console.in(), StandardCharsets.UTF_8));
    if (isPrompting) {
      session.askWith(question -> ask(in, question));
    }
    while (!session.isOver()) {
      isWaiting = true; // before the prompt, after which a Ctrl-C may come at once
      if (isPrompting) {
        prompt();
      }
      String line = read(in);
      isWaiting = false;
      console.interruption().clear();
      if (line != null) {
        status = base.graver(status, runner.line(line));
      } else {
        if (isPrompting) {
          console.out().println();
          console.out().flush();
        }
        session.leave();
      }
    }
    return status;
  }

  private String ask(BufferedReader in, String question) {
    session.console().out().print(question);
    session.console().out().flush();
    return Objects.requireNonNullElse(read(in), "yes");
  }

  private void prompt() {
    session.console().out().print(session.console().printable().text(runner.prompt()));
    session.console().out().flush();
  }

  /** The user wants the running command to end; or, if there is none, a new line. */
  void interrupt() {
    session.console().interruption().request();
    if (isWaiting) {
      session.console().out().println();
      prompt();
    }
  }

  private static String read(BufferedReader in) {
    try {
      return in.readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
