package org.logdiff.analysis.witness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Finds the entries that never became the coordinator's state. If an append times out, or the ISR
 * shrinks below its minimum meanwhile, the entry stays in the log, and the coordinator goes on from
 * the state before. Only a later entry shows that. Source: {@code
 * TransactionStateManager.appendTransactionToLog} and its callers, Kafka 4.2.1.
 */
final class FailedAppends {
  private FailedAppends() {}

  /** Returns the other entries of one producer id, which always include the last one. */
  static List<CoordinatorEntry> removedFrom(
      List<CoordinatorEntry> entries, ReadableOffsets readable) {
    List<CoordinatorEntry> kept = new ArrayList<>(entries.size());
    for (int row = entries.size() - 1; row >= 0; row--) {
      CoordinatorEntry entry = entries.get(row);
      if (kept.isEmpty() || !hasFailed(entry, kept.get(kept.size() - 1), readable)) {
        kept.add(entry);
      }
    }
    Collections.reverse(kept);
    return kept;
  }

  private static boolean hasFailed(
      CoordinatorEntry entry, CoordinatorEntry next, ReadableOffsets readable) {
    boolean isSameTransaction =
        next.status() != TransactionStatus.EMPTY && next.startMs() == entry.startMs();
    // Another coordinator would have loaded the entry, and ended its transaction.
    boolean isNeverEnded =
        !isSameTransaction
            && next.leaderEpoch() == entry.leaderEpoch()
            && readable.containsAll(entry.offset(), next.offset());
    return switch (entry.status()) {
      // The earlier instance of the producer was not fenced.
      case EMPTY ->
          next.producerId() == entry.producerId() && next.producerEpoch() < entry.producerEpoch();
      case ONGOING -> isNeverEnded;
      // With transaction.version=2, the abort of no partition has a start time of its own.
      case PREPARE_COMMIT, PREPARE_ABORT ->
          isSameTransaction
              ? !next.status().isComplete()
              : isNeverEnded && entry.partitions().isEmpty();
      // A Complete entry is true even if its append fails, and the coordinator repeats it.
      default -> false;
    };
  }
}
