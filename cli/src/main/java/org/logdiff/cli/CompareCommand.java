package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.html.HtmlReport;
import org.logdiff.cli.json.JsonRenderer;
import org.logdiff.cli.json.RunJson;
import org.logdiff.cli.json.ToolJson;
import org.logdiff.cli.key.KeyDisclosure;
import org.logdiff.cli.option.BrokerArgument;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.EvidenceOptions;
import org.logdiff.cli.option.MemoryBudget;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PageOptions;
import org.logdiff.cli.option.PartitionName;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.redact.Redaction;
import org.logdiff.cli.remedy.RemedyScript;
import org.logdiff.cli.text.TextRenderer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The main job: compares the replicas that several brokers hold. */
@Command(
    name = "logdiff",
    // None is there, and to look for them takes a hundredth of a second at every start.
    addMethodSubcommands = false,
    sortOptions = false,
    versionProvider = VersionText.class,
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff DIR DIR [DIR...] [--partition T-P]... [--topic GLOB]...",
      "               [--config K=V]... [--ignore-ids] [--all] [--max-keys N]",
      "               [--metrics FILE] [--markdown FILE] [--junit FILE]",
      "               [--json FILE] [--report FILE] [--color WHEN] [--show-keys]",
      "               [--show-values] [--manifest] [--known FILE] [--reveal HASH]",
      "               [--remedy-script FILE] [--redact FILE [--redact-topics]]",
      "               [--threads N] [--memory SIZE] [--io-nice RATE]",
      "       logdiff COMMAND ..."
    },
    header = {
      "Compares the replicas of Kafka partitions.",
      "Reads the brokers' data directories, offline, and tells which tombstone or",
      "transaction marker is missing, on which replica, why, what consumers see because",
      "of it, and what to do.",
      ""
    },
    parameterListHeading = "%nDirectories:%n",
    optionListHeading = "%nOptions:%n",
    commandListHeading = "%nCommands:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The replicas agree; warnings may have been given.",
      "1:At least one finding of severity error.",
      "2:Something that was asked for could not be done.",
      "3:No error was found, but a verdict is undetermined."
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  logdiff /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0",
      "",
      "Nothing is ever written to the directories. JVM options go into LOGDIFF_OPTS."
    })
