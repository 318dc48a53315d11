package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.json.ToolJson;

/** Runs commands in a session. */
final class LineRunner {
  private static final Map<String, String> SHORT_NAMES =
      Map.of("q", "quit", "?", "help", "\\q", "quit", ":q", "quit");

  /** For the commands of other tools. */
  private static final Map<String, String> HINTS =
      Map.of(
          "pwd",
          "the prompt shows where you are, and 'ls /' lists the directories",
          "cat",
          "'inspect FILE' decodes a file",
          "less",
          "'inspect FILE' decodes a file",
          "dump",
          "'inspect' lists the records here, and 'hex' shows their bytes",
          "grep",
          "'find KEY' and 'find value REGEX' search the log",
          "plan",
          "'diff --plan' prints the plan with its checks and commands",
          "aborted",
          "'txns --aborted' lists the aborted transactions, and 'markers --kind abort' their markers",
          "more",
          "repeat 'batches' or 'markers' for the next page",
          "txnindex",
          "'inspect *.txnindex' lists the aborted transactions of each replica");

  private final ShellSession session;
  private final CommandLineCommands base;
  private final ShellTree tree;
  private final SessionDefaults defaults;
  private final boolean echoes;

  /**
   * @param echoes whether commands are shown after the prompt, as on a terminal
   */
  LineRunner(ShellSession session, CommandLineCommands base, boolean echoes) {
    this.session = session;
    this.echoes = echoes;
    this.base = base;
    this.tree = new ShellTree(session, base, this);
    this.defaults = new SessionDefaults(session, tree);
  }

  ShellTree tree() {
    return tree;
  }

  /** What writes documents, and how it was started. */
  ToolJson tool() {
    return base.tool();
  }

  /** Runs the commands of a line; the gravest exit status counts. */
  int line(String line) {
    Optional<CommandWords.Line> read = parse(line);
    if (read.flatMap(CommandWords.Line::program).isPresent()) {
      session
          .console()
          .complain(
              "'|' works only at the prompt of a terminal; pipe the output of logdiff itself, or use '> FILE'");
      return SessionCommand.NOT_DONE;
    }
    return read.map(parsed -> commands(parsed.commands())).orElse(SessionCommand.NOT_DONE);
  }

  /** Reads a line that was typed; empty if it is malformed, which has then been said. */
  Optional<CommandWords.Line> parse(String line) {
    session.typed(line);
    try {
      return Optional.of(CommandWords.parse(line));
    } catch (IllegalArgumentException e) {
      session.console().complain(e.getMessage());
      return Optional.empty();
    }
  }

  /** Runs commands until the user interrupts or leaves; the gravest exit status counts. */
  int commands(List<CommandWords.Typed> commands) {
    int status = SessionCommand.DONE;
    for (CommandWords.Typed typed : commands) {
      if (!session.isOver() && !session.console().interruption().isRequested()) {
        if (echoes) {
          session.say(prompt() + typed.text());
        }
        session.begin();
        status =
            base.graver(
                status,
                typed.output().isPresent()
                    ? runInto(typed.output().get(), typed.words())
                    : run(typed.words()));
      }
    }
    return status;
  }

  /** The output can hold keys and values, so only its owner may read a new file. */
  private int runInto(CommandWords.Output output, List<String> words) {
    OutputFile file = OutputFile.at(output.file());
    String objection = file.objection(EvidenceGuard.of(session.examined()));
    if (objection != null) {
      session.console().complain(objection);
      return SessionCommand.NOT_DONE;
    }
    session.console().out().flush();
    int[] status = {SessionCommand.DONE};
    try {
      file.write(out -> {
        Path earlier = Path.of(output.file());
        if (output.appends() && Files.isRegularFile(earlier)) {
          Files.copy(earlier, out.bytes());
        }
        status[0] = session.writingTo(out.bytes(), output.file(), () -> run(words));
      });
      return status[0];
    } catch (IOException e) {
      session.console().complain("cannot write " + output.file() + ": " + OutputFile.reason(e));
      return SessionCommand.NOT_DONE;
    }
  }

  /** Where the user is. */
  String prompt() {
    String place = session.position().toString();
    return (place.isEmpty() ? "logdiff" : place) + "> ";
  }

  /** Runs one command; also as it would be typed outside the shell, where advice shows it so. */
  int run(List<String> typed) {
    List<String> words = typed;
    if (typed.get(0).equals("logdiff") && typed.size() > 1) {
      words = new ArrayList<>(typed.subList(1, typed.size()));
      if (!tree.names().contains(words.get(0))) {
        words.add(0, "diff");
      }
    }
    if (SHORT_NAMES.containsKey(words.get(0))) {
      words = new ArrayList<>(words);
      words.set(0, SHORT_NAMES.get(words.get(0)));
    }
    if (!tree.names().contains(words.get(0))) {
      session.console().complain(unknown(words.get(0)));
      return SessionCommand.NOT_DONE;
    }
    session.console().use(defaults.prompt(words, base.names()));
    List<String> whole;
    try {
      whole = defaults.complete(words);
      if (defaults.listsTransactionsHere(words)) {
        new Comparisons(session).warnOfLostMarkers();
      }
    } catch (NotHere | Interruption.Interrupted e) {
      session.console().complain(e.getMessage());
      return SessionCommand.NOT_DONE;
    }
    return base.run(session.console(), () -> tree.of(whole), whole.toArray(String[]::new));
  }

  private String unknown(String name) {
    if (name.matches("[0-9]+")) {
      return "'%s' is not a command; 'goto %s' goes to that offset".formatted(name, name);
    }
    String hint = HINTS.get(name.startsWith("/") ? "grep" : name);
    if (hint != null) {
      return "there is no command '" + name + "'; " + hint;
    }
    List<String> similar = tree.similar(name);
    return "there is no command '"
        + name
        + "'; "
        + (similar.isEmpty() ? "" : "did you mean " + String.join(" or ", similar) + "? ")
        + "'help' lists them";
  }
}
