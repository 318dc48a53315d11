package org.logdiff.analysis.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.sibling.Siblings;
import org.logdiff.analysis.witness.MarkerTime;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;

/**
 * What {@code __transaction_state} in the given log dirs says, read once and only when a
 * transaction is open somewhere. Several threads may ask.
 */
final class Coordinator {
  /**
   * All markers of a transaction are taken to be written so soon after the first:
   * request.timeout.ms.
   */
  private static final long MARKERS_APART_MS = 30_000;

  private final List<Path> logDirs;
  private final Siblings siblings;
  private TransactionCoordinatorLog log;

  Coordinator(List<Path> logDirs, BrokerNames names) {
    this.logDirs = List.copyOf(logDirs);
    siblings = Siblings.in(logDirs, names);
  }

  /**
   * That a coordinator ended a transaction and had all its markers written.
   *
   * @param completedMs by the coordinator's clock, milliseconds
   * @param isCommit false if the outcome is not known
   * @param markerTime null if the coordinator's log does not tell
   */
  record Ended(
      String statement,
      List<String> assumptions,
      List<Exhibit> exhibits,
      long completedMs,
      boolean isCommit,
      MarkerTime markerTime) {}

  /**
   * How the transaction ended that a producer has open; empty if the coordinator leaves it open.
   */
  synchronized Optional<Ended> endOf(
      ProducerReplay.State producer, TopicPartition partition, long logEndMs) {
    if (log == null) {
      log = TransactionCoordinatorLog.read(logDirs, producerId -> true);
    }
    return log.outcomeOf(
            producer.producerId,
            producer.openEpoch,
            producer.openFirstTimestamp,
            producer.openLastTimestamp,
            partition,
            () -> producer.speaksProtocol2)
        .filter(outcome -> outcome.markerTime().isPresent())
        .filter(outcome -> outcome.markerTime().get().completedMs().isPresent())
        .filter(outcome -> !mayBeOlderThanData(outcome.markerTime().get(), producer))
        .map(
            outcome ->
                new Ended(
                    outcome.statement(),
                    outcome.assumptions(),
                    outcome.exhibits(),
                    outcome.markerTime().get().completedMs().getAsLong(),
                    outcome.isCommit(),
                    outcome.markerTime().get()))
        .or(
            () ->
                log.endOfEpoch(producer.producerId, producer.openEpoch)
                    .map(
                        entry ->
                            new Ended(
                                entry.statement(),
                                List.of(),
                                entry.exhibits(),
                                entry.timestampMs(),
                                false,
                                null)))
        .or(() -> bySiblings(producer, partition, logEndMs));
  }

  /**
   * Data that follows the marker of the coordinator's last transaction may be that of the next one,
   * unless the coordinator's log goes on after the data.
   */
  private boolean mayBeOlderThanData(MarkerTime ended, ProducerReplay.State producer) {
    return producer.endOffset != ProducerReplay.NONE
        && producer.endTimestamp >= ended.decidedMs()
        && log.endOfEpoch(producer.producerId, producer.openEpoch).isEmpty()
        && log.currentAsOfMs(producer.producerId)
            <= Math.max(producer.endTimestamp, producer.openLastTimestamp)
                + TransactionCoordinatorLog.DELIVERY_MS;
  }

  /** What of it could not be read. */
  synchronized List<NotExamined> notes() {
    return log == null ? List.of() : log.notes();
  }

  /**
   * Asked only if the log has gone on for long enough, which a running transaction's seldom has.
   */
  private Optional<Ended> bySiblings(
      ProducerReplay.State producer, TopicPartition partition, long logEndMs) {
    return logEndMs - producer.openLastTimestamp <= MARKERS_APART_MS
            || !log.of(producer.producerId).isEmpty()
        ? Optional.empty()
        : siblings
            .ask(partition, producer.producerId, producer.openEpoch, producer.openLastTimestamp)
            .filter(answer -> answer.decision().confidence() != Confidence.INFERRED)
            .map(
                answer ->
                    new Ended(
                        answer.decision().text(),
                        List.of("all markers of a transaction are written within 30 seconds"),
                        answer.decision().exhibits(),
                        answer.markerMs() + MARKERS_APART_MS,
                        answer.decision().isCommit(),
                        null));
  }
}
