package org.logdiff.analysis.transaction.leaderless;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The markers that one replica shows to be lost on all replicas.
 *
 * @param suspects the data among which the losses were found
 */
public record ReplicaLosses(
    ReplicaEnd end, List<InterruptedData> suspects, List<LostOnAll> losses) {
  /**
   * Whether a loss is open here only because this replica has yet to fetch the producer's later
   * marker. That marker has the right type, or the other replica shows its effect.
   */
  public boolean isEndedOn(ReplicaLosses other, LostOnAll loss) {
    return loss.isOpen()
        && end.isContinuedBy(other.end)
        && other.markersAfter(loss).anyMatch(marker -> marker.offset() >= end.logEndOffset());
  }

  private Stream<InterruptedData.Marker> markersAfter(LostOnAll loss) {
    return Stream.concat(
        losses.stream()
            .filter(each -> loss.isSame(each) && each.isProven())
            .map(LostOnAll::nextMarker)
            .filter(Objects::nonNull),
        suspects.stream()
            .filter(
                data ->
                    data.producerId() == loss.producerId()
                        && !data.isOpen()
                        && data.isOpenAt(loss.offsets().last()))
            .map(InterruptedData::nextMarker)
            .filter(marker -> Boolean.valueOf(marker.isCommit()).equals(loss.isCommit())));
  }
}
