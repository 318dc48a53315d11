package org.logdiff.analysis.evidence.witness;

import java.util.BitSet;
import java.util.List;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Finds the entries that never became the coordinator's state. If an append times out, or the ISR
 * shrinks below its minimum meanwhile, the entry stays in the log, and the coordinator goes on from
 * the state before. Only a later entry shows that. Source: {@code
 * TransactionStateManager.appendTransactionToLog} and its callers, Kafka 4.2.1.
 *
 * <p>These do not count: an Ongoing entry that another start follows, a Prepare entry after which
 * the transaction goes on or is decided again, and an Empty entry that a lower epoch follows. A
 * repeated Complete entry counts once. A Prepare entry without its Complete entry is an outcome
 * only if it lies below a high watermark, or if all of several copies have it.
 */
final class FailedAppends {
  private FailedAppends() {}

  /** Returns the other entries of one producer id, which always include the last one. */
  static List<CoordinatorEntry> removedFrom(
      List<CoordinatorEntry> entries, ReadableOffsets readable) {
    BitSet kept = new BitSet();
    CoordinatorEntry next = null;
    for (int row = entries.size() - 1; row >= 0; row--) {
      CoordinatorEntry entry = entries.get(row);
      if (next == null || !hasFailed(entry, next, readable)) {
        kept.set(row);
        next = entry;
      }
    }
    return LazyList.select(entries, kept);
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
