package org.logdiff.analysis.evidence.witness.alignment;

import java.util.List;
import java.util.function.Predicate;

/**
 * One element of a coordinator's sequence of transactions, for one producer id and one partition.
 * The epochs do not fall along the sequence.
 *
 * @param index among all transactions of the producer id; -1 if the entries are missing
 * @param isCommit null if no entry has the decision
 * @param lowestEpoch that its data can have
 * @param markerEpoch -1 if no entry has the decision
 */
public record LoggedTransaction(
    Kind kind,
    int index,
    Boolean isCommit,
    int lowestEpoch,
    int highestEpoch,
    int markerEpoch,
    Protocol protocol,
    Times times) {

  /** How much the entries show. */
  public enum Kind {
    /** The transaction has added the partition. It need not have written to the partition. */
    REGISTERED,
    /** The entry with all of the transaction's partitions is missing. */
    MAY_BE_REGISTERED,
    /** Any number of transactions whose entries are compacted away or unreadable. */
    REMOVED,
    /** Any number of transactions that began after the coordinator's log was copied. */
    AFTER_COPY
  }

  /** Under transaction.version=2, a producer epoch has only one transaction (KIP-890). */
  public enum Protocol {
    OLDER,
    VERSION_2,
    /** An ABORT has the cluster's transaction.version, and not always the client's. */
    UNKNOWN
  }

  /**
   * By the coordinator's clock. An unknown time is replaced by a bound on the safe side.
   *
   * @param previousDecidedMs the producer sends no record of this transaction earlier
   * @param decided no marker is written earlier
   * @param completed no marker is written later
   * @param isComplete whether that is the time of a Complete entry
   * @param lifetimeMs from the start to the completion; the largest long unless one coordinator has
   *     noted both
   */
  public record Times(
      long previousDecidedMs,
      long startMs,
      Time decided,
      Time completed,
      boolean isComplete,
      long lifetimeMs) {}

  /** Each coordinator epoch may have the clock of another broker. */
  public record Time(int coordinatorEpoch, long ms) {
    // Far from any time, and still safe to subtract.
    public static final Time EARLIEST = new Time(Integer.MIN_VALUE, Long.MIN_VALUE / 4);
    public static final Time LATEST = new Time(Integer.MAX_VALUE, Long.MAX_VALUE / 4);

    long msIn(int epoch) {
      return coordinatorEpoch == epoch ? ms : coordinatorEpoch < epoch ? EARLIEST.ms : LATEST.ms;
    }
  }

  public boolean hasEntries() {
    return index >= 0;
  }

  public long decidedMs() {
    return times.decided().ms();
  }

  public long completedMs() {
    return times.completed().ms();
  }

  /** Whether the partition may have been due no marker at all. */
  boolean isOptional() {
    return kind != Kind.REGISTERED;
  }

  /** By the producer epoch and the marker's type. */
  boolean mayHaveWritten(ProducerBatch batch) {
    if (batch.isData() || isCommit == null) {
      // Brokers of Kafka 4.0.0 fenced with an ABORT two epochs above the data (KAFKA-19367).
      return lowestEpoch <= batch.epoch()
          && batch.epoch() <= highestEpoch + (batch.isData() ? 0 : 2);
    }
    return batch.epoch() == markerEpoch
        && batch.type() != (isCommit ? ProducerBatch.Type.ABORT : ProducerBatch.Type.COMMIT);
  }

  /** The position of the first element with a property that all later elements have too. */
  public static int firstWith(
      List<LoggedTransaction> sequence, Predicate<LoggedTransaction> property) {
    int low = 0;
    for (int high = sequence.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (property.test(sequence.get(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
