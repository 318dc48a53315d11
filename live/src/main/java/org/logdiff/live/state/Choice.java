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
import org.logdiff.live.state.PartitionState.FetchedSize;

/**
 * The partitions that one run compares.
 *
 * @param taken the most urgent first
 * @param overBudget those that no run with this budget can take
 * @param postponed those that are left out because the broker of a replica is down
 * @param areSizesKnown if not, the run must count the bytes as they arrive
 */
record Choice(
    List<TopicPartition> taken,
    List<TopicPartition> overBudget,
    List<TopicPartition> postponed,
    boolean areSizesKnown) {
  /** The ranks of the reasons for a {@link Recheck} lie between these two. */
  private static final int FOUND_BY_INTERRUPTED_RUN = -1;

  private static final int ROUTINE = Recheck.values().length;

  /**
   * @param bytes that the budget must have left for the partition
   * @param unsizedOffsets its high watermark if nothing is known of its size, else 0
   */
  private record Candidate(
      ListedPartition partition, int rank, long lastTurnMs, long bytes, long unsizedOffsets) {}

  /**
   * A failed comparison counts as a turn, or a topic that may not be read would always be first.
   * But it does not count if a replica that was outside the ISR has come back since.
   */
  private static long lastTurnMs(PartitionState state) {
    StoredVerdict verdict = state.verdict();
    boolean mayWorkNow =
        verdict.decidedAtMs() < verdict.triedAtMs()
            && state.absences().stream()
                .anyMatch(each -> each.endedMs().orElse(Long.MIN_VALUE) > verdict.triedAtMs());
    return mayWorkNow ? verdict.decidedAtMs() : verdict.triedAtMs();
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
      StateSchedule.Request request,
      OptionalLong interruptedRunMs,
      long nowMs) {
    long budgetBytes = request.limits().budgetBytes().orElse(Long.MAX_VALUE);
    long oldestMs = nowMs - request.limits().maxAgeMs();
    Cadence cadence = state.cadence();
    List<Candidate> candidates = new ArrayList<>();
    List<TopicPartition> postponed = new ArrayList<>();
    for (ListedPartition partition : listing.selected()) {
      Optional<PartitionState> own = state.of(partition.name(), partition.topicId());
      StoredVerdict verdict = own.map(PartitionState::verdict).orElse(StoredVerdict.NONE);
      if (state.uncompactedTopics.has(partition.name(), partition.topicId())
          && request.scope().selection().takesAll()
          && !StateSchedule.isUnsettled(state, partition.name())) {
        continue; // it is listed only because its settings may not be read
      }
      // An only replica is read to learn whether it has the fault of a stored finding.
      if (partition.replicas().size() < 2 && verdict.findings().isEmpty()) {
        continue;
      }
      if (!listing.addresses().keySet().containsAll(partition.replicas())
          && canWait(partition.name(), verdict, request, oldestMs)) {
        postponed.add(partition.name());
        continue;
      }
      int rank =
          own.flatMap(each -> Recheck.of(each, cadence)).map(Recheck::ordinal).orElse(ROUTINE);
      if (verdict.triedAtMs() >= interruptedRunMs.orElse(Long.MAX_VALUE)) {
        // Nobody has seen the interrupted run's findings, and the state has no proof and no plan.
        if (!verdict.findings().isEmpty()) {
          rank = FOUND_BY_INTERRUPTED_RUN;
        } else if (Standing.of(own.get(), cadence, oldestMs, Set.of()) == Standing.CONSISTENT) {
          continue;
        }
      }
      FetchedSize size = own.map(PartitionState::size).orElse(FetchedSize.UNKNOWN);
      boolean isUnsized = partition.fetchBytes().isEmpty() && !size.isWhole();
      candidates.add(
          new Candidate(
              partition,
              rank,
              own.map(Choice::lastTurnMs).orElse(StoredVerdict.NEVER),
              partition.fetchBytes().orElse(expectedBytes(size, budgetBytes, oldestMs)),
              isUnsized ? own.map(each -> each.history().last().highWatermark()).orElse(0L) : 0));
    }
    candidates.sort(
        Comparator.comparingInt(Candidate::rank)
            .thenComparingLong(Candidate::lastTurnMs)
            .thenComparingLong(Candidate::unsizedOffsets));
    long leftBytes = budgetBytes;
    boolean areSizesKnown = true;
    List<TopicPartition> taken = new ArrayList<>();
    List<TopicPartition> overBudget = new ArrayList<>();
    for (Candidate candidate : candidates) {
      if (candidate.bytes() > budgetBytes) {
        overBudget.add(candidate.partition().name());
      } else if (candidate.bytes() <= leftBytes) {
        taken.add(candidate.partition().name());
        leftBytes -= candidate.bytes();
        areSizesKnown &= candidate.partition().fetchBytes().isPresent();
      }
    }
    return new Choice(taken, overBudget, postponed, areSizesKnown);
  }

  /**
   * Without one of its replicas, a partition cannot be found consistent. The other replicas are
   * still compared if somebody asks for just that, or if it costs no other partition its turn.
   */
  private static boolean canWait(
      TopicPartition name, StoredVerdict verdict, StateSchedule.Request request, long oldestMs) {
    boolean hasVerdict =
        verdict.decidedAtMs() != StoredVerdict.NEVER && verdict.decidedAtMs() >= oldestMs;
    return !request.hasDirectories()
        && !request.scope().selection().partitions().contains(name.toString())
        && (request.limits().budgetBytes().isPresent() || hasVerdict);
  }

  /**
   * A partition that has outgrown the rest of one budget gets twice that room in the next. One that
   * was larger than the whole budget is tried again after {@code --max-age}: it may have shrunk.
   */
  private static long expectedBytes(FetchedSize size, long budgetBytes, long oldestMs) {
    if (size.bytes() > budgetBytes) {
      return size.atMs() < oldestMs ? budgetBytes : size.bytes();
    }
    return size.isWhole() ? size.bytes() : Math.min(budgetBytes, 2 * size.bytes());
  }
}
