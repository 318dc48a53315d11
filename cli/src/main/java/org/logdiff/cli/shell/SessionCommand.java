package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.logdiff.analysis.evidence.replica.Unreadable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of the shell's own: what all of them have in common. */
abstract class SessionCommand implements Callable<Integer> {
  static final int DONE = 0;
  static final int NOT_DONE = 2;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Spec private CommandSpec spec;

  private final ShellSession session;

  SessionCommand(ShellSession session) {
    this.session = session;
  }

  final ShellSession session() {
    return session;
  }

  @Override
  public final Integer call() {
    Settings usual = session.settings();
    Settings own = settings(usual);
    session.use(own);
    try {
      return run();
    } catch (NotHere e) {
      return complain(e.getMessage());
    } catch (IOException e) {
      return complain(Unreadable.why(e));
    } finally {
      if (session.settings().equals(own)) { // else the command was 'set'
        session.use(usual);
      }
    }
  }

  /**
   * Does it.
   *
   * @return the exit status
   */
  abstract int run() throws NotHere, IOException;

  final int complain(String what) {
    session.console().complain(what);
    return NOT_DONE;
  }

  final CommandLine commandLine() {
    return spec.commandLine();
  }

  final ParameterException problem(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** What holds while it runs. */
  Settings settings(Settings usual) {
    return usual;
  }
}
