package org.logdiff.cli.shell;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import picocli.CommandLine.Model.CommandSpec;

/** The shell's own commands, in the order of its help: the way from a finding to the bytes. */
public final class ShellCommands {
  private static final Map<String, BiFunction<ShellSession, LineRunner, Object>> OWN =
      new LinkedHashMap<>();

  static {
    OWN.put("findings", (session, runner) -> new FindingsCommand(session));
    OWN.put("finding", (session, runner) -> new FindingCommand(session));
    OWN.put("around", (session, runner) -> new AroundCommand(session));
    OWN.put("why", (session, runner) -> new WhyCommand(session));
    OWN.put("txn", (session, runner) -> new TxnCommand(session));
    OWN.put("batches", BatchesCommand.All::new);
    OWN.put("markers", BatchesCommand.Markers::new);
    OWN.put("next", StepCommand.Next::new);
    OWN.put("prev", StepCommand.Previous::new);
    OWN.put("goto", (session, runner) -> new GotoCommand(session));
    OWN.put("find", FindCommand::new);
    OWN.put("show", ShowCommand::new);
    OWN.put("hex", HexCommand::new);
    OWN.put("set", (session, runner) -> new SetCommand(session));
    OWN.put("ls", (session, runner) -> new LsCommand(session));
    OWN.put("cd", (session, runner) -> new CdCommand(session));
    OWN.put("mark", (session, runner) -> new MarkCommand(session));
    OWN.put("note", (session, runner) -> new NoteCommand(session));
    OWN.put("export", SessionExportCommand::new);
    OWN.put("history", (session, runner) -> new HistoryCommand(session));
    OWN.put("clear", (session, runner) -> new ClearCommand(session));
    OWN.put("exit", (session, runner) -> new ExitCommand(session));
    OWN.put("quit", (session, runner) -> new ExitCommand(session));
  }

  private ShellCommands() {}

  static Set<String> names() {
    return OWN.keySet();
  }

  static Object of(String name, ShellSession session, LineRunner runner) {
    return OWN.get(name).apply(session, runner);
  }

  /** Their descriptions, for documents. */
  public static Map<String, CommandSpec> own() {
    Map<String, CommandSpec> specs = new LinkedHashMap<>();
    OWN.forEach((name, command) ->
        specs.put(name, CommandSpec.forAnnotatedObject(command.apply(null, null))));
    return specs;
  }
}
