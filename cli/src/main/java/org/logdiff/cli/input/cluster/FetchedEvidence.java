package org.logdiff.cli.input.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.RiskAssessment;
import org.logdiff.analysis.RiskRequest;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.EarlyNotices;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.MemoryBudget;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadingPace;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.FetchEstimate;
import org.logdiff.live.FetchPlan;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.OnDemand;
import org.logdiff.live.Scope;
import org.logdiff.live.ScratchSpace;
import org.logdiff.live.StreamedComparison;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Replicas that were fetched into a temporary directory. Only its owner may read that, and it is
 * removed when this is closed or the program ends.
 */
public final class FetchedEvidence implements AutoCloseable {
  /** The options that name a file for the result. */
  private static final List<String> OUTPUT_OPTIONS =
      List.of(
          "--json",
          "--incident",
          "--report",
          "--metrics",
          "--junit",
          "--markdown",
          "--keys",
          "--deleted-keys",
          "--disputed-keys",
          "--decision-table",
          "--plan-script",
          "--remedy-script");

  private final Console console;
  private final CommandLine command;
  private final Path root;
  private final ProgressLine bar;
  private EstimateText text;
  private FetchReporter reporter;
  private ClusterFetch fetch;

  private FetchedEvidence(Console console, CommandLine command, Path root) {
    this.console = console;
    this.command = command;
    this.root = root;
    bar = console.progress();
  }

  /** Work that fetches from the cluster. */
  public interface Fetching<T> {
    T run() throws IOException;
  }

  /** All replicas of a selection, but for those in the directories of stopped brokers. */
  public static FetchPlan plan(
      EvidenceView view,
      ClusterOptions options,
      PartitionSelection selection,
      List<List<Path>> beside) {
    return plan(view, options, selection, partition -> true, new GivenReplicas(view, beside));
  }

  /** The same without the topics that a scope excludes. */
  public static FetchPlan plan(
      EvidenceView view, ClusterOptions options, Scope scope, List<List<Path>> beside) {
    return plan(view, options, scope.selection(), scope::takes, new GivenReplicas(view, beside));
  }

  /** The same without the coordinators' topics as evidence. */
  public static FetchPlan planRecords(
      EvidenceView view, PartitionSelection selection, List<List<Path>> beside) {
    GivenReplicas given = new GivenReplicas(view, beside);
    return new FetchPlan(
            selection,
            partition -> true,
            (partition, node, leader) -> !given.has(node, partition),
            false,
            pace(view))
        .inCluster(given.clusterIds());
  }

  /** The other replicas of the compacted partitions that stopped brokers have. */
  public static FetchPlan planBeside(
      EvidenceView view, ClusterOptions options, List<List<Path>> stopped) {
    GivenReplicas given = new GivenReplicas(view, stopped);
    return plan(view, options, PartitionSelection.ALL, given::hasAny, given);
  }

  private static FetchPlan plan(
      EvidenceView view,
      ClusterOptions options,
      PartitionSelection selection,
      Predicate<TopicPartition> isWanted,
      GivenReplicas given) {
    return new FetchPlan(
            selection,
            isWanted,
            (partition, node, leader) -> !given.has(node, partition),
            options.wantsCoordinators(),
            pace(view))
        .inCluster(given.clusterIds());
  }

  /**
   * One replica of each partition.
   *
   * @param broker empty for the leader
   */
  public static FetchPlan planOne(
      EvidenceView view,
      PartitionSelection selection,
      OptionalInt broker,
      boolean withCoordinators) {
    return new FetchPlan(
        selection,
        partition -> true,
        broker.isEmpty()
            ? FetchPlan.Replicas.LEADER
            : (partition, node, leader) -> node == broker.getAsInt(),
        withCoordinators,
        pace(view));
  }

  /** What {@code --io-nice} asks for. */
  private static FetchPlan.Pace pace(EvidenceView view) {
    ReadingPace pace = view.pace();
    return pace == null ? bytes -> {} : pace::spent;
  }

