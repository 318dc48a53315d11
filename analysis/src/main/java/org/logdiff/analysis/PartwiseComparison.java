package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.ClusterComparison.Examined;
import org.logdiff.analysis.ClusterComparison.Uncompared;
import org.logdiff.analysis.ClusterComparison.Unfinished;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.command.compare.ComparisonInParts;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.job.RefutedStatement;
import org.logdiff.analysis.diagnosis.compare.job.Sequel;
import org.logdiff.analysis.diagnosis.compare.reader.Readers;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.request.ResolverScope;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.witness.StateQuestions;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** Keeps the reports of a run's parts, and completes them as a {@link Comparison} does. */
final class PartwiseComparison<R> implements ComparisonInParts<R> {
  private final EvidenceView view;
  private final ComparisonRequest request;
  private final Progress progress;
  private final Function<Result<ComparisonReport>, Result<R>> conclusion;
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

  /**
   * Whether the last attempt was at the present part, and no coordinator's log was fetched since.
   */
  private boolean areCoordinatorLogsUnchanged;

  /**
   * @param ofEarlierWitnesses the notes that belong to results which were kept from an earlier
   *     attempt
   */
  private record Attempt(
      Set<TopicPartition> partitions,
      ClusterComparison cluster,
      Examined examined,
      List<NotExamined> ofEarlierWitnesses) {
    List<NotExamined> ofWitnesses() {
      return Stream.concat(ofEarlierWitnesses.stream(), cluster.witnesses().notes().stream())
          .toList();
    }
  }

  /**
   * @param conclusion makes the run's result of the comparison's
   */
  PartwiseComparison(
      EvidenceView view,
      ComparisonRequest request,
      Progress progress,
      Sequel sequel,
      Function<Result<ComparisonReport>, Result<R>> conclusion) {
    this.view = view;
    this.request = request;
    this.progress = progress;
    this.sequel = sequel;
    this.conclusion = conclusion;
    memory = new PagePool(request.memoryBytes());
  }

  @Override
  public ComparisonReport compare(List<Path> fetched, Set<TopicPartition> part) {
    return reportOf(examine(request, fetched, ResolverScope.part(part), part, any -> false));
  }

  @Override
  public ComparisonReport compareFirstRead(List<Path> fetched, Set<TopicPartition> part) {
    return reportOf(
        examine(
            request.withLosses(request.losses().forFirstRead()),
            fetched,
            ResolverScope.part(part),
            part,
            any -> false));
  }

  @Override
  public ComparisonReport compareAgain(List<Path> fetched, Set<TopicPartition> replaced) {
    boolean hasNewWitness = hasCoordinatorLog(replaced);
    areCoordinatorLogsUnchanged &= !hasNewWitness;
    return reportOf(
        examine(
            request,
            fetched,
            ResolverScope.part(last.partitions()),
            last.partitions(),
            each ->
                !hasNewWitness
                    && !replaced.contains(each.partition())
                    && each.draft().filter(draft -> draft.findings().isEmpty()).isPresent()));
  }

  private ComparisonReport reportOf(ClusterComparison cluster) {
    return Comparison.reportOf(
        cluster.failures(),
        cluster.notes(),
        cluster.complete(last.examined().partitions(), sequel),
        cluster.uncompared());
  }

  /**
   * @param isKept chooses the results of the last attempt that still hold
   */
  private ClusterComparison examine(
      ComparisonRequest asked,
      List<Path> fetched,
      ResolverScope scope,
      Set<TopicPartition> part,
      Predicate<Unfinished> isKept) {
    List<List<Path>> all = new ArrayList<>(request.directories());
    fetched.forEach(directory -> all.add(List.of(directory)));
    ClusterComparison cluster =
        new ClusterComparison(view, asked.withDirectories(all), memory, scope);
    if (last != null
        && (areCoordinatorLogsUnchanged
            || !(hasCoordinatorLog(last.partitions()) || hasCoordinatorLog(part)))) {
      cluster.witnesses().shareCoordinatorLogOf(last.cluster().witnesses());
    }
    areCoordinatorLogsUnchanged = true;
    SortedMap<TopicPartition, Unfinished> results = new TreeMap<>();
    if (last != null) {
      last.examined().partitions().stream()
          .filter(isKept)
          .forEach(each -> results.put(each.partition(), each));
    }
    List<NotExamined> ofKept = results.isEmpty() ? List.of() : last.ofWitnesses();
    last = null; // its witnesses are no longer needed, and may be large
    Examined earlier = new Examined(outcomes.values(), contradictions);
    Examined examined =
        cluster.examine(
            cluster.partitions().stream().filter(each -> !results.containsKey(each)).toList(),
            progress,
            ParallelWalk.CHUNK_BYTES,
            sequel,
            earlier);
    examined.partitions().forEach(each -> results.put(each.partition(), each));
    last =
        new Attempt(
            part, cluster, new Examined(results.values(), examined.contradictions()), ofKept);
    return cluster;
  }

  /** The files of a part can be replaced or deleted, so another part reads them again. */
  private static boolean hasCoordinatorLog(Set<TopicPartition> part) {
    return part.stream().anyMatch(each -> each.topic().equals(TransactionCoordinatorLog.TOPIC));
  }

  @Override
  public boolean hasAskedSiblings() {
    return last.cluster().witnesses().siblings().wereAsked();
  }

  @Override
  public boolean hasAskedCoordinators() {
    return last.cluster().witnesses().wereCoordinatorsAsked();
  }

  @Override
  public StateQuestions openStateQuestions() {
    return last.cluster().witnesses().openStateQuestions();
  }

  @Override
  public boolean dependsOnGroups() {
    Witnesses witnesses = last.cluster().witnesses();
    return last.examined().partitions().stream()
        .flatMap(each -> each.draft().stream())
        .anyMatch(draft ->
            Readers.mayChange(draft, witnesses.eventsOf(draft.topicPartition(), draft.topicId())));
  }

  @Override
  public void reject() {
    last = null;
  }

  @Override
  public List<TopicPartition> accept() {
    areCoordinatorLogsUnchanged = false;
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
        .forEach(each ->
            uncompared.computeIfAbsent(each.partition(), any -> new ArrayList<>()).add(each));
    failures.addAll(cluster.failures());
    notes.addAll(cluster.notes());
    notes.addAll(last.ofWitnesses());
    acceptedPartitions += last.partitions().size();
    hasResults |= !cluster.partitions().isEmpty() || cluster.isAnyUnread();
    return outdated;
  }

  @Override
  public Result<R> finish(List<Path> fetched, Set<TopicPartition> ofParts) {
    ResolverScope rest =
        ResolverScope.rest(ofParts, hasResults || acceptedPartitions < ofParts.size());
    ClusterComparison cluster = examine(request, fetched, rest, Set.of(), any -> false);
    List<NotExamined> leftAside = new ArrayList<>(cluster.notes());
    leftAside.addAll(notes);
    for (TopicPartition outdated : accept()) {
      leftAside.add(
          new NotExamined(
              null,
              Shown.partition(outdated),
              "its answer rests on what you have stated, which the given directories contradict; run logdiff again without --away and --no-unclean-election",
              true));
    }
    ClusterComparison.Outcomes all =
        ClusterComparison.planned(
            view, cluster.complete(outcomes.values(), sequel), sequel, progress);
    ComparisonReport report =
        Comparison.reportOf(
            List.copyOf(failures),
            leftAside.stream().distinct().filter(note -> !all.notes().contains(note)).toList(),
            all,
            uncompared.values().stream().flatMap(List::stream).toList());
    return conclusion.apply(Comparison.resultOf(report, all));
  }
}
