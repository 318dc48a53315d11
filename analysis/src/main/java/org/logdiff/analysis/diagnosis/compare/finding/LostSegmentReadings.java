package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/**
 * Adds to the finding of a missed marker that the replica may have received the marker, and have
 * lost its segment. That needs one of two signs:
 *
 * <ul>
 *   <li>The transaction was complete before each outage that can have cost the marker. The
 *       coordinator completes a transaction, and begins the next, only once the whole ISR has the
 *       marker (Kafka's {@code TransactionMarkerChannelManager}, and {@code
 *       KafkaApis.handleWriteTxnMarkersRequest}, which appends with acks=-1).
 *   <li>The replica also lacks a key's latest value, in the same run of missing offsets.
 * </ul>
 */
record LostSegmentReadings(PartitionEvidence evidence) {
  /** Of each transaction, so that thousands of lost markers do not read every key again. */
  private static final int KEYS_SEARCHED = 20;

  Finding addedTo(Finding finding, TransactionPart part, int r) throws IOException {
    if (KindMeaning.of(finding) != KindMeaning.MISSED || finding.candidateOffsets().isEmpty()) {
      return finding;
    }
    Optional<Long> value = valueLackedBeside(finding, part, r);
    boolean isBeforeOutages = isCompleteBeforeOutages(part, r);
    if (value.isEmpty() && !isBeforeOutages) {
      return finding;
    }
    String name = evidence.context().name(r);
    List<Reading> readings = new ArrayList<>(finding.causes());
    if (finding.readings().isEmpty()) {
      readings.add(new Reading(finding.kind(), List.of(name + " never received the marker")));
    }
    readings.add(
        isBeforeOutages && value.isPresent() ? 0 : readings.size(),
        new Reading(
                finding.kind(),
                List.of(
                    name
                        + " received the marker, and has lost the segment with it"
                        + value
                            .map(offset -> " and with the value at offset " + offset)
                            .orElse("")))
            .by(LifeEvent.LOST_SEGMENT, value.stream().toList()));
    return finding
        .withCauses(readings)
        .withDetail(it -> it.marker.isCompleteBeforeOutages = isBeforeOutages);
  }

  private boolean isCompleteBeforeOutages(TransactionPart part, int r) {
    PartitionContext context = evidence.context();
    // Timestamps may have matched the data with another transaction of the coordinator.
    long completeMs =
        LongStream.concat(
                part.decision().filter(each -> each.confidence() != Confidence.INFERRED).stream()
                    .flatMapToLong(each -> each.completedMs().stream()),
                evidence.transactions().ledger().decidingOn(r, part).stream()
                    .mapToLong(ProducerEvent::lastTimestamp))
            .filter(ms -> ms >= 0)
            .min()
            .orElse(Long.MAX_VALUE);
    List<ClusterWord.Absence> absences =
        context.replicas().get(r).nodeId().map(context.cluster()::absences).orElse(List.of());
    List<ClusterWord.Absence> lateEnough =
        absences.stream().filter(each -> !isOverBefore(each, part)).toList();
    return !lateEnough.isEmpty()
        && !evidence.outages().mayBeMissedUnseen(r, part.lastOffset(), part.nextOffset())
        && lateEnough.stream()
            .allMatch(each ->
                !each.isLeftBefore()
                    && !each.isMadeAnew()
                    && completeMs < each.fromMs() - ClockSkew.ASSUMED_MS);
  }

  /** A producer's timestamp that is too late only adds the lost segment to the causes. */
  private static boolean isOverBefore(ClusterWord.Absence absence, TransactionPart part) {
    return absence.isOver()
        && !absence.isBackLater()
        && absence.untilMs() < part.question().lastMs();
  }

  /**
   * A value outside transactions that has no later record, and no batch between it and the data.
   */
  private Optional<Long> valueLackedBeside(Finding finding, TransactionPart part, int r)
      throws IOException {
    long nextBatch =
        new BatchLocator()
            .firstEndingAtOrAbove(evidence.context().replicas().get(r), part.lastOffset() + 1)
            .map(batch -> batch.header().baseOffset())
            .orElse(-1L);
    if (finding.candidateOffsets().get(0).first() >= nextBatch) {
      return Optional.empty();
    }
    return evidence.details().orElseThrow().keysOfParts().touchedBy(part).stream()
        .limit(KEYS_SEARCHED)
        .map(key -> key.history.records().get(key.history.records().size() - 1))
        .filter(last -> !last.isOn(r) && !last.isTombstone() && !last.isTransactional())
        .map(KeyRecord::offset)
        .filter(offset -> part.lastOffset() < offset && offset < nextBatch)
        .findFirst();
  }
}