  /** Prepares a fetch into the folder for temporary files. */
  public static FetchedEvidence of(
      Console console, CommandLine command, ClusterOptions options, FetchPlan plan)
      throws IOException {
    Path folder = Path.of(System.getProperty("java.io.tmpdir"));
    String objection = EvidenceGuard.of(List.of()).objection(folder);
    if (objection != null) {
      throw new IOException("cannot fetch into " + objection + "; set TMPDIR to another folder");
    }
    return in(folder, ScratchSpace.Rule.TEMPORARY, console, command, options, plan);
  }

  /**
   * Prepares a fetch into a new directory within a folder.
   *
   * @param scratch how much of that folder's disk may be used
   */
  public static FetchedEvidence in(
      Path folder,
      ScratchSpace.Rule scratch,
      Console console,
      CommandLine command,
      ClusterOptions options,
      FetchPlan plan)
      throws IOException {
    Path root;
    try {
      root = TemporaryFiles.directory(folder);
    } catch (IOException e) {
      throw new IOException("cannot fetch into " + folder + ": " + OutputFile.reason(e), e);
    }
    Optional.ofNullable(console.view().pace()).ifPresent(pace -> pace.exempt(root));
    FetchedEvidence evidence = new FetchedEvidence(console, command, root);
    try {
      evidence.connect(options, plan, ScratchSpace.of(root, scratch));
      return evidence;
    } finally {
      if (evidence.fetch == null) {
        evidence.close();
      }
    }
  }

  private void connect(ClusterOptions options, FetchPlan plan, ScratchSpace scratch)
      throws IOException {
    if (options.wantsEstimate() && isGiven("--redact")) {
      throw new ParameterException(
          command, "--estimate names topics and partitions; leave out --redact");
    }
    FetchReporter.Mode shown = bar.isDrawn() ? FetchReporter.Mode.BAR : FetchReporter.Mode.LINES;
    text = new EstimateText(root.getParent(), scratch);
    reporter =
        new FetchReporter(
            console::advise,
            bar,
            isGiven("--quiet") ? FetchReporter.Mode.QUIET : shown,
            text,
            System::nanoTime);
    FetchPlan checked = isGiven("--ignore-ids") ? plan.inCluster(Set.of()) : plan;
    fetch =
        ClusterFetch.of(
            console.view(),
            options.brokers(command),
            options.controllers(command),
            options.wantsEstimate() ? checked.withSampledSizes() : checked,
            root,
            scratch,
            reporter);
  }

  private boolean isGiven(String option) {
    return command.getParseResult().hasMatchedOption(option);
  }

  /** Runs some work while its progress is shown. */
  public <T> T showing(Fetching<T> work) throws IOException {
    try {
      T result = work.run();
      reporter.ended();
      return result;
    } catch (IOException e) {
      throw explained(e);
    } finally {
      bar.close();
    }
  }

  /** Fetches all that the plan names, and keeps it. */
  public void fetchAll() throws IOException {
    showing(() -> {
      fetch.run();
      return null;
    });
  }

  /** Lists the partitions for a fetch that keeps only a few of them at a time. */
  public ClusterStream stream(FetchSchedule schedule) throws IOException {
    return new ClusterStream(console.view(), fetch, schedule, OnDemand.NOTHING);
  }

  /**
   * The same for a comparison whose evidence is not kept. Given directories can have partitions
   * that belong to no part and cannot ask for more evidence, so beside them nothing is postponed.
   */
  public ClusterStream stream(FetchSchedule schedule, ComparisonRequest request, OnDemand onDemand)
      throws IOException {
    return new ClusterStream(
        console.view(),
        fetch,
        schedule,
        request.directories().isEmpty() ? onDemand : OnDemand.NOTHING);
  }

