package org.logdiff.analysis.check;

import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.FindingKind;

/**
 * No transaction is open at the log's end that its coordinator ended before the log went on. Silent
 * without the coordinator's log, and where the log may merely be behind.
 */
final class HangingTransactionCheck implements BatchCheck {
  private final ReplicaFindings findings;
  private final BiFunction<ProducerReplay.State, Long, Optional<Coordinator.Ended>> coordinator;
  private final Predicate<ProducerReplay.State> isTold;
  private WalkedBatch last;

  /**
   * @param coordinator how a producer's open transaction ended, given the time of the log's last
   *     batch; empty if unknown
   * @param isTold whether the end of a producer's open transaction is known to be lost
   */
  HangingTransactionCheck(
      ReplicaFindings findings,
      BiFunction<ProducerReplay.State, Long, Optional<Coordinator.Ended>> coordinator,
      Predicate<ProducerReplay.State> isTold) {
    this.findings = findings;
    this.coordinator = coordinator;
    this.isTold = isTold;
  }

  @Override
  public void batch(WalkedBatch batch, ProducerReplay before) {
    last = batch;
  }

  @Override
  public void passed(OrdinaryBatches batches) {
    last = batches.latest();
  }

  @Override
  public void end(ProducerReplay state) {
    for (ProducerReplay.State producer : state.openAtEnd(findings.context().replica())) {
      if (last != null
          && !isTold.test(producer)
          && last.baseOffset() > producer.openLastOffset
          && !state.hides(producer.openLastOffset, last.baseOffset())) {
        coordinator
            .apply(producer, last.header().maxTimestamp())
            .filter(ended -> ended.completedMs() < last.header().maxTimestamp())
            .ifPresent(ended -> hanging(producer, ended));
      }
    }
  }

  private void hanging(ProducerReplay.State producer, Coordinator.Ended ended) {
    FindingDraft draft =
        findings
            .draft(
                FindingKind.HANGING_TRANSACTION,
                "a transaction of producer "
                    + producer.producerId
                    + " has been open since offset "
                    + producer.openFirstOffset
                    + ", although its coordinator has ended it")
            .at(producer.openFirstOffset)
            .of(producer.producerId)
            .detail(Detail.ofOpenTransaction(true, ended.isCommit(), cameLate(producer, ended)))
            .sure(Confidence.INFERRED)
            .observed(
                (producer.isOpenBySnapshot
                        ? "the producer snapshot shows data of the producer from "
                        : "the producer has data from ")
                    + producer.openFirstOffset
                    + " to "
                    + producer.openLastOffset
                    + " at epoch "
                    + producer.openEpoch
                    + ", and no transaction marker after it")
            .observed(ended.statement())
            .inferred(
                "all its markers were written by "
                    + Instant.ofEpochMilli(ended.completedMs())
                    + ", and this log has later writes, at offset "
                    + last.baseOffset()
                    + ": its marker will not come",
                "section 6")
            .assuming("the clocks of the coordinator and of the producers agree")
            .effectOnCommitted(
                "the last stable offset is stuck at "
                    + Math.max(
                        producer.openFirstOffset, findings.context().replica().logStartOffset()))
            .exhibit(last, "a write after the coordinator had finished");
    ended.assumptions().forEach(draft::assuming);
    for (Exhibit exhibit : ended.exhibits()) {
      draft.exhibit(exhibit);
    }
    findings.add(draft);
  }

  /** Whether the marker before the open data is that of its own transaction (KAFKA-12671). */
  private static boolean cameLate(ProducerReplay.State producer, Coordinator.Ended ended) {
    return producer.endOffset != ProducerReplay.NONE
        && (producer.endEpoch > producer.openEpoch
            || (producer.endEpoch == producer.openEpoch
                && ended.markerTime() != null
                && ended.markerTime().includes(producer.endTimestamp)));
  }
}
