package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.ClusterComparison.Examined;
import org.logdiff.analysis.ClusterComparison.Uncompared;
import org.logdiff.analysis.ClusterComparison.Unfinished;
import org.logdiff.analysis.compare.job.RefutedStatement;
import org.logdiff.analysis.compare.job.Sequel;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.replica.key.PagePool;
import org.logdiff.analysis.replica.request.Scope;
import org.logdiff.analysis.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.Internal;
import org.logdiff.format.TopicPartition;

/**
 * A comparison of replicas that are never all on the disk at once. Each part is examined while its
 * directories exist, and what concerns the whole run is decided at the end, so the report is that
 * of a {@link Comparison} of everything. It serves the fetch from a running cluster, and is not
 * part of the library's API. For one thread at a time.
 */
@Internal
public final class ComparisonInParts {
  private final PagePool memory;
  private final Sequel sequel;
  private final SortedMap<TopicPartition, Unfinished> outcomes = new TreeMap<>();
  private final SortedMap<TopicPartition, List<Uncompared>> uncompared = new TreeMap<>();
  private final Set<String> failures = new LinkedHashSet<>();
  private final Set<NotExamined> notes = new LinkedHashSet<>();
  private List<String> contradictions = List.of();
  private int acceptedPartitions;
  private boolean hasResults;
  private Attempt last;

  private record Attempt(
      Set<TopicPartition> partitions, ClusterComparison cluster, Examined examined) {}

  /**
   * @param memoryBytes as of a {@link ComparisonRequest}
   */
  public ComparisonInParts(long memoryBytes) {
    this(memoryBytes, Sequel.NONE);
  }

  ComparisonInParts(long memoryBytes, Sequel sequel) {
    memory = new PagePool(memoryBytes);
    this.sequel = sequel;
  }

  /**
   * Compares one part, and plans nothing. The part counts for the run only after {@link #accept}.
   *
   * @param request with the directories as they are now
   */
  public ComparisonReport compare(
      ComparisonRequest request, Set<TopicPartition> part, Progress progress) {
    ClusterComparison cluster = examine(request, Scope.part(part), part, progress);
    return Comparison.reportOf(
        cluster.failures(),
        cluster.notes(),
        cluster.complete(last.examined().partitions(), sequel),
        cluster.uncompared());
  }

  private ClusterComparison examine(
      ComparisonRequest request, Scope scope, Set<TopicPartition> part, Progress progress) {
    ClusterComparison cluster = new ClusterComparison(request, memory, scope);
    if (last != null && !hasCoordinatorLog(last.partitions()) && !hasCoordinatorLog(part)) {
      cluster.witnesses().shareCoordinatorLogOf(last.cluster().witnesses());
    }
    last = null; // its witnesses are no longer needed, and may be large
    Examined earlier = new Examined(outcomes.values(), contradictions);
    last =
        new Attempt(
            part,
            cluster,
            cluster.examine(
                cluster.partitions(), progress, ParallelWalk.CHUNK_BYTES, sequel, earlier));
    return cluster;
  }

  /** The files of a part can be replaced or deleted, so what was read from them is not reused. */
  private static boolean hasCoordinatorLog(Set<TopicPartition> part) {
    return part.stream().anyMatch(each -> each.topic().equals(TransactionCoordinatorLog.TOPIC));
  }

  /** Whether the last comparison has looked for a transaction in other partitions. */
  public boolean hasAskedSiblings() {
    return last.cluster().witnesses().siblings().wereAsked();
  }

  /**
   * Makes the last comparison count, in place of any earlier one of its partitions.
   *
   * @return the partitions of earlier parts that must be compared again, because their answers rest
   *     on a statement of the operator that this part has refuted
   */
  public List<TopicPartition> accept() {
    last.partitions().forEach(outcomes::remove);
    last.partitions().forEach(uncompared::remove);
    List<TopicPartition> outdated = List.of();
    if (contradictions.isEmpty() && !last.examined().contradictions().isEmpty()) {
      contradictions = last.examined().contradictions();
      outdated =
          outcomes.values().stream()
              .filter(each -> each.draft().filter(RefutedStatement::isDependent).isPresent())
              .map(Unfinished::partition)
              .toList();
      outdated.forEach(outcomes::remove);
    }
    ClusterComparison cluster = last.cluster();
    last.examined().partitions().forEach(each -> outcomes.put(each.partition(), each));
    cluster
        .uncompared()
        .forEach(
            each ->
                uncompared.computeIfAbsent(each.partition(), any -> new ArrayList<>()).add(each));
    failures.addAll(cluster.failures());
    notes.addAll(cluster.notes());
    notes.addAll(cluster.witnesses().notes());
    acceptedPartitions += last.partitions().size();
    hasResults |= !cluster.partitions().isEmpty() || cluster.isAnyUnread();
    return outdated;
  }

  /**
   * Compares what belongs to no part, and gives the result of the whole run.
   *
   * @param request with the directories that are left
   * @param ofParts the partitions that belong to parts, even if the run has not come to all of them
   */
  @SuppressWarnings("exports")
  public Result<ComparisonReport> finish(
      ComparisonRequest request, Set<TopicPartition> ofParts, Progress progress) {
    Scope rest = Scope.rest(ofParts, hasResults || acceptedPartitions < ofParts.size());
    ClusterComparison cluster = examine(request, rest, Set.of(), progress);
    List<NotExamined> leftAside = new ArrayList<>(cluster.notes());
    leftAside.addAll(notes);
    for (TopicPartition outdated : accept()) {
      leftAside.add(
          new NotExamined(
              null,
              outdated.toString(),
              "its answer rests on what you have stated, which the given directories contradict; run logdiff again without --away and --no-unclean-election",
              true));
    }
    ClusterComparison.Outcomes all =
        ClusterComparison.planned(cluster.complete(outcomes.values(), sequel), sequel);
    ComparisonReport report =
        Comparison.reportOf(
            List.copyOf(failures),
            leftAside.stream().distinct().filter(note -> !all.notes().contains(note)).toList(),
            all,
            uncompared.values().stream().flatMap(List::stream).toList());
    return Comparison.resultOf(report, all);
  }
}
