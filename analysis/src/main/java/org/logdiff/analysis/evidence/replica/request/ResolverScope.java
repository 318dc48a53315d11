package org.logdiff.analysis.evidence.replica.request;

import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.select.ExcludedTopics;
import org.logdiff.format.TopicPartition;

/**
 * Which partitions a resolver is responsible for, if a run is compared part by part.
 *
 * @param isLast whether this resolver also judges the request as a whole, such as a name that
 *     matches no partition
 * @param elsewhere partitions that exist, although the directories may no longer have them
 * @param hasOtherResults whether the run has something to report even if nothing is compared here
 */
public record ResolverScope(
    Predicate<TopicPartition> includes,
    boolean isLast,
    Set<TopicPartition> elsewhere,
    boolean hasOtherResults) {
  /** Of a run that is not divided. */
  public static final ResolverScope WHOLE = rest(Set.of(), false);

  public ResolverScope without(ExcludedTopics excluded) {
    return new ResolverScope(
        includes.and(partition -> !excluded.has(partition)), isLast, elsewhere, hasOtherResults);
  }

  /** Of one part. */
  public static ResolverScope part(Set<TopicPartition> partitions) {
    return new ResolverScope(partitions::contains, false, Set.of(), true);
  }

  /** Of all that belongs to no part. */
  public static ResolverScope rest(Set<TopicPartition> elsewhere, boolean hasOtherResults) {
    return new ResolverScope(
        partition -> !elsewhere.contains(partition), true, elsewhere, hasOtherResults);
  }
}
