package org.logdiff.live.state;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.fetched.ObservedHistory;

/**
 * All that is remembered of one partition.
 *
 * @param openTransactions those that were open on all replicas when they were last asked; empty if
 *     they were never asked
 */
public record PartitionState(
    ObservedHistory history, StoredVerdict verdict, Optional<List<OpenSince>> openTransactions) {

  /** A transaction, and the time since which it is known to be open. */
  public record OpenSince(long producerId, long firstOffset, long sinceMs) {}

  PartitionState with(ObservedHistory other) {
    return new PartitionState(other, verdict, openTransactions);
  }

  PartitionState with(StoredVerdict other) {
    return new PartitionState(history, other, openTransactions);
  }

  PartitionState withOpen(List<OpenSince> others) {
    return new PartitionState(history, verdict, Optional.of(List.copyOf(others)));
  }
}
