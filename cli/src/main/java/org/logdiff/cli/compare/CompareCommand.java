package org.logdiff.cli.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.command.compare.StagedComparison;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.command.VersionText;
import org.logdiff.cli.compare.html.HtmlReport;
import org.logdiff.cli.compare.json.JsonRenderer;
import org.logdiff.cli.compare.json.JsonSize;
import org.logdiff.cli.compare.script.PlanScript;
import org.logdiff.cli.compare.script.RemedyScript;
import org.logdiff.cli.compare.script.ScriptOrigin;
import org.logdiff.cli.compare.text.TextRenderer;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.EarlyNotices;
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
import org.logdiff.cli.option.EvidenceOptions;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.KnownOption;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.option.NearMiss;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.option.StateOption;
import org.logdiff.cli.option.StatementOptions;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.monitoring.ComparisonOutcome;
import org.logdiff.cli.output.monitoring.MarkdownSummary;
import org.logdiff.cli.output.monitoring.ShownState;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.OnDemand;
import org.logdiff.live.Scope;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateSchedule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The main job: compares the replicas that several brokers hold. */
@Command(
    name = "logdiff",
    sortOptions = false,
    versionProvider = VersionText.class,
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff [compare] DIR DIR... [OPTION...]",
    description = {
      "Compares the replicas of Kafka partitions.",
      "Reports which tombstone or transaction marker is missing on which broker, why, what consumers see, and what to do."
    },
    parameterListHeading = "%nDirectories:%n",
    optionListHeading = "%nOptions:%n",
    commandListHeading = "%nCommands:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The replicas agree; there may be warnings.",
      "1:At least one finding of severity error.",
      "2:Something that was asked for could not be done.",
      "3:No error was found, but a verdict is undetermined."
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  logdiff /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0",
      "",
      "logdiff never writes to a log dir. Put JVM options in LOGDIFF_OPTS."
    })
