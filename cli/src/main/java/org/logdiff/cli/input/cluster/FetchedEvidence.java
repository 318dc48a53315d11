package org.logdiff.cli.input.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.fetched.FetchManifest;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.MemoryBudget;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.ReadingPace;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.Confirmation;
import org.logdiff.live.FetchPlan;
import picocli.CommandLine;

/**
 * Replicas that were fetched into a temporary directory. Only its owner may read that, and it is
 * removed when this is closed or the program ends.
 */
public final class FetchedEvidence implements AutoCloseable {
  private final Console console;
  private final Path root;
  private ClusterFetch fetch;

  private FetchedEvidence(Console console, Path root) {
    this.console = console;
    this.root = root;
  }

  /** All replicas of a selection, but for those in the directories of stopped brokers. */
  public static FetchPlan plan(
      ClusterOptions options, PartitionSelection selection, List<List<Path>> beside) {
    return plan(options, selection, partition -> true, new GivenReplicas(beside));
  }

  /** The other replicas of the compacted partitions that stopped brokers have. */
  public static FetchPlan planBeside(ClusterOptions options, List<List<Path>> stopped) {
    GivenReplicas given = new GivenReplicas(stopped);
    return plan(options, PartitionSelection.ALL, given::hasAny, given);
  }

  private static FetchPlan plan(
      ClusterOptions options,
      PartitionSelection selection,
      Predicate<TopicPartition> isWanted,
      GivenReplicas given) {
    return new FetchPlan(
        selection,
        isWanted,
        (partition, node, leader) -> !given.has(node, partition),
        options.wantsCoordinators(),
        pace());
  }

  /**
   * One replica of each partition.
   *
   * @param broker empty for the leader
   */
  public static FetchPlan planOne(
      PartitionSelection selection, OptionalInt broker, boolean withCoordinators) {
    return new FetchPlan(
        selection,
        partition -> true,
        broker.isEmpty()
            ? FetchPlan.Replicas.LEADER
            : (partition, node, leader) -> node == broker.getAsInt(),
        withCoordinators,
        pace());
  }

  /** What {@code --io-nice} asks for. */
  private static FetchPlan.Pace pace() {
    ReadingPace pace = ReadingPace.current();
    return pace == null ? bytes -> {} : pace::spent;
  }

  /** Fetches into the folder for temporary files. */
  public static FetchedEvidence of(
      Console console, CommandLine command, ClusterOptions options, FetchPlan plan)
      throws IOException {
    Path folder = Path.of(System.getProperty("java.io.tmpdir"));
    String objection = EvidenceGuard.of(List.of()).objection(folder);
    if (objection != null) {
      throw new IOException("cannot fetch into " + objection + "; set TMPDIR to another folder");
    }
    return in(folder, console, command, options, plan);
  }

  /** Fetches into a new directory within a folder. */
  public static FetchedEvidence in(
      Path folder, Console console, CommandLine command, ClusterOptions options, FetchPlan plan)
      throws IOException {
    Path root;
    try {
      root = TemporaryFiles.directory(folder);
    } catch (IOException e) {
      throw new IOException("cannot fetch into " + folder + ": " + OutputFile.reason(e), e);
    }
    Optional.ofNullable(ReadingPace.current()).ifPresent(pace -> pace.exempt(root));
    FetchedEvidence evidence = new FetchedEvidence(console, root);
    boolean isDone = false;
    try (ProgressLine progress = console.progress()) {
      evidence.fetch =
          ClusterFetch.of(options.brokers(command), options.controllers(command), plan, root);
      evidence.fetch.run(progress);
      isDone = true;
      return evidence;
    } catch (IOException e) {
      throw evidence.explained(e);
    } finally {
      if (!isDone) {
        evidence.close();
      }
    }
  }

  private IOException explained(IOException e) {
    return String.valueOf(e.getMessage()).matches(".*(No space left|quota exceeded).*")
        ? new IOException(
            root.getParent()
                + " is full: it must hold all replicas that are fetched; select fewer with --topic or --partition, or use a larger disk (TMPDIR, or --to of logdiff collect)",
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
        .forEach(
            (partition, described) -> {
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

  /**
   * Reads the partitions with findings again.
   *
   * @param request without the fetched directories
   * @return whether the report is outdated
   */
  public boolean confirm(ComparisonRequest request, ComparisonReport report) throws IOException {
    try (ProgressLine progress = console.progress()) {
      return Confirmation.run(fetch, request, report, progress);
    } catch (IOException e) {
      throw explained(e);
    }
  }

  /** The same, for a command that has no report of a comparison. */
  public void confirm(ComparisonRequest request) throws IOException {
    ComparisonReport report;
    try (ProgressLine progress = console.progress()) {
      report = Comparison.run(fetch.addedTo(request), progress);
    }
    confirm(request, report);
  }

  /** For a command that has no request for a comparison either. */
  public static ComparisonRequest comparison(List<List<Path>> given, int threads) {
    return new ComparisonRequest(
        given,
        List.of(),
        List.of(),
        threads,
        new MemoryBudget().convert(MemoryBudget.AUTO),
        ComparisonRequest.DEFAULT_LISTED_FINDINGS);
  }

  @Override
  public void close() {
    TemporaryFiles.remove(root);
    if (fetch != null) {
      fetch.close();
    }
  }
}
