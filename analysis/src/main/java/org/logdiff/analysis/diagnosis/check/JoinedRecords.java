package org.logdiff.analysis.diagnosis.check;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.diagnosis.transaction.health.BatchAfterAbort;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptionScan;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.RecordBatchHeader;

/** Open records that the marker of their producer's later transaction will decide. */
final class JoinedRecords {
  private final LongUnaryOperator startMsOf;

  /** The producers that have begun a transaction since a broker last put a time into the log. */
  private final List<Long> justBegun = new ArrayList<>();

  /** By producer id, a broker's first time after the first batch of the latest transaction. */
  private final Map<Long, Long> begunByMs = new HashMap<>();

  /**
   * @param startMsOf see {@code Outlooks.startMsOfOlderClient}
   */
  JoinedRecords(LongUnaryOperator startMsOf) {
    this.startMsOf = startMsOf;
  }

  /**
   * Takes a transactional batch.
   *
   * @param before null for a new producer
   */
  void batch(RecordBatchHeader header, ProducerState before) {
    if (!header.isControl() && (before == null || !before.isOpen())) {
      justBegun.add(header.producerId());
    }
    if (header.isControl() || header.isLogAppendTime()) {

      justBegun.forEach(producerId -> begunByMs.put(producerId, header.maxTimestamp()));
      justBegun.clear();
    }
  }

  /** The producers whose open data is worth an outlook, for which the log is read again. */
  Set<Long> suspectsIn(Replica replica, WalkedLog log, InterruptionScan scan) {
    justBegun.forEach(begunByMs::remove);
    return log.open()
        .filter(each -> mayLackMarker(each, replica, log) || mayBeOlder(each, scan))
        .map(ProducerState::producerId)
        .collect(Collectors.toSet());
  }

  private static boolean mayLackMarker(ProducerState open, Replica replica, WalkedLog log) {
    LeaderEpochs epochs = replica.leaderEpochs();
    return open.openFirstOffset() < replica.logStartOffset()
        || log.gaps().intersects(open.openFirstOffset(), open.openLastOffset())
        || !epochs.epochAt(open.openFirstOffset()).equals(epochs.epochAt(open.openLastOffset()));
  }

  private boolean mayBeOlder(ProducerState open, InterruptionScan scan) {
    long startMs = startMsOf.applyAsLong(open.producerId());
    return begunByMs.getOrDefault(open.producerId(), Long.MAX_VALUE)
            < startMs - ClockSkew.ASSUMED_MS
        || (startMs >= 0
            && BatchAfterAbort.among(scan.lastBatchesOf(open.producerId()), open.openFirstOffset())
                .isPresent());
  }

  /**
   * Warns of the timeout that would discard such records, unless a finding has that timeout
   * already.
   */
  static void report(Outlook outlook, ReplicaFindings findings) {
    OpenData data = outlook.data();
    Predicate<Finding> isOfProducer =
        each -> Long.valueOf(data.producerId()).equals(each.producerId());
    if (!outlook.isJoined()
        || !outlook.losesRecordsAtTimeout()
        || findings.listed().stream()
            .filter(isOfProducer)
            .anyMatch(each -> each.detail().timeout() != null)) {
      return;
    }
    findings.removeIf(
        isOfProducer.and(each -> each.kind() == FindingKind.LONG_RUNNING_TRANSACTION));
    findings.add(
        findings
            .draft(
                FindingKind.LONG_RUNNING_TRANSACTION,
                "the open records of producer %d from offset %d may begin before its current transaction, whose marker will decide them too"
                    .formatted(data.producerId(), data.firstOffset()))
            .at(data.firstOffset())
            .of(data.producerId())
            .detail(outlook.detail(false, false))
            .sure(Confidence.INFERRED)
            .observed(
                "the producer has data from %d to %d, and no transaction marker within or after that data"
                    .formatted(data.firstOffset(), data.lastOffset()))
            .observed(
                "the coordinator runs a transaction of the producer, which times out at "
                    + Instant.ofEpochMilli(outlook.abortsAtMs()))
            .inferred(
                "the first records may be of an earlier transaction, whose marker is lost or came before them",
                "section 6")
            .assuming(
                outlook.reason() == Outlook.Reason.BEGAN_EARLIER
                    ? ClockSkew.ASSUMED
                    : ClockSkew.WITHIN_MARGIN)
            .effectOnCommitted(
                "the last stable offset is held at "
                    + Math.max(data.firstOffset(), findings.context().replica().logStartOffset())));
  }
}
