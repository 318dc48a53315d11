package org.logdiff.analysis.transaction.leaderless;

import java.util.List;

/** The markers that one replica shows to be lost on all replicas. */
public record ReplicaLosses(ReplicaEnd end, List<LostOnAll> losses) {
  /**
   * Whether a loss is open here only because this replica has yet to fetch the producer's later
   * marker. The other replica then shows the real effect.
   */
  public boolean isEndedOn(ReplicaLosses other, LostOnAll loss) {
    return loss.isOpen()
        && end.isContinuedBy(other.end)
        && other.losses.stream()
            .anyMatch(
                each ->
                    loss.isSame(each)
                        && each.isProven()
                        && each.nextMarker() != null
                        && each.nextMarker().offset() >= end.logEndOffset());
  }
}
