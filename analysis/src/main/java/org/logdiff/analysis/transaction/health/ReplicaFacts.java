package org.logdiff.analysis.transaction.health;

import java.util.List;
import java.util.Map;

/**
 * The result of a {@link TransactionPass}.
 *
 * @param asOfMs up to when the replica is known to have everything, by a broker's clock or by the
 *     time of a fetch; -1 if that is unknown
 * @param lastDataMs the timestamp of its last data batch; -1 if there is none or it is in the
 *     future
 * @param damages how many parts of the log are unreadable
 * @param open the oldest first
 * @param ofPartition null if no transaction is counted
 */
public record ReplicaFacts(
    long logStartOffset,
    long logEndOffset,
    long asOfMs,
    long lastDataMs,
    long damages,
    List<OpenData> open,
    List<AbortedData> aborted,
    Tally ofPartition,
    Map<Long, Tally> byProducer) {

  /** Without what only one replica of a partition has to contribute. */
  public ReplicaFacts onlyOpen() {
    return new ReplicaFacts(
        logStartOffset, logEndOffset, asOfMs, lastDataMs, damages, open, List.of(), null, Map.of());
  }
}
