package org.logdiff.analysis.check;

import java.time.Instant;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.transaction.ProducerState;
import org.logdiff.analysis.transaction.health.OpenData;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.analysis.witness.alignment.ClockSkew;

/** Open records that the marker of their producer's later transaction will decide. */
final class JoinedRecords {
  private JoinedRecords() {}

  /** The producers whose open data has a place at which a marker can have been lost. */
  static Set<Long> suspectsIn(Replica replica, WalkedLog log) {
    LeaderEpochs epochs = replica.leaderEpochs();
    return log.open()
        .filter(
            each ->
                log.gaps().intersects(each.openFirstOffset(), each.openLastOffset())
                    || !epochs
                        .epochAt(each.openFirstOffset())
                        .equals(epochs.epochAt(each.openLastOffset())))
        .map(ProducerState::producerId)
        .collect(Collectors.toSet());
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
                "the open records of producer %d from offset %d seem to begin before its current transaction, whose marker will decide them too"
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
                "the first records may be of an earlier transaction that lost its marker",
                "section 6")
            .assuming(ClockSkew.WITHIN_MARGIN)
            .effectOnCommitted(
                "the last stable offset is held at "
                    + Math.max(data.firstOffset(), findings.context().replica().logStartOffset())));
  }
}
