package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.output.json.ToolJson;

/** Runs commands in a session. */
final class LineRunner {
  private final Session session;
  private final CommandLineCommands base;
  private final ShellTree tree;
  private final SessionDefaults defaults;
  private final boolean echoes;

  /**
   * @param echoes whether commands are shown after the prompt, as on a terminal
   */
  LineRunner(Session session, CommandLineCommands base, boolean echoes) {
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
    int status = SessionCommand.DONE;
    session.typed(line);
    try {
      for (List<String> words : CommandWords.of(line)) {
        if (!session.isOver() && !session.console().interruption().isRequested()) {
          echo(words);
          session.begin();
          status = base.graver(status, run(words));
        }
      }
    } catch (IllegalArgumentException e) {
      session.console().complain(e.getMessage());
      return SessionCommand.NOT_DONE;
    }
    return status;
  }

  private void echo(List<String> words) {
    if (echoes) {
      session.say(prompt() + CommandWords.text(words));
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
    if (!tree.names().contains(words.get(0))) {
      session.console().complain(unknown(words.get(0)));
      return SessionCommand.NOT_DONE;
    }
    List<String> whole;
    try {
      whole = defaults.complete(words);
    } catch (NotHere e) {
      session.console().complain(e.getMessage());
      return SessionCommand.NOT_DONE;
    }
    return base.run(session.console(), () -> tree.of(whole), whole.toArray(String[]::new));
  }

  private String unknown(String name) {
    if (name.matches("[0-9]+")) {
      return "'%s' is not a command; 'goto %s' goes to that offset".formatted(name, name);
    }
    List<String> similar = tree.similar(name);
    return "there is no command '"
        + name
        + "'; "
        + (similar.isEmpty() ? "" : "did you mean " + String.join(" or ", similar) + "? ")
        + "'help' lists them";
  }
}
