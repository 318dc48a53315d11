package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.select.PartitionSelection;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.html.HtmlReport;
import org.logdiff.cli.json.JsonRenderer;
import org.logdiff.cli.json.RunJson;
import org.logdiff.cli.json.ToolJson;
import org.logdiff.cli.key.KeyDisclosure;
import org.logdiff.cli.option.CapacityOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.EvidenceOptions;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PageOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.StatementOptions;
import org.logdiff.cli.redact.Redaction;
import org.logdiff.cli.remedy.RemedyScript;
import org.logdiff.cli.text.TextRenderer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
      "               [--no-unclean-election] [--away BROKER]...",
      "               [--metrics FILE] [--markdown FILE] [--junit FILE]",
      "               [--json FILE] [--report FILE] [--color WHEN] [--show-keys]",
      "               [--show-values] [--manifest] [--known FILE] [--reveal HASH]",
      "               [--remedy-script FILE] [--redact FILE [--redact-topics]]",
      "               [--require-all-replicas] [--run-name NAME]",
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
final class CompareCommand extends ConsoleCommand {

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = {
        "The log dir of a broker, several log dirs of one broker joined by a comma, or"
            + " one partition directory. At least two."
      })
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Option(
      names = "--ignore-ids",
      description =
          "Compare partitions of one name although the ids of their clusters or topics differ, as"
              + " after an upgrade or a restore that gave new ones.")
  private boolean ignoresIds;

  @Option(
      names = "--require-all-replicas",
      description = "End with status 3 unless every replica is known to have been compared.")
  private boolean requiresAllReplicas;

  @Option(names = "--all", description = "Tell every finding in full, and list healthy partitions.")
  private boolean showsAll;

  @Option(
      names = "--max-keys",
      paramLabel = "N",
      description = "How many suspicious keys of a partition to work out at most. Default: 50000.")
  private int maxKeys = ComparisonRequest.DEFAULT_LISTED_FINDINGS;

  @Mixin private ConfigOption config;

  @Mixin private StatementOptions statement;

  @Mixin private DetailOptions details;

  @Mixin private OutputOptions output;

  @Mixin private PageOptions pages;

  @Mixin private EvidenceOptions evidence;

  @Mixin private ReadingOptions reading;

  @Mixin private CapacityOptions capacity;

  @Option(
      names = {"-V", "--version"},
      order = 2,
      versionHelp = true,
      description = "Show the version.")
  private boolean version;

  private final BiFunction<ComparisonRequest, Progress, ComparisonReport> comparison;

  CompareCommand(
      Console console, BiFunction<ComparisonRequest, Progress, ComparisonReport> comparison) {
    super(console);
    this.comparison = comparison;
  }

  @Override
  public Integer call() {
    details.given(spec.commandLine(), console);
    ComparisonRequest request = request();
    String objection = output.objection(request.directories());
    if (objection == null) {
      objection = pages.objection(request.directories(), output.json());
    }
    if (objection != null) {
      return refuse(objection);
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
    ComparisonReport unknown =
        settings.unknownOf(requiresAllReplicas ? report.requiringAllReplicas() : report);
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
    int threads = capacity.threads(spec.commandLine());
    String contradiction = evidence.contradiction(output.showsKeys());
    if (contradiction == null) {
      contradiction = pages.contradiction(evidence.redacts());
    }
    if (contradiction != null) {
      throw problem(contradiction);
    }
    PartitionSelection selection = partitions.given(spec.commandLine());
    return new ComparisonRequest(
        brokers(directories),
        selection.partitions(),
        selection.topicGlobs(),
        threads,
        capacity.memoryBytes(),
        maxKeys,
        evidence.showsValues(),
        evidence.wantsManifest(),
        pages.wantsReport(),
        evidence.redacts(),
        config.given(spec.commandLine()),
        ignoresIds,
        statement.given(spec.commandLine()));
  }

  /** A mistyped command would else be reported as a missing directory. */
  private void refuseUnknownCommand(String word) {
    if (word.matches("[a-z]+(-[a-z]+)*") && !Files.exists(Path.of(word))) {
      throw problem(
          "'%s' is neither a directory here nor a command; commands: %s"
              .formatted(word, String.join(", ", CommandTree.names())));
    }
  }
}
