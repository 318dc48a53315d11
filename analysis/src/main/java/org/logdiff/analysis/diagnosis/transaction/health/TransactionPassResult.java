package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAllJudge;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ReplicaEnd;

/**
 * The result of a {@link TransactionPass}.
 *
 * @param damages how many parts of the log are unreadable
 * @param mayLackMarker whether the log has both transactions and gaps in its offsets
 * @param open the oldest first
 * @param ofPartition null if no transaction is counted
 */
public record TransactionPassResult(
    long logStartOffset,
    long logEndOffset,
    ReplicaAge age,
    long damages,
    boolean mayLackMarker,
    List<OpenData> open,
    List<AbortedData> aborted,
    HealthTally ofPartition,
    Map<Long, HealthTally> byProducer,
    List<InterruptedData> interrupted,
    ReplicaEnd end) {

  /** Without what only one replica of a partition has to contribute. */
  public TransactionPassResult onlyOpen(LeaderHistory history) {
    return new TransactionPassResult(
        logStartOffset,
        logEndOffset,
        age,
        damages,
        mayLackMarker,
        open,
        List.of(),
        null,
        Map.of(),
        LostOnAllJudge.suspects(interrupted, history),
        end);
  }
}
