package org.logdiff.cli.check;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.command.examination.CheckedTruncations;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.KnownInReport;
import org.logdiff.cli.option.KnownOption;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.option.RedactedResult;
import org.logdiff.cli.option.ThreadsOption;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.redact.Redaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks replicas by themselves. */
@Command(
    name = "check",
    sortOptions = false,
    description = {
      "Verifies one broker's files.",
      "Checks checksums, offset order and leader epochs, and compares indexes, producer"
          + " snapshots and checkpoints with the log."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff check PATH... [OPTION...]",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:No error was found; there may be warnings.",
      "1:At least one finding of severity error.",
      "2:Something that was asked for could not be done.",
      "3:No error was found, but something could not be examined."
    })
public final class CheckCommand extends ConsoleCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      description =
          "A broker's log dir, several of one broker joined by commas, a partition directory,"
              + " or a file in either.")
  private List<String> paths = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Option(
      names = "--quick",
      description = "Read only batch headers and the small files; do not verify batch checksums.")
  private boolean quick;

  @Option(names = "--deep", description = "Also decode the records of internal topics.")
  private boolean deep;

  @Mixin private ConfigOption config;

  @Mixin private BrokersWereOption brokersWere;

  @Mixin private DetailOptions details;

  @Mixin private FormOptions form;

  @Mixin private MonitoringOptions monitoring;

  @Mixin private KnownOption known;

  @Mixin private RedactOptions redact;

  @Mixin private ReadingOptions reading;

  @Mixin private ThreadsOption capacity;

  public CheckCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    TextLength detail = details.given(spec.commandLine(), console);
    CheckRequest request = request();
    String objection = form.objection(examined(request));
    if (objection != null) {
      return refuse(objection);
    }
    RedactOptions.Privacy privacy = redact.given(spec.commandLine(), console, request.paths());
    Set<String> fingerprints = known.given(spec.commandLine(), console::complain);
    Result<CheckReport> found;
    try (ProgressLine progress = console.progress()) {
      found =
          new CheckedTruncations(console.view(), request, console.brokerNames())
              .addedTo(
                  Checkup.result(console.view(), request, console.brokerNames(), progress),
                  progress);
    }
    form.reportFailures(
        console,
        found.report().failures(),
        found.report().logDirs().isEmpty()
            && found.report().partitions().isEmpty()
            && found.report().notExamined().isEmpty());
    Redaction redaction = privacy.redaction();
    Result<CheckReport> unknown =
        new GivenCluster(
                console.view(),
                request.paths(),
                request.config(),
                request.namesNodes(),
                console.brokerNames(),
                System.currentTimeMillis())
            .complete(
                Results.revised(
                    found,
                    new KnownInReport(fingerprints).without(found.report()),
                    report -> Checkup.resultOf(console.view(), report)),
                fingerprints,
                Progress.NONE);
    // A redacted report has fingerprints of its own.
    KnownInReport inRedacted = new KnownInReport(fingerprints);
    Function<CheckReport, Result<CheckReport>> resultOf =
        each -> Checkup.resultOf(console.view(), each);
    Result<CheckReport> redacted =
        RedactedResult.of(redaction, unknown, CheckReport.class, resultOf);
    CheckReport report = inRedacted.without(redacted.report());
    Result<CheckReport> shown =
        Results.revised(redacted, report, inRedacted.without(redacted.ofStarts()), resultOf);
    boolean written =
        form.write(
            console,
            json ->
                JsonDocument.write(
                    CheckJson.of(shown, tool(redaction), console.printable().inputs()),
                    console.brokerNames(),
                    json),
            FormOptions.endingWithVerdict(
                console,
                text ->
                    new CheckRenderer(form.paint(console), console.printable(), detail)
                        .render(shown, text)));
    written &= monitoring.write(console, () -> RunSummary.of(report), ExitStatus.of(report).code());
    return ExitStatus.of(report).and(written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }

  private CheckRequest request() {
    if (quick && deep) {
      throw problem("--quick cannot be combined with --deep");
    }
    int threads = capacity.threads(spec.commandLine());
    PartitionSelection selection = partitions.given(spec.commandLine());
    return new CheckRequest(
        brokers(paths),
        selection.partitions(),
        selection.topicGlobs(),
        quick ? CheckLevel.QUICK : deep ? CheckLevel.DEEP : CheckLevel.NORMAL,
        config.given(spec.commandLine(), console.view(), brokers(paths)),
        threads,
        redact.redacts());
  }

  /** Nothing may be written beside a file that is examined either. */
  private static List<List<Path>> examined(CheckRequest request) {
    return request.paths().stream()
        .map(argument ->
            argument.stream()
                .map(Path::toAbsolutePath)
                .map(path -> Files.isRegularFile(path) ? path.getParent() : path)
                .toList())
        .toList();
  }
}
