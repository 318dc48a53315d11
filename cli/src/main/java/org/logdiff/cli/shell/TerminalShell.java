package org.logdiff.cli.shell;

import java.io.IOError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.output.text.Wrapping;

/** Somebody at a terminal: editing, completion, history, pages, Ctrl-C and Ctrl-D. */
final class TerminalShell {
  private static final int HISTORY_LINES = 2000;
  private static final int WIDTH = 80;
  private static final int MOST_FAILURES = 5;

  private final Terminal terminal;
  private final Interruption interruption;
  private final Pager pager;

  /**
   * @param pager through which all results of the session go
   */
  TerminalShell(Terminal terminal, Interruption interruption, Pager pager) {
    this.terminal = terminal;
    this.interruption = interruption;
    this.pager = pager;
  }

  /** Runs commands until the user leaves. */
  int run(ShellSession session, LineRunner runner, Optional<Path> historyFile) {
    LineReader reader = reader(session, runner, historyFile);
    session.measureBy(this::width, terminal::getRows);
    session.console().layOutComplaintsBy(text -> String.join("\n", Wrapping.of(text, width())));
    session.clearScreenWith(this::clearScreen);
    session.askWith(question -> ask(reader, question));
    session.keepHistory(() -> lines(reader.getHistory()));
    terminal.handle(Terminal.Signal.INT, signal -> interruption.request());
    Attributes cooked = terminal.getAttributes();
    int failures = 0;
    while (!session.isOver()) {
      interruption.clear();
      try {
        String line = reader.readLine(session.console().printable().text(runner.prompt()));
        failures = 0;
        // If a Ctrl-C has broken off the reader's cleanup, its own handler is still in place.
        terminal.handle(Terminal.Signal.INT, signal -> interruption.request());
        Thread.interrupted(); // a Ctrl-C for the line that came too late
        interruption.clear();
        pager.begin();
        Optional<CommandWords.Line> parsed = runner.parse(line);
        if (parsed.isPresent() && parsed.get().program().isPresent()) {
          pipe(session, runner, parsed.get());
        } else if (parsed.isPresent()) {
          runner.commands(parsed.get().commands());
        }
        pager.end();
      } catch (UserInterruptException e) {
        Thread.interrupted(); // nobody wants the line
      } catch (EndOfFileException e) {
        session.leave();
      } catch (IOError e) {
        failures++;
        recover(e, failures, cooked);
      }
    }
    return SessionCommand.DONE;
  }

  /** Ctrl-D says yes, so that a terminal that is gone cannot keep the shell alive. */
  private static String ask(LineReader reader, String question) {
    reader.setVariable(LineReader.DISABLE_HISTORY, true);
    try {
      return reader.readLine(question);
    } catch (UserInterruptException e) {
      Thread.interrupted();
      return "no";
    } catch (EndOfFileException e) {
      return "yes";
    } finally {
      reader.setVariable(LineReader.DISABLE_HISTORY, false);
    }
  }

  private void clearScreen() {
    terminal.puts(InfoCmp.Capability.clear_screen);
    terminal.flush();
  }

  private int width() {
    int columns = terminal.getColumns();
    return columns > 0 ? columns : WIDTH;
  }

  /**
   * Ctrl-C reaches the {@code stty} that sets the terminal too. Then the terminal is set again and
   * the prompt shown anew; not forever, for it may be the terminal that is gone.
   */
  private void recover(IOError problem, int failures, Attributes cooked) {
    Thread.interrupted();
    if (failures == MOST_FAILURES) {
      throw problem;
    }
    try {
      terminal.setAttributes(cooked);
    } catch (IOError e) {
      Thread.interrupted(); // the next prompt will try again
    }
  }

  private LineReader reader(ShellSession session, LineRunner runner, Optional<Path> historyFile) {
    DefaultParser parser = new DefaultParser();
    parser.setEofOnUnclosedQuote(false);
    LineReaderBuilder builder =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .appName("logdiff")
            .parser(parser)
            .completer(new ShellCompleter(session, runner.tree()))
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .option(LineReader.Option.AUTO_FRESH_LINE, false)
            .option(LineReader.Option.BRACKETED_PASTE, false)
            .variable(LineReader.HISTORY_SIZE, HISTORY_LINES)
            .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES);
    historyFile.ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
    return builder.build();
  }

  private static List<String> lines(History history) {
    List<String> lines = new ArrayList<>();
    history.forEach(entry -> lines.add(entry.line()));
    return lines;
  }

  private void pipe(ShellSession session, LineRunner runner, CommandWords.Line line) {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", line.program().orElseThrow())
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putIfAbsent("LESS", "R"); // so that less shows colours
    try {
      Process process = builder.start();
      try (OutputStream input = process.getOutputStream()) {
        pager.divert(input);
        session.redirected(() -> runner.commands(line.commands()));
      } catch (IOException e) {
        interruption.satisfy(); // it has seen enough
      }
      process.onExit().join();
    } catch (IOException e) {
      session.console().complain("cannot start sh: " + e.getMessage());
    }
  }
}
