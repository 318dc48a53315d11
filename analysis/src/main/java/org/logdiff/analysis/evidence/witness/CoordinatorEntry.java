package org.logdiff.analysis.evidence.witness;

import java.util.List;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionStatus;
import org.logdiff.format.privacy.Shown;

/**
 * One record of {@code __transaction_state}: what the coordinator wrote at a change, and where.
 *
 * @param log the partition of {@code __transaction_state}
 * @param offset log offset in that partition
 * @param leaderEpoch of the batch
 * @param timestampMs when the coordinator appended it, by its own clock
 * @param isReplicated whether it lies below a high watermark, or several log dirs have it and no
 *     copy ends before it. A checkpointed high watermark is some seconds old
 * @param sightings each log dir's copy, at least one
 */
public record CoordinatorEntry(
    TopicPartition log,
    long offset,
    int leaderEpoch,
    long timestampMs,
    TransactionLogRecord.State state,
    boolean isReplicated,
    List<Sighting> sightings) {
  public CoordinatorEntry {
    sightings = List.copyOf(sightings);
  }

  public String transactionalId() {
    return state.transactionalId();
  }

  public long producerId() {
    return state.producerId();
  }

  public short producerEpoch() {
    return state.producerEpoch();
  }

  public TransactionStatus status() {
    return state.status();
  }

  /** Milliseconds, by the coordinator's clock. */
  public long lastUpdateMs() {
    return state.lastUpdateTimestampMs();
  }

  /** When the transaction started, milliseconds by the coordinator's clock; -1 for none yet. */
  public long startMs() {
    return state.startTimestampMs();
  }

  /** What the transaction has written to so far; empty once all markers are written. */
  public List<TopicPartition> partitions() {
    return state.partitions();
  }

  /**
   * Whether all transactions of a producer epoch had ended by then, and had their markers written.
   * A PREPARE can be of a higher epoch while markers are still to be written.
   *
   * @param earlierProducerId this entry's, or the one that its transactional id had before
   */
  public boolean isAfterEpoch(long earlierProducerId, short epoch) {
    return (producerId() != earlierProducerId || producerEpoch() > epoch) && !status().isPrepare();
  }

  /** Whether it says that a transaction is running which writes to a partition. */
  public boolean isOngoingIn(TopicPartition partition) {
    return status() == TransactionStatus.ONGOING && partitions().contains(partition);
  }

  /**
   * From when on the coordinator aborts the transaction; {@code Long.MAX_VALUE} for one of
   * two-phase commit, which has no timeout. Source: {@code
   * TransactionStateManager.timedOutTransactions}, Kafka 3.9.1, and {@code
   * TransactionMetadata.isDistributedTwoPhaseCommitTxn}, Kafka 4.4.0.
   */
  public long timeoutAtMs() {
    return state.timeoutMs() == Integer.MAX_VALUE ? Long.MAX_VALUE : startMs() + state.timeoutMs();
  }

  /** Where it lies in one of the log dirs. */
  public List<Exhibit> exhibits() {
    return sightings.stream()
        .limit(1)
        .map(sighting ->
            new Exhibit(
                Shown.fileName(sighting.logDir()),
                sighting.file(),
                sighting.position(),
                sighting.length(),
                offset,
                "the coordinator: " + status()))
        .toList();
  }

  /** What it says of the producer's epoch, as the beginning of a sentence. */
  public String statement() {
    return "the transaction coordinator's log has %s for producer %d at epoch %d (transactional id %s)"
        .formatted(
            status(), producerId(), producerEpoch(), Shown.transactionalId(transactionalId()));
  }

  /**
   * Whether it was written by the rules of transaction protocol 2, under which an end raises the
   * epoch. That is the client's protocol only in ONGOING and in a COMMIT: a coordinator that aborts
   * by itself notes the cluster's {@code transaction.version}, and EMPTY repeats the entry before.
   */
  public boolean speaksProtocol2() {
    return state.clientTransactionVersion() >= 2;
  }
}