final class CompareCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = {
        "The log dir of a broker, several log dirs of one broker joined by a comma, or"
            + " one partition directory. At least two."
      })
  private List<String> directories = new ArrayList<>();

  @Option(
      names = {"-p", "--partition"},
      paramLabel = "T-P",
      description =
          "Compare only this partition, as in foo-0. May be repeated. Without this and --topic:"
              + " all that at least two brokers share.")
  private List<String> partitions = new ArrayList<>();

  @Option(
      names = {"-t", "--topic"},
      paramLabel = "GLOB",
      description = "Compare only topics of such names; * and ? are wild. May be repeated.")
  private List<String> topicGlobs = new ArrayList<>();

  @Option(
      names = "--ignore-ids",
      description =
          "Compare partitions of one name although the ids of their clusters or topics differ, as"
              + " after an upgrade or a restore that gave new ones.")
  private boolean ignoresIds;

  @Option(names = "--all", description = "Tell every finding in full, and list healthy partitions.")
  private boolean showsAll;

  @Option(
      names = "--max-keys",
      paramLabel = "N",
      description = "How many suspicious keys of a partition to work out at most. Default: 50000.")
  private int maxKeys = ComparisonRequest.DEFAULT_LISTED_FINDINGS;

  @Mixin private ConfigOption config;

  @Mixin private OutputOptions output;

  @Mixin private PageOptions pages;

  @Mixin private EvidenceOptions evidence;

  @Mixin private ReadingOptions reading;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "How many threads work. Default: one for each processor.")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      defaultValue = MemoryBudget.AUTO,
      converter = MemoryBudget.class,
      description =
          "How much memory tables outside the heap may take, as in 512m. Default: a quarter of what"
              + " is free.")
  private long memoryBytes;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  private boolean version;

  @Spec private CommandSpec spec;

  private final Console console;
  private final BiFunction<ComparisonRequest, Progress, ComparisonReport> comparison;

  CompareCommand(
      Console console, BiFunction<ComparisonRequest, Progress, ComparisonReport> comparison) {
    this.console = console;
    this.comparison = comparison;
  }

  @Override
  public Integer call() {
    ComparisonRequest request = request();
    String objection = output.objection(request.directories());
    if (objection == null) {
      objection = pages.objection(request.directories(), output.json());
    }
    if (objection != null) {
      console.complain(objection);
      return ExitStatus.NOT_DONE.code();
    }
    EvidenceOptions.Settings settings;
    try {
      settings = evidence.settings(output.showsKeys(), console::complain);
    } catch (IOException e) {
      console.complain(e.getMessage());
      return ExitStatus.NOT_DONE.code();
    }
    Instant start = Instant.now();
    ComparisonReport report;
    try (ProgressLine progress = console.progress()) {
      report = comparison.apply(request, progress);
    }
    report.failures().forEach(console::complain);
    ComparisonReport unknown = settings.unknownOf(report);
    settings.unrevealed(unknown).ifPresent(console::complain);
    return ExitStatus.of(unknown)
        .and(write(settings.redaction(request), unknown, settings.keys(), start))
        .code();
  }

  private ExitStatus write(
      Redaction redaction, ComparisonReport report, KeyDisclosure keys, Instant start) {
    ComparisonReport shown = redaction.of(report);
    ToolJson tool = Build.current().tool(redaction.ofArguments(arguments()));
    RunJson run = redaction.of(RunJson.since(start, console.hostName()));
    boolean written =
        output.write(
            console,
            json -> new JsonRenderer(tool, run, keys).render(shown, json),
            text ->
                new TextRenderer(output.paint(console), console.printable(), keys, showsAll)
                    .render(shown, text));
    boolean allWritten =
        pages.write(
                console,
                page -> new HtmlReport(tool, run, keys).render(shown, page),
                script -> new RemedyScript(tool, run).render(shown, script))
            && written;
    return pages.export(console, shown, ExitStatus.of(report).code()) && allWritten
        ? ExitStatus.CLEAN
        : ExitStatus.NOT_DONE;
  }

  private List<String> arguments() {
    return spec.commandLine().getParseResult().originalArgs();
  }

  private ComparisonRequest request() {
    if (!directories.isEmpty()) {
      refuseUnknownCommand(directories.get(0));
    }
    if (directories.isEmpty()) {
      throw problem("no directories given: name at least two brokers' log dirs");
    }
    if (maxKeys < 1) {
      throw problem("--max-keys: " + maxKeys + " is not at least 1");
    }
    if (threads < 1) {
      throw problem("--threads: " + threads + " is not at least 1");
    }
    String contradiction = evidence.contradiction(output.showsKeys());
    if (contradiction == null) {
      contradiction = pages.contradiction(evidence.redacts());
    }
    if (contradiction != null) {
      throw problem(contradiction);
    }
    partitions.forEach(
        name -> {
          if (!PartitionName.isOne(name)) {
            throw problem(PartitionName.complaint(name));
          }
        });
    return new ComparisonRequest(
        directories.stream().map(this::paths).toList(),
        partitions,
        topicGlobs,
        threads,
        memoryBytes,
        maxKeys,
        evidence.showsValues(),
        evidence.wantsManifest(),
        pages.wantsReport(),
        evidence.redacts(),
        config.given(spec.commandLine()),
        ignoresIds);
  }

  private List<Path> paths(String directory) {
    try {
      return BrokerArgument.paths(directory);
    } catch (TypeConversionException e) {
      throw problem(e.getMessage());
    }
  }

  /** A mistyped command would else be reported as a missing directory. */
  private void refuseUnknownCommand(String word) {
    if (word.matches("[a-z]+(-[a-z]+)*") && !Files.exists(Path.of(word))) {
      throw problem(
          "'%s' is neither a directory here nor a command; commands: %s"
              .formatted(word, String.join(", ", CommandTree.names())));
    }
  }

  private ParameterException problem(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
