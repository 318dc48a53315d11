package org.logdiff.cli;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.ProgramHelp.Purpose;
import org.logdiff.cli.check.CheckCommand;
import org.logdiff.cli.clean.CleanCommand;
import org.logdiff.cli.collect.CollectCommand;
import org.logdiff.cli.compare.CompareCommand;
import org.logdiff.cli.console.Audience;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.explain.ExplainCommand;
import org.logdiff.cli.export.ExportCommand;
import org.logdiff.cli.fleet.FleetCommand;
import org.logdiff.cli.inspect.InspectCommand;
import org.logdiff.cli.key.KeyCommand;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.risk.RiskCommand;
import org.logdiff.cli.salvage.SalvageCommand;
import org.logdiff.cli.schema.SchemaCommand;
import org.logdiff.cli.shell.ShellCommand;
import org.logdiff.cli.start.StartCommand;
import org.logdiff.cli.txns.TxnsCommand;
import org.logdiff.cli.usage.UsageCommand;
import org.logdiff.cli.verify.VerifyEvidenceCommand;
import org.logdiff.cli.watch.WatchCommand;
import org.logdiff.format.privacy.Shown;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * All commands. A new one is one line here and a class of its own. To read a command's options
 * takes time at every start, so only commands that the arguments name are looked at.
 */
final class CommandTree {
  private static final int HELP_WIDTH = 80;

  /** picocli takes no less. */
  private static final int NARROWEST_HELP_WIDTH = 55;

  /** The comparison is the program itself, and has these names for those who expect a command. */
  static final List<String> COMPARISON = List.of("compare", "diff");

  /** Subcommands in the order of the help page. */
  private static final Map<String, Entry> COMMANDS = new LinkedHashMap<>();

  private static final Set<String> HELP_WORDS = Set.of("help", "--help", "-h");

  static {
    add(
        Purpose.CORE,
        "compare",
        "Do the replicas agree? Which one is wrong? (also: diff)",
        CommandTree::comparison);
    add(
        Purpose.CORE,
        "shell",
        "Can I browse the batches and records interactively?",
        console -> new ShellCommand(console, CommandsForShell::new));
    add(
        Purpose.CORE,
        "inspect",
        "What is in this segment, index or snapshot?",
        InspectCommand::new);
    add(
        Purpose.CORE,
        "txns",
        "Which transaction blocks read_committed consumers?",
        TxnsCommand::new);
    add(
        Purpose.CORE,
        "clean",
        "What has each log cleaner removed, what goes next, and why?",
        CleanCommand::new);
    add(
        Purpose.INCIDENT,
        "risk",
        "Is compaction about to remove what a replica still needs?",
        RiskCommand::new);
    add(Purpose.INCIDENT, "start", "Is it safe to start this broker?", StartCommand::new);
    add(Purpose.INCIDENT, "check", "Are this broker's files intact?", CheckCommand::new);
    add(Purpose.INCIDENT, "usage", "Why is the disk full, and what frees it?", UsageCommand::new);
    add(Purpose.INCIDENT, "key", "Why is this key still there, or back?", KeyCommand::new);
    add(
        Purpose.COPIES_AND_MONITORING,
        "export",
        "How do I get the records out, with no broker?",
        ExportCommand::new);
    add(
        Purpose.COPIES_AND_MONITORING,
        "salvage",
        "How do I bring a damaged or deleted partition back?",
        SalvageCommand::new);
    add(
        Purpose.COPIES_AND_MONITORING,
        "collect",
        "How do I get a small copy of a broker to compare elsewhere?",
        CollectCommand::new);
    add(
        Purpose.COPIES_AND_MONITORING,
        "watch",
        "How do I monitor a running cluster with Prometheus?",
        console -> new WatchCommand(console, new RunsForWatch()));
    add(
        Purpose.COPIES_AND_MONITORING,
        "fleet",
        "Are all of our clusters consistent?",
        FleetCommand::new);
    add(Purpose.REFERENCE, "explain", "What does this finding mean?", ExplainCommand::new);
    add(
        Purpose.REFERENCE,
        "verify-evidence",
        "Does this JSON report match the files?",
        VerifyEvidenceCommand::new);
    add(Purpose.REFERENCE, "schema", "Which fields does the JSON have?", SchemaCommand::new);
    add(
        Purpose.REFERENCE,
        "help",
        "Which options does a command have?",
        console -> new HelpCommand());
  }

  private record Entry(Purpose purpose, String question, Function<Console, Object> command) {}

  /**
   * @param question what a user asks who needs the command; at most 61 characters, to fit its line
   */
  private static void add(
      Purpose purpose, String name, String question, Function<Console, Object> command) {
    COMMANDS.put(name, new Entry(purpose, question, command));
  }

