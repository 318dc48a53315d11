package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ClusterListing;
import org.logdiff.live.ListedPartition;

/**
 * The partitions that one run compares.
 *
 * @param taken the most urgent first
 * @param overBudget those that no run with this budget can take
 * @param areSizesKnown if not, the run must count the bytes as they arrive
 */
record Choice(List<TopicPartition> taken, List<TopicPartition> overBudget, boolean areSizesKnown) {
  /** The ranks of the reasons for a {@link Recheck} lie between these two. */
  private static final int FOUND_BY_INTERRUPTED_RUN = -1;

  private static final int ROUTINE = Recheck.values().length;

  private record Candidate(ListedPartition partition, int rank, long lastTurnMs) {}

  /**
   * A failed comparison counts as a turn, or a topic that may not be read would always be first.
   * But it does not count if a replica that was outside the ISR has come back since.
   */
  private static long lastTurnMs(PartitionState state) {
    StoredVerdict verdict = state.verdict();
    boolean mayWorkNow =
        verdict.decidedAtMs() < verdict.triedAtMs()
            && state.history().absences().stream()
                .anyMatch(each -> each.endedMs().orElse(Long.MIN_VALUE) > verdict.triedAtMs());
    return mayWorkNow ? verdict.decidedAtMs() : verdict.triedAtMs();
  }

  /** Those that have more than one replica. */
  static List<ListedPartition> comparable(ClusterListing listing) {
    return listing.selected().stream().filter(each -> each.replicas().size() > 1).toList();
  }

  /**
   * A partition that does not fit into the rest of the budget is passed over for smaller ones. It
   * moves to the front with each such run.
   *
   * @param interruptedRunMs when a run with the same selection began that has not ended
   */
  static Choice of(
      ClusterListing listing,
      ClusterState state,
      StateSchedule.Limits limits,
      OptionalLong interruptedRunMs,
      long nowMs) {
    List<Candidate> candidates = new ArrayList<>();
    for (ListedPartition partition : comparable(listing)) {
      Optional<PartitionState> own = state.of(partition.name(), partition.topicId());
      if (own.isEmpty()) {
        candidates.add(new Candidate(partition, ROUTINE, StoredVerdict.NEVER));
        continue;
      }
      StoredVerdict verdict = own.get().verdict();
      int rank = Recheck.of(own.get()).map(Recheck::ordinal).orElse(ROUTINE);
      if (verdict.triedAtMs() >= interruptedRunMs.orElse(Long.MAX_VALUE)) {
        // Nobody has seen the interrupted run's findings, and the state has no proof and no plan.
        if (!verdict.findings().isEmpty()) {
          rank = FOUND_BY_INTERRUPTED_RUN;
        } else if (Standing.of(own.get(), nowMs - limits.maxAgeMs(), Set.of())
            == Standing.CONSISTENT) {
          continue;
        }
      }
      candidates.add(new Candidate(partition, rank, lastTurnMs(own.get())));
    }
    candidates.sort(
        Comparator.comparingInt(Candidate::rank).thenComparingLong(Candidate::lastTurnMs));
    long budgetBytes = limits.budgetBytes().orElse(Long.MAX_VALUE);
    long leftBytes = budgetBytes;
    boolean areSizesKnown = true;
    List<TopicPartition> taken = new ArrayList<>();
    List<TopicPartition> overBudget = new ArrayList<>();
    for (Candidate candidate : candidates) {
      OptionalLong bytes = candidate.partition().fetchBytes();
      if (bytes.orElse(0) > budgetBytes) {
        overBudget.add(candidate.partition().name());
      } else if (bytes.orElse(0) <= leftBytes) {
        taken.add(candidate.partition().name());
        leftBytes -= bytes.orElse(0);
        areSizesKnown &= bytes.isPresent();
      }
    }
    return new Choice(taken, overBudget, areSizesKnown);
  }
}
