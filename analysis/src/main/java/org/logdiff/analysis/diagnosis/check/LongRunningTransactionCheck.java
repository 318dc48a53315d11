package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * No transaction is open at the log's end for longer than brokers let one be by default ({@code
 * transaction.max.timeout.ms}, 15 minutes). Time is taken from end markers only, which carry the
 * coordinators' clock: data carries what its producer likes.
 */
final class LongRunningTransactionCheck implements BatchCheck {
  private static final long MAX_TIMEOUT_MS = 15 * 60_000;

  private final ReplicaFindings findings;

  /** Producers that have opened a transaction since the last marker. */
  private final List<Long> fresh = new ArrayList<>();

  /** The time of the first marker after a producer opened its transaction. */
  private final Map<Long, Long> openAtMs = new HashMap<>();

  /** What the producer snapshot has open, as far as no marker lies after its beginning yet. */
  private final Deque<ProducerEntry> inherited;

  private WalkedBatch lastMarker;

  LongRunningTransactionCheck(ReplicaFindings findings) {
    this.findings = findings;
    inherited =
        new ArrayDeque<>(InheritedTransactions.of(findings.context().replica()).producers());
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    ProducerState producer = before.producer(batch.header().producerId());
    if (batch.isTransactionalData() && (producer == null || !producer.isOpen())) {
      fresh.add(batch.header().producerId());
    } else if (batch.isEnd()) {
      for (long producerId : fresh) {
        openAtMs.put(producerId, batch.header().maxTimestamp());
      }
      fresh.clear();
      while (!inherited.isEmpty()
          && inherited.peek().currentTxnFirstOffset() < batch.baseOffset()) {
        openAtMs.putIfAbsent(inherited.remove().producerId(), batch.header().maxTimestamp());
      }
      openAtMs.remove(batch.header().producerId());
      lastMarker = batch;
    }
  }

  @Override
  public void end(WalkedLog state) throws IOException {
    for (ProducerState producer : state.openAtEnd(findings.context().replica())) {
      Long since = openAtMs.get(producer.producerId());
      if (since != null
          && since >= 0
          && lastMarker.header().maxTimestamp() - since > MAX_TIMEOUT_MS) {
        tell(producer, since);
      }
    }
  }

  private void tell(ProducerState producer, long since) throws IOException {
    Set<Proviso> provisos =
        OpenData.mayLackSegmentWithMarker(
                findings.context().replica(), producer.producerId(), producer.openLastOffset())
            ? Set.of(Proviso.SKIPPED_SEGMENT)
            : Set.of();
    findings.add(
        findings
            .draft(
                FindingKind.LONG_RUNNING_TRANSACTION,
                "a transaction of producer "
                    + producer.producerId()
                    + " has been open for "
                    + (lastMarker.header().maxTimestamp() - since) / 60_000
                    + " minutes or more"
                    + Proviso.unless(provisos))
            .detail(FindingDetail.of(it -> it.open.provisos = provisos))
            .at(producer.openFirstOffset())
            .of(producer.producerId())
            .sure(Confidence.DERIVED)
            .observed(
                "it begins at offset "
                    + producer.openFirstOffset()
                    + ", and was already open at "
                    + Instant.ofEpochMilli(since)
                    + ", when another transaction ended")
            .observed(
                "it was still open at "
                    + Instant.ofEpochMilli(lastMarker.header().maxTimestamp())
                    + ", when the one at "
                    + lastMarker.baseOffset()
                    + " was ended")
            .derived(
                "by default a coordinator aborts a transaction after 15 minutes at the latest"
                    + " (transaction.max.timeout.ms)",
                "4")
            .effectOnCommitted(
                "the last stable offset is stuck at "
                    + Math.max(
                        producer.openFirstOffset(), findings.context().replica().logStartOffset()))
            .exhibit(lastMarker, "the latest marker in the log"));
  }
}
