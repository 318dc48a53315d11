package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Signals;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.TopicPartition;

/** Opens a session and takes its commands from where they come. */
public final class ShellStart {
  private final Console process;
  private final CommandLineCommands base;
  private final Settings settings;
  private final boolean echoes;

  /**
   * @param echoes whether commands that nobody types are shown
   */
  public ShellStart(Console process, CommandLineCommands base, Settings settings, boolean echoes) {
    this.process = process;
    this.base = base;
    this.settings = settings;
    this.echoes = echoes;
  }

  /**
   * Runs the session.
   *
   * @param arguments the directories as they were given
   * @param directories the same, one element for each argument
   * @param place where to begin; null for the top
   * @param partition to enter from that place
   * @param commands lines to run; if there are none, they come from the console
   * @return the exit status
   */
  public int run(
      List<String> arguments,
      List<List<Path>> directories,
      String place,
      Optional<String> partition,
      List<String> commands) {
    Holdings holdings = Holdings.of(process.view(), arguments, directories);
    holdings.held().failures().forEach(process::complain);
    if (holdings.held().replicas().isEmpty()) {
      if (holdings.held().failures().isEmpty()) {
        process.complain("the directories contain no partition");
      }
      return SessionCommand.NOT_DONE;
    }
    Optional<Position> start =
        place == null
            ? Optional.of(Position.TOP)
            : new Places(process.view(), holdings).find(Position.TOP, place);
    if (start.isEmpty()) {
      process.complain("--place: there is no '" + place + "' in these directories");
      return SessionCommand.NOT_DONE;
    }
    if (partition.isPresent()) {
      Position entered =
          new Position(
              start.get().broker(),
              partition.flatMap(TopicPartition::parse),
              Optional.empty(),
              OptionalLong.empty());
      if (holdings.at(entered).isEmpty()) {
        List<String> nearest =
            NearestNames.to(
                partition.get(), holdings.partitions().stream().map(Object::toString).toList());
        process.complain(
            "--partition: there is no "
                + partition.get()
                + " in "
                + entered.broker().orElse("these directories")
                + (nearest.isEmpty() ? "" : "; similar names: " + String.join(", ", nearest)));
        return SessionCommand.NOT_DONE;
      }
      if (start.get().partition().isEmpty()) {
        start = Optional.of(entered);
      } else if (!start.get().partition().equals(entered.partition())) {
        process.complain("--place and --partition name different partitions; give one of them");
        return SessionCommand.NOT_DONE;
      }
    }
    if (commands.isEmpty() && process.isInteractive()) {
      return atTerminal(holdings, start.get());
    }
    ShellSession session = new ShellSession(process, holdings, settings, start.get());
    Shell shell = new Shell(session, new LineRunner(session, base, echoes), base);
    int status = commands.isEmpty() ? shell.run(false) : shell.run(commands);
    return holdings.held().failures().isEmpty()
        ? status
        : base.graver(status, SessionCommand.NOT_DONE);
  }

  private int atTerminal(Holdings holdings, Position start) {
    Interruption interruption = new Interruption();
    String type = process.variable("TERM");
    if (type.isEmpty() || type.equals(Terminal.TYPE_DUMB)) {
      return atDumbTerminal(holdings, start, interruption);
    }
    // To find out about grapheme clusters, JLine would query the terminal, and read what is typed.
    try (Terminal terminal =
        TerminalBuilder.builder().system(true).dumb(true).graphemeCluster(false).build()) {
      if (terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
        return atDumbTerminal(holdings, start, interruption);
      }
      Pager[] pager = new Pager[1];
      Console console =
          process.within(
              results -> {
                pager[0] =
                    new Pager(results, new TerminalScreen(terminal, interruption), interruption);
                return pager[0];
              },
              interruption);
      ShellSession session = new ShellSession(console, holdings, settings, start);
      LineRunner runner = new LineRunner(session, base, false);
      greet(session);
      return new TerminalShell(terminal, interruption, pager[0])
          .run(session, runner, HistoryFile.of(process, EvidenceGuard.of(session.examined())));
    } catch (IOException e) {
      process.complain("the terminal cannot be used: " + OutputFile.reason(e));
      return SessionCommand.NOT_DONE;
    }
  }

  /** Whoever sees this for the first time, in the middle of an incident, must know how to begin. */
  private static void greet(ShellSession session) {
    Holdings holdings = session.holdings();
    int brokers = Math.min(holdings.names().count(), holdings.brokers().size());
    int controllers = holdings.brokers().size() - brokers;
    int partitions = holdings.partitions().size();
    session.say(
        "%s%s, %s."
            .formatted(
                Figures.count(brokers, "broker"),
                controllers == 0 ? "" : ", " + Figures.count(controllers, "controller"),
                Figures.count(partitions, "partition")));
    session.say(
        "'%s' shows what is wrong; 'help' lists all commands."
            .formatted(brokers > 1 ? "findings" : "check"));
    session.console().out().flush(); // before the prompt
  }

  /** One that cannot move its cursor, or a program in its place: the system edits the line. */
  private int atDumbTerminal(Holdings holdings, Position start, Interruption interruption) {
    Console console = process.within(results -> results, interruption);
    ShellSession session = new ShellSession(console, holdings, settings, start);
    LineRunner runner = new LineRunner(session, base, false);
    Shell shell = new Shell(session, runner, base);
    greet(session);
    Object before = Signals.register("INT", shell::interrupt);
    try {
      shell.run(true);
      return SessionCommand.DONE;
    } finally {
      Signals.unregister("INT", before);
    }
  }
}
