package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.witness.alignment.AlignmentBudget;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.TopicPartition;

/** What the transaction coordinator's log says of a producer's transaction. */
public interface CoordinatorWord {
  /** No such log was given. */
  CoordinatorWord SILENT = (producerId, epoch, first, last) -> Optional.empty();

  /**
   * How a transaction ended, if that is proven.
   *
   * @param dataEpoch the producer epoch of its data
   * @param firstTimestamp of its data, milliseconds
   * @param lastTimestamp of its data, milliseconds
   */
  Optional<Decision> decision(
      long producerId, short dataEpoch, long firstTimestamp, long lastTimestamp);

  /**
   * As {@link #decision}, for data that is still in the partition.
   *
   * @param markerMs the timestamp of a COMMIT of the data's epoch below the data; -1 for none
   */
  default Optional<Decision> decisionAfter(long markerMs, long producerId, ProducerBatch data) {
    return decision(producerId, data.epoch(), data.firstMs(), data.lastMs());
  }

  /** As {@link #decision}, by the order of the producer's batches around the data too. */
  default Optional<Decision> decisionAmong(
      List<ProducerBatch> batches, long producerId, ProducerBatch data, AlignmentBudget budget) {
    return Optional.empty();
  }

  /**
   * That a transaction has ended, in whichever way; empty if it may be running.
   *
   * @param lastTimestamp of its data, milliseconds
   */
  default Optional<Ended> ended(long producerId, short dataEpoch, long lastTimestamp) {
    return Optional.empty();
  }

  /**
   * What other partitions have of the records that a producer wrote at the same time as some data.
   *
   * @param endMs about when the transaction ended, by a broker's clock
   * @param partitions that are worth reading; none for those of the same topic
   */
  default List<Neighbour> neighboursOf(
      long producerId, ProducerBatch data, long endMs, Set<TopicPartition> partitions) {
    return List.of();
  }

  /**
   * The marker after those records of another partition whose timestamps are nearest to the data's.
   * One producer has set all of these timestamps, so no skew matters.
   *
   * @param distanceMs between the two ranges of timestamps; negative if they overlap
   * @param mayReplaceOther whether that partition may have skipped a marker before this one
   * @param text a clause
   */
  record Neighbour(
      boolean isCommit, long distanceMs, boolean mayReplaceOther, String text, Exhibit exhibit) {}

  /** About the transaction whose last data has this producer epoch and this timestamp. */
  record Question(long producerId, short epoch, long lastMs) {}

  /**
   * Announces decisions that will be asked for, to a source that finds several as quickly as one.
   */
  default void prepare(List<Question> questions) {}

  /**
   * When a producer's aborted transactions in the partition were ended, as far as entries are left.
   */
  default Stream<EndTime> abortTimes(long producerId) {
    return Stream.empty();
  }

  /** By the coordinator's clock. */
  record EndTime(long decidedMs, long completedMs) {}

  /** The transactional id of a producer; empty if no entry about the producer is left. */
  default Optional<String> transactionalId(long producerId) {
    return Optional.empty();
  }

  /** Whether files of this source that may have the producer are known not to be given. */
  default boolean mayBeElsewhere(long producerId) {
    return false;
  }

  /**
   * @param text what the coordinator's log has, for the reader
   * @param byMs when all markers had been written, by the coordinator's clock
   */
  record Ended(String text, long byMs, List<Exhibit> exhibits) {}

  /**
   * A decision of the coordinator.
   *
   * @param isCommit COMMIT, or else ABORT
   * @param text where it stands and what it says, for the reader
   * @param confidence how it is known that it speaks of this transaction
   * @param assumptions what that rests on
   * @param decidedMs when the end was decided, milliseconds by the coordinator's clock; empty if
   *     unknown
   * @param completedMs when the coordinator noted that all markers are written; empty if unknown
   */
  record Decision(
      boolean isCommit,
      String text,
      Confidence confidence,
      List<String> assumptions,
      List<Exhibit> exhibits,
      OptionalLong decidedMs,
      OptionalLong completedMs) {}
}