  private static Object comparison(Console console) {
    return new CompareCommand(
            console,
            (request, progress) -> Comparison.result(console.view(), request, progress),
            questions())
        .inStages();
  }

  private CommandTree() {}

  static List<String> names() {
    return List.copyOf(COMMANDS.keySet());
  }

  static boolean isCommand(String word) {
    return COMMANDS.containsKey(word) || COMPARISON.contains(word);
  }

  /** The question that each command answers, by the command's name. */
  static Map<String, String> questions() {
    Map<String, String> questions = new LinkedHashMap<>();
    COMMANDS.forEach((name, entry) -> questions.put(name, entry.question()));
    return questions;
  }

  static CommandLine of(Console console, String... arguments) {
    CommandLine tree = settled(comparison(console), console);
    List<String> words = List.of(arguments);
    boolean asksForHelp = HELP_WORDS.stream().anyMatch(words::contains);
    for (String name : COMMANDS.keySet()) {
      if (asksForHelp || isNamed(name, words)) {
        tree.addSubcommand(name, command(name, console));
      }
    }
    if (isNamed(COMPARISON.get(1), words)) {
      tree.addSubcommand(COMPARISON.get(1), command(COMPARISON.get(0), console));
    }
    if (asksForHelp) {
      new ProgramHelp(questions(), name -> COMMANDS.get(name).purpose()).replaceHelpOf(tree);
    }
    // A topic may be called like a command.
    return tree.setAllowSubcommandsAsOptionParameters(true);
  }

  /** After the first word, a directory that is called like a command is that directory. */
  private static boolean isNamed(String command, List<String> words) {
    int place = words.indexOf(command);
    return place == 0 || (place > 0 && !Files.exists(Path.of(command)));
  }

  /** One of the commands. */
  static CommandLine command(String name, Console console) {
    return settled(COMMANDS.get(name).command().apply(console), console).setCommandName(name);
  }

  /** A command with the settings that hold for all of them. */
  static CommandLine settled(Object command, Console console) {
    CommandLine tree = new CommandLine(command);
    tree.setExpandAtFiles(false); // a directory may be called @data
    tree.setOverwrittenOptionsAllowed(true); // Innermost refuses two different values
    tree.setUsageHelpWidth(
        Math.clamp(console.printable().lineColumns(), NARROWEST_HELP_WIDTH, HELP_WIDTH));
    tree.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
    tree.setOut(console.out());
    tree.setErr(new PrintWriter(console.err(), true));
    tree.setExecutionStrategy(new Innermost(console));
    if (command instanceof CompareCommand) {
      new ComparisonHelp().replaceOptionsOf(tree);
    }
    return tree;
  }

  /**
   * Runs the innermost command, unless something before its name would be dropped silently. No
   * lambda, as in {@link Program}.
   */
  private record Innermost(Console console) implements IExecutionStrategy {
    @Override
    public int execute(ParseResult parsed) {
      if (parsed.hasSubcommand() && !parsed.matchedArgs().isEmpty()) {
        String name = parsed.subcommand().commandSpec().name();
        List<String> words = parsed.originalArgs();
        throw new ParameterException(
            parsed.commandSpec().commandLine(),
            "'%s' is a command and must come first, but follows %s; write a directory of that name as ./%s"
                .formatted(name, String.join(" ", words.subList(0, words.indexOf(name))), name));
      }
      ParseResult command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
      refuseTwoValues(command);
      FormOptions.recogniseStandardOutput(command);
      console.use(BrokerNames.byNodeId(command.hasMatchedOption("--redact")));
      console.use(RunInputs.of(command, console));
      console.use(Audience.of(command));
      BrokersWereOption.apply(command, console.view());
      Shown.Scope names = Shown.begin();
      try {
        return ReadingOptions.atPace(command, console, new Last(parsed));
      } finally {
        names.end();
      }
    }
  }

  /** An option may be repeated, as by an alias, unless one of its values would be dropped. */
  private static void refuseTwoValues(ParseResult command) {
    for (OptionSpec option : command.matchedOptionsSet()) {
      List<String> values = List.copyOf(new LinkedHashSet<>(option.stringValues()));
      if (!option.isMultiValue() && values.size() > 1) {
        throw new ParameterException(
            command.commandSpec().commandLine(),
            "%s takes one value, but was given '%s' and '%s'"
                .formatted(option.longestName(), values.get(0), values.get(1)));
      }
    }
  }

  /** No lambda either. */
  private record Last(ParseResult parsed) implements IntSupplier {
    @Override
    public int getAsInt() {
      return new RunLast().execute(parsed);
    }
  }
}
