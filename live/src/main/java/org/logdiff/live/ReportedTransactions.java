package org.logdiff.live;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.format.TopicPartition;

/**
 * The transactions that the replicas in the ISR report as open.
 *
 * @param stuck open on a replica whose log has passed the end of the transaction on another one
 * @param openOnAll open on every replica that has answered
 * @param openOnSome open on only some replicas, whether stuck or just ending
 * @param unanswered the partitions of which a replica has not answered, by the reason
 */
public record ReportedTransactions(
    List<Transaction> stuck,
    List<Transaction> openOnAll,
    List<Transaction> openOnSome,
    Map<Unanswered, Set<TopicPartition>> unanswered) {

  /**
   * @param lastTimestampMs of its last record, by the producer's clock; -1 if unknown
   * @param openOn node ids
   * @param endedOn node ids of the replicas that have passed its first offset and do not report it
   */
  public record Transaction(
      TopicPartition partition,
      long producerId,
      long firstOffset,
      long lastTimestampMs,
      List<Integer> openOn,
      List<Integer> endedOn) {}

  /**
   * @param why a clause
   * @param isUnsupported whether the broker is too old to answer, so that no later run will know
   *     more
   */
  public record Unanswered(String why, boolean isUnsupported) {}
}
