package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.RecordViews;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * The states that the sieve keeps of a key. A view is one state for each replica: the latest record
 * of the key among certain records.
 *
 * <ol>
 *   <li>The records that count for certain, whatever the replica's own log says.
 *   <li>If there are transactions: also those of transactions without a proven outcome.
 *   <li>If there are transactions: those that count by the replica's own markers.
 *   <li>If a transaction is open on all replicas: the records of view 3 that {@code read_committed}
 *       consumers get until it ends.
 *   <li>For {@link UnsupersededRecords}: the records of view 3 that a cleaner has seen. Without
 *       view 4, this one takes its place.
 * </ol>
 */
final class KeyViews implements RecordViews {
  private static final long ALL = -1;

  private final ReplicaRange[] ranges;
  private final int replicas;
  private final PartitionTransactions transactions;
  private final boolean hasTransactions;
  private final long stableEnd;
  private final long mappedEnd;

  // The offsets that all ranges cover.
  private final long commonStart;
  private final long commonEnd;

  /**
   * @param stableEnd the highest last stable offset; {@code MAX_VALUE} if no record lies beyond it
   * @param mappedEnd see {@link UnsupersededRecords#mappedEnd}
   */
  KeyViews(
      List<ReplicaRange> ranges,
      PartitionTransactions transactions,
      boolean hasTransactions,
      long stableEnd,
      long mappedEnd) {
    this.ranges = ranges.toArray(ReplicaRange[]::new);
    this.transactions = transactions;
    this.hasTransactions = hasTransactions;
    this.stableEnd = stableEnd;
    replicas = ranges.size();
    this.mappedEnd = countOfLatest() + replicas <= Long.SIZE ? mappedEnd : 0;
    commonStart = ranges.stream().mapToLong(ReplicaRange::start).max().orElseThrow();
    commonEnd = ranges.stream().mapToLong(ReplicaRange::end).min().orElseThrow();
  }

  /** The states of a key in all views. */
  @Override
  public int count() {
    return countOfLatest() + (mappedEnd > 0 ? replicas : 0);
  }

  /** The states in the views 1 to 4. */
  int countOfLatest() {
    return (hasTransactions ? (stableEnd == Long.MAX_VALUE ? 3 : 4) : 1) * replicas;
  }

  @Override
  public long ofTransactional(long producerId, long baseOffset, long lastOffset) {
    if (!hasTransactions) {
      return ALL;
    }
    return switch (transactions.of(producerId, baseOffset)) {
      case COMMITTED -> ALL;
      case UNPROVEN -> {
        int each = (1 << replicas) - 1;
        int committing = transactions.committingOn(producerId, baseOffset);
        boolean isProven =
            transactions.ledger().of(producerId, baseOffset) == Outcomes.Outcome.COMMITTED;
        yield mask(isProven ? each : 0, each, committing, committing, committing);
      }
      case ABORTED, OPEN -> 0;
    };
  }

  @Override
  public long ofNonTransactional(long offset) {
    return ALL;
  }

  @Override
  public long ofHolders(int holders, long offset) {
    int counting =
        commonStart <= offset && offset < commonEnd ? holders : holders & covering(offset);
    return hasTransactions
        ? mask(
            counting,
            counting,
            counting,
            stableEnd != Long.MAX_VALUE && offset < stableEnd ? counting : 0,
            offset < mappedEnd ? counting : 0)
        : counting;
  }

  private int covering(long offset) {
    int mask = 0;
    for (int r = 0; r < replicas; r++) {
      mask |= ranges[r].covers(offset) ? 1 << r : 0;
    }
    return mask;
  }

  private long mask(long certain, long asCommitted, long byOwnMarkers, long stable, long mapped) {
    return certain
        | asCommitted << replicas
        | byOwnMarkers << 2 * replicas
        | (stableEnd == Long.MAX_VALUE ? 0 : stable << 3 * replicas)
        | mapped << countOfLatest();
  }

  @Override
  public boolean wantsOnlyLacked() {
    return true;
  }

  @Override
  public long state(long offset, boolean isTombstone, int holders) {
    return KeyState.of(offset, isTombstone);
  }
}
