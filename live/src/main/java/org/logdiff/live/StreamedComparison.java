package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.command.compare.ComparisonInParts;
import org.logdiff.analysis.evidence.witness.StateQuestions;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;

/** Fetches a part of a cluster, compares it, confirms its findings, and goes on to the next. */
public final class StreamedComparison<R> {
  private final ClusterStream stream;
  private final ClusterFetch fetch;
  private final ComparisonInParts<R> comparison;

  public StreamedComparison(ClusterStream stream, ComparisonInParts<R> comparison) {
    this.stream = stream;
    this.comparison = comparison;
    fetch = stream.fetch();
  }

  /**
   * @param isKept whether a partition's replicas are still needed after the run
   * @return the result that a comparison of a whole fetch would give
   */
  public Result<R> run(Predicate<PartitionReport> isKept) throws IOException {
    return run(isKept, report -> {});
  }

  /** The same, and passes on each partition's report as soon as its findings are confirmed. */
  public Result<R> run(Predicate<PartitionReport> isKept, Consumer<PartitionReport> listener)
      throws IOException {
    for (List<TopicPartition> part = stream.next(); !part.isEmpty(); part = stream.next()) {
      Set<TopicPartition> names = Set.copyOf(part);
      ComparisonReport first = comparison.compareFirstRead(fetch.directories(), names);
      if (stream.repeatAfter(
              topic -> needs(topic, first), comparison.openStateQuestions().unknownProducers())
          || repeatsForWholeState()) {
        comparison.reject();
        continue;
      }
      ComparisonReport report = confirmed(names, first);
      if (repeatsForWholeState()) {
        comparison.reject();
        continue;
      }
      stream.repeat(comparison.accept());
      report.partitions().forEach(listener);
      Map<String, PartitionReport> reports = new HashMap<>();
      report.partitions().forEach(each -> reports.put(each.partition(), each));
      List<FetchSchedule.Compared> compared = new ArrayList<>();
      for (TopicPartition partition : part) {
        Optional<PartitionReport> own = Optional.ofNullable(reports.get(partition.toString()));
        fetch
            .described(partition)
            .ifPresent(described ->
                compared.add(
                    new FetchSchedule.Compared(
                        partition, described, own, fetch.replicasOf(partition))));
        if (own.filter(isKept).isPresent()) {
          stream.keep(partition);
        }
      }
      stream.schedule().compared(compared);
    }
    return comparison.finish(fetch.directories(), fetch.available());
  }

  /**
   * Whether a coordinators' topic could change the report of a first read. An error or a warning
   * needs all of them, because its second read can raise other questions.
   */
  private boolean needs(String topic, ComparisonReport first) {
    return hasErrorOrWarning(first)
        || comparison.hasAskedCoordinators()
        || comparison.hasAskedSiblings()
        || (!topic.equals(CoordinatorTopics.TRANSACTION_STATE) && comparison.dependsOnGroups());
  }

  /** No answer may rest on the lack of an entry in a topic of which only a part was fetched. */
  private boolean repeatsForWholeState() throws IOException {
    return !comparison.openStateQuestions().equals(StateQuestions.NONE)
        && stream.repeatAfterWholeState();
  }

  private static boolean hasErrorOrWarning(ComparisonReport report) {
    return report.partitions().stream()
        .flatMap(each -> each.findings().stream())
        .anyMatch(each -> each.severity() != Severity.INFO);
  }

  private ComparisonReport confirmed(Set<TopicPartition> part, ComparisonReport firstRead)
      throws IOException {
    Confirmation.Comparer again =
        replaced ->
            withSiblings(
                comparison.compareAgain(fetch.directories(), replaced),
                fetched -> comparison.compare(fetched, part));
    ComparisonReport first =
        withSiblings(firstRead, fetched -> comparison.compareFirstRead(fetched, part));
    Confirmation.Outcome outcome = Confirmation.run(fetch, first, again);
    // A partition of which only files were given is not read again.
    boolean isUnfinished = outcome.lastReport() == first && hasErrorOrWarning(first);
    return outcome.discarded().isEmpty() && !isUnfinished
        ? outcome.lastReport()
        : again.compare(outcome.discarded());
  }

  private ComparisonReport withSiblings(
      ComparisonReport report, Function<List<Path>, ComparisonReport> anew) throws IOException {
    return comparison.hasAskedSiblings() && stream.fetchSiblings()
        ? anew.apply(fetch.directories())
        : report;
  }
}
