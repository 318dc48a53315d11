package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;
import org.logdiff.analysis.evidence.replica.key.CatchUp;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * Decides what becomes of a transaction that is open at the end of a lagging replica, once that
 * replica catches up. A leader's higher log start offset removes the data but ends no transaction,
 * unless it lies above the follower's log end and so empties the follower. The last stable offset
 * is then stuck at the log start until the producer's next marker (docs/internals/semantics.md, 4
 * and 5.2). Source: {@code UnifiedLog.maybeIncrementLogStartOffset}, {@code
 * maybeIncrementFirstUnstableOffset}, Kafka 4.4.0.
 *
 * <p>A marker that is gone is only at risk if a source would make the replica discard its whole
 * log, or if a source's log start would remove the data and that source has a later marker of the
 * producer.
 *
 * <p>No replica may have an end, while the replica has yet to fetch a later marker that contradicts
 * the proven or decided outcome. The marker is then gone before the catch-up if all its possible
 * offsets are beyond the log end. Otherwise it is a lost marker with both causes.
 */
public final class MarkerCatchUp {
  private final TransactionLedger ledger;
  private final List<ReplicaRange> ranges;
  private final CatchUp catchUp;

  public MarkerCatchUp(TransactionLedger ledger, List<ReplicaRange> ranges) {
    this.ledger = ledger;
    this.ranges = List.copyOf(ranges);
    this.catchUp = new CatchUp(ranges);
  }

  /**
   * Whether a replica could give another the log past the end of a part, and would leave it with
   * the harm if it had not that end.
   *
   * @param offset of the end, at or past the log end of the one that is behind
   */
  public boolean isSource(int source, int behind, TransactionPart part, long offset) {
    return source != behind
        && !ranges.get(behind).wasReadEarlier()
        && ranges.get(source).end() > offset
        && catchUp.canLead(source)
        && !heals(source, behind, part, offset);
  }

  /** Whether any replica would. */
  public boolean hasSource(int behind, TransactionPart part, long offset) {
    for (int y = 0; y < ranges.size(); y++) {
      if (isSource(y, behind, part, offset)) {
        return true;
      }
    }
    return false;
  }

  /** Whether one that could lead, and is as long, would take the harm away without that end. */
  public boolean mayBeHealed(int behind, TransactionPart part, long offset) {
    for (int y = 0; y < ranges.size(); y++) {
      if (y != behind
          && ranges.get(y).end() >= ranges.get(behind).end()
          && catchUp.canLead(y)
          && heals(y, behind, part, offset)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a replica's log start takes all the data away, and either the other is emptied by it or
   * a later marker ends what is left of the transaction. Damage can hide such a marker.
   */
  private boolean heals(int source, int behind, TransactionPart part, long offset) {
    long start = ranges.get(source).start();
    return start > part.lastOffsetOn(behind)
        && (start > ranges.get(behind).end()
            || ledger.hasEndAbove(source, part.producerId(), offset)
            || ranges.get(source).mayHideAtOrAbove(offset));
  }

  /**
   * Replicas whose log start takes the data of a part away from one that is behind, and leaves the
   * transaction open there.
   *
   * @return bit r set for each such replica r
   */
  public int leavingOpenBelowLogStart(int behind, TransactionPart part, long offset) {
    int mask = 0;
    for (int y = 0; y < ranges.size(); y++) {
      boolean isBelow = ranges.get(y).start() > part.lastOffsetOn(behind);
      mask |= isBelow && isSource(y, behind, part, offset) ? 1 << y : 0;
    }
    return mask;
  }
}
