package org.logdiff.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.output.text.Wrapping;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * What {@code -h} shows of a command: one screen with its common options and two examples. The
 * sentences are the first ones of {@code --help}, which has everything.
 */
record BriefHelp(List<String> options, List<String> examples) {
  private static final int WIDTH = 80;
  private static final int OPTION_WIDTH = 28;

  private BriefHelp(String options, String... examples) {
    this(List.of(options.split(" ")), List.of(examples));
  }

  /** Empty for a command whose whole help fits a screen. */
  static Optional<BriefHelp> of(String command) {
    return Optional.ofNullable(
        switch (command) {
          case "compare" ->
              new BriefHelp(
                  "--partition --topic --bootstrap-server --show-keys --plan --verbose --json --incident --report",
                  "logdiff /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0",
                  "logdiff --bootstrap-server HOST:9092 --topic orders --plan");
          case "risk" ->
              new BriefHelp(
                  "--topic --bootstrap-server --at --plan --verbose --json",
                  "logdiff risk /mnt/kafka1 /mnt/kafka2 /mnt/kafka3",
                  "logdiff risk --bootstrap-server HOST:9092 --state orders.state --metadata-only");
          case "start" ->
              new BriefHelp(
                  "--beside --config --quick --plan --json",
                  "logdiff start /mnt/kafka1 --config server.properties",
                  "logdiff start /mnt/kafka1 --beside /mnt/kafka2 /mnt/kafka3 --plan");
          case "check" ->
              new BriefHelp(
                  "--partition --topic --quick --deep --plan --verbose --json",
                  "logdiff check /mnt/kafka1",
                  "logdiff check /mnt/kafka1 --partition foo-0 --plan");
          case "usage" ->
              new BriefHelp(
                  "--topic --make-room --config --plan --verbose --json",
                  "logdiff usage /mnt/kafka1 --config server.properties",
                  "logdiff usage /mnt/kafka1 --make-room 20G --plan");
          case "txns" ->
              new BriefHelp(
                  "--open --partition --topic --transactional-id --plan --json",
                  "logdiff txns /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --open",
                  "logdiff txns --bootstrap-server HOST:9092 --open --plan");
          case "key" ->
              new BriefHelp(
                  "--partition --topic --show-values --limit --json",
                  "logdiff key user-17 /mnt/kafka1 /mnt/kafka2 /mnt/kafka3",
                  "logdiff key user-17 /mnt/kafka1 --partition foo-0 --show-values");
          case "clean" ->
              new BriefHelp(
                  "--partition --key --show-keys --explain --suppose-pass --records --at --json",
                  "logdiff clean /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0",
                  "logdiff clean /mnt/kafka1 --partition foo-0 --suppose-pass --records");
          case "inspect" ->
              new BriefHelp(
                  "--offsets --key --tail --batches --show-keys --show-values --json",
                  "logdiff inspect /mnt/kafka1/foo-0 --tail 20 --show-keys",
                  "logdiff inspect /mnt/kafka1/foo-0/00000000000000000000.log --batches");
          case "export" ->
              new BriefHelp(
                  "--partition --topic --out --as --offsets --with-deleted",
                  "logdiff export /mnt/kafka1 --partition foo-0 --out foo-0.jsonl",
                  "logdiff export /mnt/kafka1 /mnt/kafka2 --topic foo --as kcat --out foo/");
          case "salvage" ->
              new BriefHelp(
                  "--partition --out --beside --with-deleted --json",
                  "logdiff salvage /mnt/kafka1 --partition foo-0 --out salvaged/foo-0",
                  "logdiff salvage /mnt/kafka1 -p foo-0 --out new/foo-0 --beside /mnt/kafka2");
          case "shell" ->
              new BriefHelp(
                  "--partition --command --place --show-keys --show-values",
                  "logdiff shell /mnt/kafka1 /mnt/kafka2 /mnt/kafka3",
                  "logdiff shell /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --command findings");
          case "collect" ->
              new BriefHelp(
                  "--partition --topic --out --whole --bootstrap-server",
                  "logdiff collect /mnt/kafka1 --partition foo-0 --out kafka1.tar.zst",
                  "logdiff collect --bootstrap-server HOST:9092 --topic foo --out fetched");
          case "fleet" ->
              new BriefHelp(
                  "--out --shard --merge --known --metrics",
                  "logdiff fleet evidence --out results",
                  "logdiff fleet evidence --out results --shard 1/4");
          case "watch" ->
              new BriefHelp(
                  "--bootstrap-server --command-config --state --budget --listen",
                  "logdiff watch --bootstrap-server HOST:9092 --state orders.state",
                  "logdiff watch --bootstrap-server HOST:9092 --state orders.state --budget 200G");
          case "verify-evidence" ->
              new BriefHelp(
                  "--redact --json",
                  "logdiff verify-evidence report.json /mnt/kafka1 /mnt/kafka2 /mnt/kafka3",
                  "logdiff verify-evidence report.json");
          default -> null;
        });
  }

  /** Answers {@code -h}, and leaves all other arguments to the next strategy. */
  record Strategy(IExecutionStrategy next) implements IExecutionStrategy {
    @Override
    public int execute(ParseResult parsed) {
      ParseResult command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
      if (command.isUsageHelpRequested() && !parsed.originalArgs().contains("--help")) {
        CommandSpec spec = command.commandSpec();
        String name = CommandTree.COMPARISON.contains(spec.name()) ? "compare" : spec.name();
        Optional<BriefHelp> help = of(name);
        if (help.isPresent()) {
          spec.commandLine().getOut().println(help.get().render(name, spec));
          return ExitStatus.CLEAN.code();
        }
      }
      return next.execute(parsed);
    }
  }

  private String render(String name, CommandSpec spec) {
    List<String> lines = new ArrayList<>();
    lines.add("Usage: " + spec.usageMessage().customSynopsis()[0]);
    lines.addAll(Wrapping.of(spec.usageMessage().description()[0], WIDTH));
    lines.add("");
    for (String option : options) {
      lines.addAll(describe(spec.findOption(option), option));
    }
    lines.addAll(List.of("", "Examples:"));
    examples.forEach(example -> lines.add("  " + example));
    lines.addAll(List.of("", "All options and the exit statuses: logdiff " + name + " --help"));
    return String.join("\n", lines);
  }

  private static List<String> describe(OptionSpec option, String name) {
    String label =
        (option.shortestName().length() == 2 ? option.shortestName() + ", " : "    ")
            + name
            + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    String sentence = option.description()[0].split("(?<=\\.) (?=[A-Z])", 2)[0];
    List<String> lines = new ArrayList<>();
    for (String part : Wrapping.of(sentence, WIDTH - OPTION_WIDTH - 2)) {
      if (label.length() >= OPTION_WIDTH) {
        lines.add("  " + label);
        label = "";
      }
      lines.add("  " + label + " ".repeat(OPTION_WIDTH - label.length()) + part);
      label = "";
    }
    return lines;
  }
}
