package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * One transaction as its coordinator noted it: the entries of one producer id that share a start
 * time, from ONGOING over PREPARE to COMPLETE. Cleaning may have removed the earlier ones.
 *
 * <p>Of its epoch: ONGOING carries that of the data. Under protocol 2 PREPARE and COMPLETE carry
 * one more, and so does the marker. Under the older protocol they carry the data's, unless the
 * coordinator has fenced the producer (a timeout, or a new instance of it): then the ABORT carries
 * one more. With {@code transaction.version=2}, brokers of 4.0.0 fenced any client with two more
 * (KAFKA-19367). Source: {@code
 * org.apache.kafka.coordinator.transaction.TransactionMetadata.prepareAbortOrCommit}, {@code
 * prepareFenceProducerEpoch}, Kafka 4.4.0; checked against records of its brokers.
 *
 * <p>An entry at epoch E was written as follows ({@code TransactionCoordinator} of Kafka 3.9.1,
 * 4.0.0, 4.0.2 and 4.2.1). "Version" is its {@code clientTransactionVersion}, which brokers before
 * 4.0 do not write.
 *
 * <ul>
 *   <li>Empty. Version: that of the entry before. Written for: InitProducerId. Speaks of: no
 *       transaction; those of lower epochs have ended.
 *   <li>Ongoing. Version: the client's. Written for: a partition that is added. Epoch of the data:
 *       E. Speaks of: one transaction, and tells its protocol.
 *   <li>PrepareCommit, CompleteCommit. Version: below 2. Written for: a client of the older
 *       protocol. Epoch of the data: E. Speaks of: one of the transactions of that epoch.
 *   <li>Likewise. Version: 2. Written for: a client of protocol 2. Epoch of the data: E-1. Speaks
 *       of: the only transaction of that epoch.
 *   <li>PrepareAbort, CompleteAbort. Version: below 2. Written for: an older client's abort; or a
 *       timeout or fence, below {@code transaction.version=2}. Epoch of the data: E; E-1. Speaks
 *       of: one of the transactions of that epoch.
 *   <li>Likewise. Version: 2. Written for: an abort under protocol 2, perhaps of nothing; or a
 *       timeout or fence of any client with {@code transaction.version=2}. Epoch of the data: E-1;
 *       E-2 after a timeout or fence by 4.0.0. Speaks of: the last transaction of that epoch, and
 *       not its protocol.
 *   <li>CompleteCommit, CompleteAbort at 0 of a new producer id. Version: 2. Written for: an end
 *       under protocol 2 that used up the epochs. Epoch of the data: 32766, of the previous id.
 *       Speaks of: that transaction, if the entry names the previous id, as those of 4.4.0 do.
 * </ul>
 *
 * @param producerId of the data
 * @param entries in order, at least one
 */
public record CoordinatorTransaction(long producerId, List<CoordinatorEntry> entries) {
  public CoordinatorTransaction {
    entries = List.copyOf(entries);
  }

  public String transactionalId() {
    return first().transactionalId();
  }

  /** Milliseconds by the coordinator's clock. */
  public long startMs() {
    return first().startMs();
  }

  CoordinatorEntry first() {
    return entries.get(0);
  }

  /** The entry of the last change of state. The repetitions of a Complete entry change nothing. */
  CoordinatorEntry last() {
    int row = entries.size() - 1;
    while (row > 0 && entries.get(row - 1).status().isComplete()) {
      row--;
    }
    return entries.get(row);
  }

  /**
   * How it ended: true for COMMIT, false for ABORT; empty while it is not decided. A Prepare entry
   * decides nothing until it is replicated, because its append can fail ({@code FailedAppends}),
   * and the next coordinator may lack it.
   */
  public Optional<Boolean> isCommit() {
    CoordinatorEntry last = last();
    return last.status()
        .isCommit()
        .filter(any -> last.status().isComplete() || last.isReplicated());
  }

  /** When its markers were written; empty while the end is not decided. */
  public Optional<MarkerTime> markerTime() {
    return isCommit().map(end -> new MarkerTime(decidedMs(), completedMs()));
  }

  private long decidedMs() {
    return prepare().orElse(last()).lastUpdateMs();
  }

  Optional<CoordinatorEntry> prepare() {
    for (CoordinatorEntry entry : entries) {
      if (entry.status().isPrepare()) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  private OptionalLong completedMs() {
    return last().status().isComplete()
        ? OptionalLong.of(last().timestampMs())
        : OptionalLong.empty();
  }

  /** The epochs that its data can have. One, if an ONGOING is left. */
  public List<Short> dataEpochs() {
    if (first().status() == TransactionStatus.ONGOING) {
      return List.of(first().producerEpoch());
    }
    CoordinatorEntry end = first();
    if (end.producerId() != producerId) {
      // The epochs were used up: the end moved on to the next producer id, at epoch 0.
      return List.of((short) (Short.MAX_VALUE - 1), Short.MAX_VALUE);
    }
    int lowest = end.producerEpoch();
    int highest = end.producerEpoch();
    boolean isCommit = end.status().isCommit().orElse(false);
    if (end.speaksProtocol2()) {
      lowest -= isCommit ? 1 : 2;
      highest -= isCommit || end.producerEpoch() < Short.MAX_VALUE ? 1 : 0;
    } else {
      lowest -= isCommit ? 0 : 1;
    }
    List<Short> epochs = new ArrayList<>();
    for (int epoch = Math.max(0, lowest); epoch <= highest; epoch++) {
      epochs.add((short) epoch);
    }
    return epochs;
  }

  /**
   * What it has written to, as PREPARE lists it; empty if that entry is not there. ONGOING lists
   * what was known so far, and COMPLETE nothing.
   */
  public Optional<List<TopicPartition>> partitions() {
    return prepare().map(CoordinatorEntry::partitions);
  }

  /** Whether it may have written to a partition. */
  boolean mayHold(TopicPartition partition) {
    return partitions().map(known -> known.contains(partition)).orElse(true);
  }

  /**
   * Whether its client spoke protocol 2; empty if only an ABORT of that version is left, which the
   * coordinator also writes when it times out or fences a client of the older protocol. Source:
   * {@code TransactionCoordinator.abortTimedOutTransactions} and {@code handleInitProducerId},
   * Kafka 4.0.2 and 4.2.1.
   */
  Optional<Boolean> clientSpeaksProtocol2() {
    CoordinatorEntry first = first();
    boolean isAbort = !first.status().isCommit().orElse(true);
    return isAbort && first.speaksProtocol2()
        ? Optional.empty()
        : Optional.of(first.speaksProtocol2());
  }
}
