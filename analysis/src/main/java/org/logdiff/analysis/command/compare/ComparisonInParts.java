package org.logdiff.analysis.command.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.evidence.witness.StateQuestions;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.TopicPartition;

/**
 * A comparison of replicas that are never all on the disk at once. Each part is examined while its
 * directories exist, and what concerns the whole run is decided at the end, so the result is that
 * of a comparison of everything. For one thread at a time.
 *
 * @param <R> the report of the whole run
 */
public interface ComparisonInParts<R> {
  /**
   * Compares one part, and plans nothing. The part counts for the run only after {@link #accept}.
   *
   * @param fetched the directories that follow the request's own, as they are now
   */
  ComparisonReport compare(List<Path> fetched, Set<TopicPartition> part);

  /**
   * As {@link #compare}, but quicker, and with little more than the findings. If there is an error
   * or a warning, {@link #compareAgain} must follow.
   */
  ComparisonReport compareFirstRead(List<Path> fetched, Set<TopicPartition> part);

  /**
   * Compares the last part again after some of its partitions were fetched anew. The other
   * partitions keep their results, unless a finding can cite the replaced files.
   */
  ComparisonReport compareAgain(List<Path> fetched, Set<TopicPartition> replaced);

  /** Whether the last comparison has looked for a transaction in other partitions. */
  boolean hasAskedSiblings();

  /** Whether the last comparison has looked into {@code __transaction_state}, even in vain. */
  boolean hasAskedCoordinators();

  /** What the fetched partitions of {@code __transaction_state} could not answer. */
  StateQuestions openStateQuestions();

  /** Whether any committed offset could change the result of the last comparison. */
  boolean dependsOnGroups();

  /** Drops the last comparison and what it has read, because the evidence is about to grow. */
  void reject();

  /**
   * Makes the last comparison count, in place of any earlier one of its partitions.
   *
   * @return the partitions of earlier parts that must be compared again, because their answers rest
   *     on a statement of the operator that this part has refuted
   */
  List<TopicPartition> accept();

  /**
   * Compares what belongs to no part, and gives the result of the whole run.
   *
   * @param ofParts the partitions that belong to parts, even if the run has not come to all of them
   */
  Result<R> finish(List<Path> fetched, Set<TopicPartition> ofParts);
}