  /**
   * Compares the cluster part by part.
   *
   * @param request without the fetched directories
   * @param isKept whether a partition's replicas are still needed after the comparison
   */
  public Result<ComparisonReport> compare(
      ClusterStream stream,
      ComparisonRequest request,
      Predicate<PartitionReport> isKept,
      EarlyNotices notices)
      throws IOException {
    bar.use(notices);
    return showing(() ->
        new StreamedComparison<>(stream, Comparison.inParts(console.view(), request, reporter))
            .run(
                isKept,
                report -> {
                  long bytes = fetch.fetchedBytes();
                  notices.planned(() -> bytes);
                  bar.found(report);
                }));
  }

  /**
   * Assesses the risks of the cluster part by part.
   *
   * @param request without the fetched directories
   * @param clock gives the time to speak about
   */
  public Result<RiskReport> assess(ClusterStream stream, RiskRequest request, LongSupplier clock)
      throws IOException {
    return showing(() ->
        new StreamedComparison<>(
                stream, RiskAssessment.inParts(console.view(), request, clock, reporter))
            .run(report -> false));
  }

  /**
   * Prints the answer of {@code --estimate}.
   *
   * @return the exit status: undetermined if the run would leave out something that was asked for
   */
  public int print(FetchEstimate estimate) {
    List<String> unwritten = OUTPUT_OPTIONS.stream().filter(this::isGiven).toList();
    if (!unwritten.isEmpty()) {
      console.advise("With --estimate, nothing is written for " + Words.and(unwritten) + ".");
    }
    text.page(estimate).forEach(line -> console.out().println(console.printable().text(line)));
    console.out().flush();
    List<FetchManifest.Note> missing =
        fetch.notes().stream().filter(FetchManifest.Note::leavesVerdictOpen).toList();
    missing.forEach(note -> console.complain(note.what() + ": " + note.why()));
    boolean fits = estimate.refused().isEmpty() && estimate.scratchBytes() <= estimate.roomBytes();
    return (fits && missing.isEmpty() ? ExitStatus.CLEAN : ExitStatus.UNDETERMINED).code();
  }

  private IOException explained(IOException e) {
    return String.valueOf(e.getMessage()).matches(".*(No space left|quota exceeded).*")
        ? new IOException(
            root.getParent()
                + " became full during the fetch, because of another program or a quota; "
                + fetch.scratch().wayOut(),
            e)
        : e;
  }

  public ClusterFetch fetch() {
    return fetch;
  }

  /** One replica's directory for each partition. Complains of those that have none. */
  public List<Path> oneReplicaOfEach() {
    List<Path> replicas = new ArrayList<>();
    fetch.notes().stream()
        .filter(FetchManifest.Note::leavesVerdictOpen)
        .forEach(note -> console.complain(note.what() + ": " + note.why()));
    fetch
        .partitions()
        .forEach((partition, described) -> {
          fetch.replicasOf(partition).stream()
              .findFirst()
              .ifPresentOrElse(
                  replicas::add,
                  () ->
                      console.complain(
                          partition
                              + " was not fetched: "
                              + (described.unread().isEmpty()
                                  ? "that broker has no replica of it"
                                  : FetchManifest.Partition.inWords(described.unread()))));
        });
    return replicas;
  }

  /** Whether something of every partition that was asked for is here. */
  public boolean hasAllPartitions() {
    return fetch.notes().stream().noneMatch(FetchManifest.Note::leavesVerdictOpen)
        && fetch.partitions().keySet().stream().noneMatch(each -> fetch.replicasOf(each).isEmpty());
  }

  public Path root() {
    return root;
  }

  /** For a command that has no request for a comparison. */
  public static ComparisonRequest comparison(List<List<Path>> given, int threads) {
    return ComparisonRequest.builder()
        .brokers(given)
        .threads(threads)
        .memoryBytes(new MemoryBudget().convert(MemoryBudget.AUTO))
        .build()
        .withItemized(false)
        .withLosses(ScratchFile.forLosses(false));
  }

  @Override
  public void close() {
    bar.close();
    TemporaryFiles.remove(root);
    if (fetch != null) {
      fetch.close();
    }
  }
}
