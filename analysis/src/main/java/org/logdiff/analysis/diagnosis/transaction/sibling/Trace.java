package org.logdiff.analysis.diagnosis.transaction.sibling;

import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * What one replica has of a transaction: data of one epoch without a gap in it, and the producer's
 * next full marker there.
 *
 * @param data null for a marker whose data is gone
 * @param marker null if none follows
 * @param isAdjacent whether no offset is missing between the two, so that the marker is the data's
 *     own
 */
public record Trace(
    TopicPartition partition, String broker, Data data, Marker marker, boolean isAdjacent) {
  /** Its timestamps are the producer's. */
  public record Data(
      short epoch,
      OffsetRange offsets,
      long firstMs,
      long lastMs,
      Place place,
      int lastLeaderEpoch) {}

  /**
   * @param followsGap whether markers may have been removed since the producer's batch before
   */
  public record Place(int leaderEpoch, int coordinatorEpoch, boolean followsGap) {}

  /** Its timestamp is a broker's. */
  public record Marker(
      boolean isCommit, short epoch, long offset, long timestampMs, Exhibit exhibit, Place place) {
    public String kind() {
      return isCommit ? "COMMIT" : "ABORT";
    }
  }

  boolean hasDataOf(int epoch) {
    return data != null && data.epoch == epoch;
  }

  boolean hasMarkerOf(int epoch) {
    return marker != null && marker.epoch == epoch;
  }

  /** As only the older protocol ends a transaction. */
  boolean isCommittedAtOwn(int epoch) {
    return hasDataOf(epoch) && hasMarkerOf(epoch) && marker.isCommit();
  }

  /** As protocol 2 ends each transaction, and the older one those of a producer that it fences. */
  boolean endsOneEpochAbove() {
    return data != null && hasMarkerOf(data.epoch + 1);
  }
}
