package org.logdiff.cli.start;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.EarlyNotices;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.option.BrokerLogsOption;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.KnownInReport;
import org.logdiff.cli.option.KnownOption;
import org.logdiff.cli.option.MemoryBudget;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.option.RedactedResult;
import org.logdiff.cli.option.StatementOptions;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.FetchSchedule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays a broker's start. */
@Command(
    name = "start",
    sortOptions = false,
    description = {
      "Shows what a broker would do with its log dirs if it were started.",
      "Whether it starts, what it truncates, deletes or renames, and whether it can serve every record. Nothing is started or written."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff start DIR... [--beside DIR...] [OPTION...]",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:No fault was found: every record is served, or drops out as intended.",
      "1:Records or metadata would be lost, the broker or a log dir would fail, or a replica is damaged.",
      "2:Something that was asked for could not be done.",
      "3:No error was found, but records are not accounted for, or part of the startup could not be simulated."
    })
public final class StartCommand extends ConsoleCommand {
  private static final int LISTED_FINDINGS = 100;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "A broker's log dir, or all of its log dirs joined by commas.")
  private List<String> directories = new ArrayList<>();

  @Option(
      names = "--beside",
      arity = "1..*",
      paramLabel = "DIR",
      description =
          "The log dirs of the other brokers and the controllers. With them, logdiff also"
              + " checks what the broker would lose as a follower or as the leader.")
  private List<String> beside = new ArrayList<>();

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description = "The time of the start, which matters for retention. Default: now.")
  private Instant at = Instant.now();

  @Option(
      names = "--release",
      paramLabel = "VERSION",
      description =
          "The Kafka version to be started, 3.9 to 4.4, to check that it supports the"
              + " cluster's metadata.version.")
  private String release;

  @Option(
      names = "--quick",
      description =
          "Only simulate how the broker loads its logs. Records and indexes are not read, and replicas are not compared.")
  private boolean isQuick;

  @Mixin private ClusterOptions cluster;

  @Mixin private ConfigOption config;
  @Mixin private BrokerLogsOption brokerLogs;
  @Mixin private StatementOptions statement;

  @Mixin private BrokersWereOption brokersWere;
  @Mixin private DetailOptions details;

  @Mixin private FormOptions form;
  @Mixin private MonitoringOptions monitoring;

  @Mixin private KnownOption known;

  @Mixin private RedactOptions redact;

  @Mixin private ReadingOptions reading;

  /** Of {@code --known}. */
  private Set<String> fingerprints;

  public StartCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    TextLength detail = details.given(spec.commandLine(), console);
    Optional<MetadataVersions> readable =
        release == null ? Optional.of(MetadataVersions.any()) : MetadataVersions.of(release);
    if (readable.isEmpty()) {
      return refuse(
          "--release: '" + release + "' is not a version from 3.9 to 4.4, such as 4.2 or 4.2.1");
    }
    StartRequest request =
        new StartRequest(
            brokers(directories),
            brokers(beside),
            brokerLogs.addedTo(
                config.given(
                    spec.commandLine(),
                    console.view(),
                    Stream.concat(brokers(directories).stream(), brokers(beside).stream())
                        .toList()),
                spec.commandLine(),
                redact.redacts(),
                console::complain),
            at.toEpochMilli(),
            readable.get(),
            redact.redacts(),
            console.brokerNames());
    List<List<Path>> all =
        Stream.concat(request.brokers().stream(), request.beside().stream()).toList();
    String objection = form.objection(all);
    if (objection != null) {
      return refuse(objection);
    }
    RedactOptions.Privacy privacy = redact.given(spec.commandLine(), console, all);
    fingerprints = known.given(spec.commandLine(), console::complain);
    if (!cluster.isGiven(spec.commandLine())) {
      ComparisonRequest given = comparison(all, request.config(), privacy);
      return replay(request, given, Optional.empty(), privacy, detail);
    }
    if (isQuick) {
      return refuse(
          "--quick reads no records, and --bootstrap-server fetches them; give only one of them");
    }
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.planBeside(console.view(), cluster, all))) {
      ComparisonRequest given = comparison(all, request.config(), privacy);
      Map<TopicPartition, DescribedPartition> roles = fetched.fetch().roles();
      GivenConfig described = request.config().withRoles(roles);
      if (!roles.isEmpty()
          && !fetched.fetch().wantsAnyOf(roles.keySet())
          && !cluster.wantsEstimate()) {
        // An empty disk has nothing to compare, but its broker may still be elected.
        return replay(request.with(described), given, Optional.empty(), privacy, detail);
      }
      ClusterStream stream = fetched.stream(FetchSchedule.ALL);
      if (cluster.wantsEstimate()) {
        return fetched.print(stream.estimate());
      }
      ComparisonReport compared =
          fetched
              .compare(stream, given.withItemized(false), partition -> false, EarlyNotices.none())
              .report();
      stream.restoreLogEnds();
      ComparisonRequest whole = fetched.fetch().addedTo(given);
      return replay(
          new StartRequest(
              request.brokers(),
              whole.directories().subList(request.brokers().size(), whole.directories().size()),
              described,
              request.atMs(),
              readable.get(),
              false,
              console.brokerNames()),
          whole,
          Optional.of(compared),
          privacy,
          detail);
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private int replay(
      StartRequest request,
      ComparisonRequest comparison,
      Optional<ComparisonReport> streamed,
      RedactOptions.Privacy privacy,
      TextLength detail) {

    Result<StartReport> result =
        new Starts(console.view(), request)
            .result(
                isQuick
                    ? Optional.empty()
                    : Optional.of(
                        new Starts.Reading(
                            new ReplicaExamination(console.view(), comparison, streamed),
                            new StartProgress(console, fingerprints, redact.redacts()))));
    StartReport found = result.report();
    form.reportFailures(
        console, found.failures(), found.brokers().isEmpty() && found.notExamined().isEmpty());
    Redaction redaction = privacy.redaction().numbering(console.view(), comparison.directories());
    GivenCluster given =
        new GivenCluster(
            console.view(),
            comparison.directories(),
            request.config(),
            request.namesNodes(),
            console.brokerNames(),
            request.atMs());
    Result<StartReport> unknown =
        Results.revised(
            given.complete(result, fingerprints, Progress.NONE),
            new KnownInReport(fingerprints).without(found),
            Starts::resultOf);
    Result<StartReport> redacted =
        RedactedResult.of(redaction, unknown, StartReport.class, Starts::resultOf);
    // A redacted report has fingerprints of its own.
    StartReport report = new KnownInReport(fingerprints).without(redacted.report());
    Result<StartReport> shown = Results.revised(redacted, report, Starts::resultOf);
    ToolJson tool = tool(redaction);
    boolean isWritten =
        form.write(
            console,
            json ->
                JsonDocument.write(
                    StartJson.of(shown, tool, console.printable().inputs()),
                    console.brokerNames(),
                    json),
            FormOptions.endingWithVerdict(
                console,
                text ->
                    new StartRenderer(form.paint(console), console.printable(), detail)
                        .render(shown, text)));
    isWritten &=
        monitoring.write(console, () -> RunSummary.of(report), ExitStatus.of(report).code());
    return ExitStatus.of(report).and(isWritten ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }

  private ComparisonRequest comparison(
      List<List<Path>> brokers, GivenConfig given, RedactOptions.Privacy privacy) {
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(brokers)
            .memoryBytes(new MemoryBudget().convert(MemoryBudget.AUTO))
            .listedFindings(LISTED_FINDINGS)
            .namesNodes(redact.redacts())
            .config(given)
            .build()
            .withBrokerNames(console.brokerNames())
            .withStatement(statement.given(spec.commandLine()));
    return privacy.settingApart(
        fingerprints, request.withLosses(ScratchFile.forLosses(form.wantsJson())));
  }
}