public final class CompareCommand extends ConsoleCommand {

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description = {
        "A broker's log dir, several of one broker joined by commas, a partition directory,"
            + " or a folder or archive that contains them. At least two brokers."
      })
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Mixin private ClusterOptions cluster;

  @Mixin private StateOption state;

  @Mixin private ScheduleOptions schedule;

  @Option(
      names = ComparisonOutcome.OPTION,
      hidden = true,
      description = "Write the counts that watch exports to this file.")
  private String outcomeFile;

  @Option(
      names = "--ignore-ids",
      description =
          "Compare partitions of the same name even if their cluster ids or topic ids differ,"
              + " as after an upgrade or a restore.")
  private boolean ignoresIds;

  @Option(
      names = "--require-all-replicas",
      description = "Exit with status 3 unless every replica is known to have been compared.")
  private boolean requiresAllReplicas;

  @Option(names = "--all", description = "Do not group findings, and list healthy partitions too.")
  private boolean showsAll;

  @Option(
      names = "--max-keys",
      paramLabel = "N",
      description =
          "With --json or --all, list the findings of at most N keys per partition. Every key is judged and counted. Default: 50000.")
  private int maxKeys = ComparisonRequest.DEFAULT_LISTED_FINDINGS;

  @Option(
      names = "--finding",
      paramLabel = "WHICH",
      split = ",",
      description =
          "Write only these findings to the files of --json, --incident and --report: a fingerprint, or an id"
              + " such as lost-abort-marker. May be repeated.")
  private List<String> chosenFindings = new ArrayList<>();

  @Mixin private ConfigOption config;

  @Mixin private BrokerLogsOption brokerLogs;
  @Mixin private StatementOptions statement;

  @Mixin private BrokersWereOption brokersWere;

  @Mixin private DetailOptions details;

  @Option(
      names = "--by-partition",
      description = "Show only the verdict, and one line for each broken partition.")
  private boolean isByPartition;

  @Mixin private OutputOptions output;

  @Option(
      names = "--incident",
      paramLabel = "FILE",
      description =
          "Write a short incident report as JSON. It has one entry for each loss; - is standard output.")
  private String incident;

  @Mixin private SchemaOptions schemas;

  @Mixin private PageOptions pages;

  @Mixin private MonitoringOptions monitoring;

  @Mixin private KnownOption known;

  @Mixin private RedactOptions redact;

  @Mixin private EvidenceOptions evidence;

  @Mixin private ReadingOptions reading;

  @Mixin private CapacityOptions capacity;

  @Option(
      names = {"-V", "--version"},
      order = 2,
      versionHelp = true,
      description = "Show the version.")
  private boolean version;

  private final BiFunction<ComparisonRequest, Progress, Result<ComparisonReport>> comparison;

  private boolean isStaged;

  /** The question that each command of the program answers, by the command's name. */
  private final Map<String, String> questions;

  private BiConsumer<ReportRecipe, Result<ComparisonReport>> keeper = (recipe, result) -> {};

  public CompareCommand(
      Console console,
      BiFunction<ComparisonRequest, Progress, Result<ComparisonReport>> comparison,
      Map<String, String> questions) {
    super(console);
    this.comparison = comparison;
    this.questions = questions;
  }

  /** Does only the work that the outputs show, and that for the JSON last. The shell needs all. */
  public CompareCommand inStages() {
    isStaged = true;
    return this;
  }

  /** Hands the result to the shell too, unless the result is redacted. */
  public CompareCommand keptBy(BiConsumer<ReportRecipe, Result<ComparisonReport>> shell) {
    keeper = shell;
    return this;
  }

  @Override
  public Integer call() {
    TextLength detail = details.given(spec.commandLine(), console);
    for (String other : List.of("--plan", "--verbose", "--quiet", "--all")) {
      if (isByPartition && spec.commandLine().getParseResult().hasMatchedOption(other)) {
        throw problem("--by-partition cannot be combined with " + other);
      }
    }
    ComparisonRequest request = request();
    String objection = output.objection(request.directories());
    if (objection != null) {
      return refuse(objection);
    }
    RedactOptions.Privacy privacy =
        redact.given(spec.commandLine(), console, request.directories());
    KeyDisclosure keys =
        evidence
            .keys(output.showsKeys(), privacy.salt())
            .decodedBy(schemas.decoder(console, request.directories()));
    Set<String> fingerprints = known.given(spec.commandLine(), console::complain);
    request = privacy.settingApart(chosenFindings, privacy.settingApart(fingerprints, request));
    if (isStaged && !showsAlternatives(detail)) {
      request = request.withLosses(request.losses().postponing(LossOptions.Work.ANSWERS));
    }
    if (isStaged && incident == null) {
      request = request.withLosses(request.losses().postponing(LossOptions.Work.KEY_DIGESTS));
    }
    Optional<StateFile> stateFile = state.given(spec.commandLine(), cluster, request.directories());
    StateSchedule.Limits limits = schedule.given(spec.commandLine(), stateFile.isPresent());
    Instant start = Instant.now();
    EarlyNotices notices = notices(detail, fingerprints);
    if (!cluster.isGiven(spec.commandLine())) {
      return tell(
          request,
          compare(request, notices),
          Optional.empty(),
          fingerprints,
          privacy,
          keys,
          start,
          detail);
    }
    Scope scope = new Scope(partitions.given(spec.commandLine()), state.excludedGlobs());
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.plan(console.view(), cluster, scope, request.directories()))) {
      StateRun run =
          StateRun.begin(
              console.view(),
              stateFile,
              new StateSchedule.Request(
                  scope, limits, !request.directories().isEmpty(), fingerprints),
              () -> cluster.brokers(spec.commandLine()),
              request,
              cluster.wantsEstimate());
      ClusterStream stream = fetched.stream(run.schedule(), request, OnDemand.ALL);
      if (cluster.wantsEstimate()) {
        return fetched.print(stream.estimate());
      }
      Result<ComparisonReport> result =
          fetched.compare(
              stream,
              privacy.settingApart(run.known(fingerprints), run.request()),
              pages::needsReplicasOf,
              notices);
      Optional<ShownState> remembered = run.finish(result.report(), !redact.redacts());
      int status =
          tell(
              fetched.fetch().addedTo(request),
              new StagedComparison<>(
                  run.withStoredOutcomes(console.view(), result), Optional.empty()),
              remembered,
              run.known(fingerprints),
              privacy,
              keys,
              start,
              detail);
      if ((output.wantsJson() || incident != null || pages.wantsReport())
          && detail != TextLength.QUIET
          && stateFile.isEmpty()
          && result.report().verdict() != Verdict.CONSISTENT) {
        console.advise(
            "The fetched replicas are not kept. To keep evidence that can be verified, compare the copies of logdiff collect --whole, or keep the folder of the repair.");
      }
      FormOptions.writeTo(
          outcomeFile,
          console,
          ComparisonOutcome.of(result.report(), fetched.fetch().fetchedBytes())::write);
      return status;
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  /**
   * Whether an output of the first stage has the other ways to do a step of the plan, with all
   * their words.
   */
  private boolean showsAlternatives(TextLength detail) {
    return detail.compareTo(TextLength.SUMMARY) > 0
        || (output.wantsJson() && !hasStageForJson())
        || pages.wantsReport();
  }

  private boolean hasStageForJson() {
    return isStaged && output.wantsJson() && !showsAll && !cluster.isGiven(spec.commandLine());
  }

  /** The fingerprints of a redacted report mute their findings only after the redaction. */
  private EarlyNotices notices(TextLength detail, Set<String> fingerprints) {
    return detail == TextLength.QUIET || (redact.redacts() && !fingerprints.isEmpty())
        ? EarlyNotices.none()
        : new EarlyNotices(fingerprints, console.nanoClock());
  }

  private StagedComparison<Progress> compare(ComparisonRequest request, EarlyNotices notices) {
    try (ProgressLine progress = console.progress()) {
      progress.use(notices);
      return hasStageForJson()
          ? Comparison.inStages(console.view(), request, progress)
          : new StagedComparison<>(comparison.apply(request, progress), Optional.empty());
    }
  }

  private int tell(
      ComparisonRequest request,
      StagedComparison<Progress> compared,
      Optional<ShownState> remembered,
      Set<String> fingerprints,
      RedactOptions.Privacy privacy,
      KeyDisclosure keys,
      Instant start,
      TextLength detail) {
    ComparisonReport report = compared.first().report();
    output.reportFailures(
        console,
        report.failures(),
        report.partitions().isEmpty()
            && report.notExamined().stream().allMatch(NotExamined::isRemark)
            && remembered.isEmpty());
    if (report.partitions().isEmpty()
        && !report.failures().isEmpty()
        && !cluster.isGiven(spec.commandLine())
        && isOneBroker(console.view(), request)) {
      console.advise("Add the other brokers' log dirs. With only one you can run:");
      for (String name : List.of("check", "start", "txns", "inspect")) {
        console.advise("  " + questions.get(name));
        console.advise("    " + console.printable().lineOf("logdiff " + name));
      }
    }
    directories.stream()
        .filter(word -> !word.contains("/") && TopicPartition.parse(word).isPresent())
        .filter(word -> !redact.redacts() && !Files.exists(Path.of(word)))
        .filter(
            word -> report.partitions().stream().anyMatch(each -> each.partition().equals(word)))
        .forEach(word -> console.advise("To compare only " + word + ", give --partition " + word));
    ReportRecipe recipe =
        new ReportRecipe(
            request,
            requiresAllReplicas,
            fingerprints,
            ReportRecipe.optionsOf(spec.commandLine().getParseResult()));
    Result<ComparisonReport> finished = finish(recipe, compared.first(), start);
    if (!redact.redacts()) {
      keeper.accept(recipe, finished);
    }
    evidence.unrevealed(finished.report(), keys).ifPresent(console::complain);
    Redaction redaction = privacy.redaction().numbering(console.view(), request.directories());
    Result<ComparisonReport> shown = recipe.redacted(console.view(), finished, redaction);
    if (remembered.isPresent()) {
      shown =
          Results.revised(
              shown,
              remembered.get().summary().appliedTo(shown.report()),
              each -> Comparison.resultOf(console.view(), each));
    }
    ExitStatus status =
        ExitStatus.of(shown.report())
            .and(write(recipe, redaction, shown, remembered, keys, start, detail))
            .and(checkChosen(shown.report()));
    if (!output.wantsJson()) {
      return status.code();
    }
    JsonSize.warning(Excerpt.of(shown, chosenFindings), maxKeys, keys).ifPresent(console::advise);
    Result<ComparisonReport> whole =
        compared
            .withAllFindings()
            .map(this::withProgress)
            .map(again -> recipe.redacted(console.view(), finish(recipe, again, start), redaction))
            .orElse(shown);
    whole.report().failures().stream()
        .filter(Predicate.not(shown.report().failures()::contains))
        .forEach(console::complain);
    return status
        .and(ExitStatus.of(whole.report()))
        .and(writeJson(document(recipe, redaction, whole, keys, start), whole, remembered))
        .code();
  }

  private <T> T withProgress(Function<Progress, T> work) {
    try (ProgressLine progress = console.progress()) {
      return work.apply(progress);
    }
  }

  private Result<ComparisonReport> finish(
      ReportRecipe recipe, Result<ComparisonReport> compared, Instant start) {
    return withProgress(progress -> recipe.finished(console.view(), compared, start, progress));
  }

  private JsonRenderer document(
      ReportRecipe recipe,
      Redaction redaction,
      Result<ComparisonReport> shown,
      KeyDisclosure keys,
      Instant start) {
    return new JsonRenderer(
            tool(redaction),
            redaction.of(RunJson.since(start, console.hostName())),
            recipe.json(console.view(), shown.report(), redaction),
            keys,
            console.brokerNames())
        .with(console.printable().inputs())
        .listing(maxKeys);
  }

  private ExitStatus writeJson(
      JsonRenderer document, Result<ComparisonReport> shown, Optional<ShownState> remembered) {
    boolean isWritten =
        output.writeJson(
            console,
            json -> {
              try (ProgressLine progress = console.progress()) {
                document
                    .showing(output.showsJson(console) ? Progress.NONE : progress)
                    .render(Excerpt.of(shown, chosenFindings), remembered, json);
              }
            });
    return isWritten ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  private ExitStatus checkChosen(ComparisonReport report) {
    List<String> unmatched =
        chosenFindings.stream().filter(word -> Excerpt.chosenBy(word, report).isEmpty()).toList();
    for (String word : unmatched) {
      console.complain(
          "--finding %s: no finding has this id or fingerprint; --verbose prints them%s"
              .formatted(
                  word,
                  unmatched.size() == chosenFindings.size()
                      ? ". The files have the whole report"
                      : ""));
    }
    return unmatched.isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  private static boolean isOneBroker(EvidenceView view, ComparisonRequest request) {
    HeldReplicas held = HeldReplicas.of(view, request.directories());
    // A directory that is missing or cannot be read may be another broker's.
    return held.failures().isEmpty()
        && held.replicas().stream().map(HeldReplicas.HeldReplica::broker).distinct().count() == 1;
  }

  private ExitStatus write(
      ReportRecipe recipe,
      Redaction redaction,
      Result<ComparisonReport> shown,
      Optional<ShownState> remembered,
      KeyDisclosure keys,
      Instant start,
      TextLength detail) {
    RunJson run = redaction.of(RunJson.since(start, console.hostName()));
    Result<ComparisonReport> chosen = Excerpt.of(shown, chosenFindings);
    output.writeText(
        console,
        FormOptions.endingWithVerdict(
            console,
            text ->
                new TextRenderer(output.paint(console), console.printable(), keys, detail, showsAll)
                    .byPartition(isByPartition)
                    .render(shown, remembered, text)));
    boolean written =
        FormOptions.writeTo(
            incident,
            console,
            json ->
                document(recipe, redaction, shown, keys, start)
                    .renderIncident(chosen, remembered, json));
    Optional<Path> stateFile = remembered.filter(ShownState::showsNames).map(ShownState::file);
    ScriptOrigin origin =
        new ScriptOrigin(
            tool(redaction),
            run,
            stateFile,
            schemas.absoluteArguments(),
            console.printable().inputs());
    boolean allWritten =
        pages.write(
                console,
                page ->
                    new HtmlReport(tool(redaction), run, keys, console.brokerNames())
                        .provingAll(showsAll || !chosenFindings.isEmpty())
                        .numberedAsIn(shown)
                        .with(console.printable().inputs())
                        .render(chosen, page),
                () -> RemedyScript.of(shown, origin),
                () -> PlanScript.of(shown.plan(), origin, keys.decoder()))
            && written;
    // The steps of a plan write scripts with --quiet, and say themselves how to run those.
    if (allWritten && detail != TextLength.QUIET && !shown.plan().steps().isEmpty()) {
      pages.tellHowToRun(console);
    }
    allWritten &=
        pages.writeKeys(
            console,
            shown,
            keys.decoder(),
            saved -> {
              // A plan's command for the keys has --quiet, so that it prints no second plan.
              if (detail == TextLength.QUIET) {
                output.writeText(
                    console, text -> text.append(console.printable().text(saved) + "\n"));
              }
            });
    return monitoring.write(
                console,
                shown.report(),
                remembered,
                ExitStatus.of(shown.report()).code(),
                out -> MarkdownSummary.write(shown, null, console.brokerNames(), out),
                out -> ComparisonJUnit.write(shown, console.brokerNames(), out))
            && allWritten
        ? ExitStatus.CLEAN
        : ExitStatus.NOT_DONE;
  }

  private ComparisonRequest request() {
    if (!directories.isEmpty()) {
      refuseUnknownCommand(directories.get(0));
    }
    if (directories.isEmpty() && !cluster.isGiven(spec.commandLine())) {
      throw problem(
          "no directories given: name at least two brokers' log dirs, or --bootstrap-server HOST:PORT");
    }
    if (maxKeys < 1) {
      throw problem("--max-keys must be at least 1, not " + maxKeys);
    }
    if (!chosenFindings.isEmpty()
        && incident == null
        && !output.wantsJson()
        && !pages.wantsReport()) {
      throw problem(
          "--finding chooses what --json FILE, --incident FILE or --report FILE writes; give one of them");
    }
    int threads = capacity.threads(spec.commandLine());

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
        redact.redacts(),
        brokerLogs.addedTo(
            config.given(spec.commandLine(), console.view(), brokers(directories)),
            spec.commandLine(),
            redact.redacts(),
            console::complain),
        ignoresIds,
        statement.given(spec.commandLine()),
        output.wantsJson() || pages.wantsReport(),
        console.brokerNames(),
        ScratchFile.forLosses(output.wantsJson() || showsAll)
            .checkingEachKey(pages.mayDeleteKeys()),
        state.excludedGlobs());
  }

  /** A mistyped command would else be reported as a missing directory. */
  private void refuseUnknownCommand(String word) {
    if (word.matches("[a-z]+(-[a-z]+)*") && !Files.exists(Path.of(word))) {
      throw problem(
          "'%s' is neither a directory here nor a command; %s"
              .formatted(
                  word,
                  NearMiss.of(word, List.copyOf(questions.keySet()))
                      .map(near -> "did you mean " + near + "?")
                      .orElse("commands: " + String.join(", ", questions.keySet()))));
    }
  }
}
