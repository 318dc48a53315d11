package org.logdiff.cli.risk;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.RiskAssessment;
import org.logdiff.analysis.RiskRequest;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.option.BrokerLogsOption;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.CapacityOptions;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.KnownOption;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.option.RedactedResult;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.option.StateOption;
import org.logdiff.cli.option.StatementOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.cli.output.text.Page;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.OnDemand;
import org.logdiff.live.Scope;
import org.logdiff.live.state.ForecastResults;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateObserver;
import org.logdiff.live.state.StateSchedule;
import org.logdiff.live.state.StateSummary;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is about to be lost. */
@Command(
    name = "risk",
    sortOptions = false,
    description = {
      "Shows what compaction is about to remove too early, and the time left.",
      "These are tombstones and transaction markers that one replica still has and another"
          + " one needs."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff risk DIR DIR... [OPTION...]",
    parameterListHeading = "%nDirectories:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:Nothing is at risk.",
      "1:Something is at risk, or the comparison finds an error.",
      "2:Something that was asked for could not be done.",
      "3:Nothing was found at risk, but not everything could be examined."
    })
public final class RiskCommand extends ConsoleCommand {
  /** Of one partition: more than anyone reads. */
  private static final int LISTED = 100;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = {
        "A broker's log dir, several of one broker joined by commas, or a partition"
            + " directory. Give all replicas, or the answer is undetermined."
      })
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Mixin private ClusterOptions cluster;

  @Option(
      names = "--metadata-only",
      description =
          "Read no records: warn of replicas that stay out of the ISR, and of stuck transactions. Meant to run every minute, with --state.")
  private boolean isMetadataOnly;

  @Mixin private StateOption state;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description =
          "Assess the risk at this time, such as 2026-11-30T21:47:00Z or epoch milliseconds."
              + " Default: now.")
  private Instant at;

  @Option(
      names = "--ignore-ids",
      description =
          "Compare partitions of the same name even if their cluster ids or topic ids differ.")
  private boolean ignoresIds;

  @Mixin private ConfigOption config;

  @Mixin private BrokerLogsOption brokerLogs;
  @Mixin private StatementOptions statement;

  @Mixin private BrokersWereOption brokersWere;

  @Mixin private DetailOptions details;

  @Mixin private OutputOptions output;

  @Mixin private SchemaOptions schemas;

  private RecordDecoder decoder = RecordDecoder.NONE;

  @Mixin private MonitoringOptions monitoring;

  @Mixin private KnownOption known;

  @Mixin private RedactOptions redact;

  @Mixin private ReadingOptions reading;

  @Mixin private CapacityOptions capacity;

  private final BiFunction<RiskRequest, Progress, Result<RiskReport>> assessment;

  public RiskCommand(Console console) {
    this(console, (request, progress) -> RiskAssessment.result(console.view(), request, progress));
  }

  RiskCommand(Console console, BiFunction<RiskRequest, Progress, Result<RiskReport>> assessment) {
    super(console);
    this.assessment = assessment;
  }

  @Override
  public Integer call() {
    TextLength detail = details.given(spec.commandLine(), console);
    if (isMetadataOnly) {
      return forecast(detail);
    }
    RiskRequest request = request();
    String objection = output.objection(request.comparison().directories());
    if (objection != null) {
      return refuse(objection);
    }
    RedactOptions.Privacy privacy =
        redact.given(spec.commandLine(), console, request.comparison().directories());
    request =
        new RiskRequest(
            privacy.settingApart(
                request.known(),
                request.comparison().withLosses(ScratchFile.forLosses(output.wantsJson()))),
            request.atMs(),
            request.config(),
            request.known());
    Optional<StateFile> stateFile =
        state.given(spec.commandLine(), cluster, request.comparison().directories());
    decoder = schemas.decoder(console, request.comparison().directories());
    if (!cluster.isGiven(spec.commandLine())) {
      return assess(request, privacy, detail);
    }
    ComparisonRequest given = request.comparison();
    Scope scope = new Scope(partitions.given(spec.commandLine()), state.excludedGlobs());
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.plan(console.view(), cluster, scope, given.directories()))) {
      if (cluster.wantsEstimate()) {
        return fetched.print(
            fetched.stream(FetchSchedule.ALL, given, OnDemand.TRANSACTION_STATE).estimate());
      }
      Result<RiskReport> result =
          stateFile.isEmpty()
              ? assess(fetched, FetchSchedule.ALL, request)
              : assess(fetched, stateFile.get(), scope, request);
      return tell(
          new RiskRequest(
              fetched.fetch().addedTo(given),
              result.report().atMs(),
              request.config(),
              request.known()),
          result,
          privacy,
          detail);
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private Result<RiskReport> assess(
      FetchedEvidence fetched, FetchSchedule schedule, RiskRequest request) throws IOException {
    return fetched.assess(
        fetched.stream(schedule, request.comparison(), OnDemand.TRANSACTION_STATE),
        request,
        at == null ? System::currentTimeMillis : request::atMs);
  }

  /** The state file gets an observation and the errors, and its observations are evidence. */
  private Result<RiskReport> assess(
      FetchedEvidence fetched, StateFile file, Scope scope, RiskRequest request)
      throws IOException {
    StateObserver.Observed now =
        new StateObserver(cluster.brokers(spec.commandLine()), scope, request.config()).addTo(file);
    GivenConfig observed = request.config().with(now.shared());
    Result<RiskReport> result =
        assess(
            fetched,
            StateSchedule.storingErrors(
                console.view(), now.shared(), now.observation(), request.known()),
            new RiskRequest(
                request.comparison().with(observed, ignoresIds),
                request.atMs(),
                observed,
                request.known()));
    return Results.revised(
        result,
        StateSummary.appliedTo(result.report(), now.shared(), scope, request.known()),
        result.ofStarts(),
        report -> RiskAssessment.resultOf(console.view(), report));
  }

  private int forecast(TextLength detail) {
    CommandLine command = spec.commandLine();
    MetadataRisk.requireFittingOptions(command, cluster.isGiven(command), !directories.isEmpty());
    String objection = output.objection(List.of());
    if (objection != null) {
      return refuse(objection);
    }
    Scope scope = new Scope(partitions.given(command), state.excludedGlobs());
    Set<String> fingerprints = known.given(command, console::complain);
    StateObserver.Watched watched;
    try {
      watched =
          new StateObserver(cluster.brokers(command), scope, config.given(command))
              .watch(state.given(command, cluster, List.of()));
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
    OutageForecast forecast = OutageForecast.of(watched, scope, fingerprints);
    OutageForecast whole =
        scope.equals(Scope.ALL)
            ? forecast
            : OutageForecast.ofWholeState(watched, scope, fingerprints);
    Result<OutageForecast> result = ForecastResults.of(forecast);
    console.log().answered(new ForecastAnswer(whole, result.plan()));
    ExitStatus status = ExitStatus.of(forecast.answer());
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(ForecastJson.of(result, tool()), console.brokerNames(), json),
            FormOptions.endingWithVerdict(
                console,
                text ->
                    new ForecastRenderer(
                            new Page(text, output.paint(console), console.printable()),
                            detail,
                            MetadataRisk.repeated(command))
                        .render(result)));
    written &=
        monitoring.write(
            console,
            () -> ForecastMonitoring.summary(forecast),
            status.code(),
            () -> ForecastMonitoring.measured(whole));
    return status.and(written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }

  private int assess(RiskRequest request, RedactOptions.Privacy privacy, TextLength detail) {
    Result<RiskReport> result;
    try (ProgressLine progress = console.progress()) {
      result = assessment.apply(request, progress);
    }
    return tell(request, result, privacy, detail);
  }

  private int tell(
      RiskRequest request,
      Result<RiskReport> assessed,
      RedactOptions.Privacy privacy,
      TextLength detail) {
    RiskReport report = assessed.report();
    output.reportFailures(
        console,
        report.failures(),
        report.partitions().isEmpty()
            && report.notExamined().isEmpty()
            && !cluster.isGiven(spec.commandLine()));
    ComparisonRequest given = request.comparison();
    Result<RiskReport> result =
        new GivenCluster(
                console.view(),
                given.directories(),
                request.config(),
                given.namesNodes(),
                console.brokerNames(),
                System.currentTimeMillis())
            .complete(assessed, request.known(), Progress.NONE);
    Redaction redaction = privacy.redaction().numbering(console.view(), given.directories());
    KeyDisclosure keys =
        new KeyDisclosure(output.showsKeys(), Optional.empty(), privacy.salt()).decodedBy(decoder);
    Result<RiskReport> shown =
        RedactedResult.of(
            redaction,
            result,
            RiskReport.class,
            each -> RiskAssessment.resultOf(console.view(), each));
    return ExitStatus.of(report).and(write(shown, keys, tool(redaction), detail)).code();
  }

  private ExitStatus write(
      Result<RiskReport> result, KeyDisclosure keys, ToolJson tool, TextLength detail) {
    RiskReport report = result.report();
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(
                    RiskJson.of(result, tool, keys, console.printable().inputs()),
                    console.brokerNames(),
                    json),
            FormOptions.endingWithVerdict(
                console,
                text ->
                    new RiskRenderer(output.paint(console), console.printable(), keys, detail)
                        .render(result, text)));
    written &= monitoring.write(console, () -> RunSummary.of(report), ExitStatus.of(report).code());
    return written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  private RiskRequest request() {
    if (directories.isEmpty() && !cluster.isGiven(spec.commandLine())) {
      throw problem(
          "name at least two brokers' log dirs, one for each broker, or --bootstrap-server HOST:PORT");
    }
    int threads = capacity.threads(spec.commandLine());
    PartitionSelection selection = partitions.given(spec.commandLine());
    GivenConfig given =
        brokerLogs.addedTo(
            config.given(spec.commandLine(), console.view(), brokers(directories)),
            spec.commandLine(),
            redact.redacts(),
            console::complain);
    ComparisonRequest comparison =
        ComparisonRequest.builder()
            .brokers(brokers(directories))
            .partitions(selection.partitions())
            .topics(selection.topicGlobs())
            .threads(threads)
            .memoryBytes(capacity.memoryBytes())
            .listedFindings(LISTED)
            .namesNodes(redact.redacts())
            .config(given)
            .ignoresIds(ignoresIds)
            .build()
            .withBrokerNames(console.brokerNames())
            .withExcludedTopics(state.excludedGlobs());
    long atMs = at == null ? System.currentTimeMillis() : at.toEpochMilli();
    return new RiskRequest(
        comparison.withStatement(statement.given(spec.commandLine())),
        atMs,
        given,
        known.given(spec.commandLine(), console::complain));
  }
}
