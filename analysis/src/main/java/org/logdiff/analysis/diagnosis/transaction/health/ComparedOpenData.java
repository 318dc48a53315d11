package org.logdiff.analysis.diagnosis.transaction.health;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.transaction.EventsByProducer;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.OpenAtLogEnd;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.diagnosis.transaction.leaderless.RecentBatches;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.copy.CopyLimits;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Describes an open transaction from the batches that a comparison has collected, which saves a
 * {@link TransactionPass} through the log. One instance serves all transactions of a replica.
 */
public final class ComparedOpenData {
  private static final int MOST_EARLIER_BATCHES = 1000;

  private final List<Replica> replicas;
  private final int replica;
  private final EventsByProducer events;
  private final long firstBatchOffset;
  private final NeighbouringMarkers markers;
  private final BatchLocator locator = new BatchLocator();

  /** Null until a transaction begins below the log start. */
  private TransactionPass wholeLog;

  /**
   * @param replica the number of the one that is described
   * @param events the batches of transactions on all replicas
   * @param firstBatchOffset above the log start offset, if compaction has removed the first batches
   */
  public ComparedOpenData(
      List<Replica> replicas, int replica, EventsByProducer events, long firstBatchOffset) {
    this.replicas = replicas;
    this.replica = replica;
    this.events = events;
    this.firstBatchOffset = firstBatchOffset;
    markers = new NeighbouringMarkers(events.byOffset(), this::isMarkerHere);
  }

  /** -1 if the log has no marker. */
  public long lastMarkerMs() {
    return markers.beforeMs(Long.MAX_VALUE);
  }

  /**
   * @param isPassed whether a cleaner has passed the transaction
   */
  public OpenData of(OpenAtLogEnd open, TransactionLedger ledger, boolean isPassed) {
    Replica own = replicas.get(replica);
    List<ProducerEvent> ofProducer = events.batchesOf(open.producerId());
    int begin = ProducerEvents.firstAbove(ofProducer, open.firstOffset() - 1);
    List<ProducerEvent> data =
        ofProducer.subList(begin, ofProducer.size()).stream()
            .filter(event -> event.kind() == ProducerEvent.Kind.DATA)
            .toList();
    OpenData.Marker markerBefore =
        ofProducer.subList(0, begin).reversed().stream()
            .filter(this::isMarkerHere)
            .findFirst()
            .map(marker ->
                new OpenData.Marker(
                    marker.firstOffset(),
                    marker.producerEpoch(),
                    marker.lastTimestamp(),
                    marker.kind().isEnd() ? marker.kind() == ProducerEvent.Kind.COMMIT : null))
            .orElse(null);
    Set<Sign> signs =
        OpenData.signsOfLog(
            own,
            own.segments().get(0).baseOffset(),
            gapEnd(ledger, markerBefore, open),
            open.firstOffset(),
            open.lastOffset(),
            markerBefore);
    if (!open.hasData() && InheritedTransactions.mayBeOutdated(own)) {
      signs.add(Sign.OUTDATED_SNAPSHOT);
    }
    if (isPassed) {
      signs.add(Sign.CLEANER_PASSED);
      if (mayBePassedDuringCopy(own, open)) {
        signs.add(Sign.SEGMENT_MAY_BE_SKIPPED);
      }
      if (data.stream().anyMatch(this::isKeptByCleaner)) {
        signs.add(Sign.CLEANER_KEPT_RECORDS);
      }
    }
    ProducerEvent first = data.isEmpty() ? null : data.get(0);
    WriteTime last = timeAt(open.lastOffset(), open.lastTimestampMs());
    return OpenData.uncounted(
        open.producerId(),
        first == null ? open.producerEpoch() : first.producerEpoch(),
        open.producerEpoch(),
        new OffsetRange(open.firstOffset(), open.lastOffset()),
        open.hasData()
            ? Math.max(
                1, data.stream().filter(this::isHere).mapToLong(ProducerEvent::recordsCount).sum())
            : 0,
        first == null ? last : timeAt(first.firstOffset(), first.lastTimestamp()),
        last,
        markerBefore,
        signs,
        lastBatches(open, ledger));
  }

  private List<ProducerBatch> lastBatches(OpenAtLogEnd open, TransactionLedger ledger) {
    Replica own = replicas.get(replica);
    if (open.firstOffset() < own.logStartOffset()) {
      return withDeletedBatches(open.producerId());
    }
    List<ProducerEvent> all = ledger.batchesOf(open.producerId());
    int from =
        Math.max(0, ProducerEvents.firstAbove(all, open.firstOffset() - 1) - MOST_EARLIER_BATCHES);
    long start =
        from > 0 ? all.get(from).firstOffset() : Math.max(own.logStartOffset(), firstBatchOffset);
    RecentBatches recent =
        new RecentBatches((after, before) ->
            after + 1 < start || !ledger.gapsBetween(after, before, 1).isEmpty());
    all.subList(
            from, ProducerEvents.firstAbove(all, Math.max(open.firstOffset(), open.lastOffset())))
        .forEach(
            event -> recent.add(event, own.leaderEpochs().epochAt(event.firstOffset()).orElse(-1)));
    return recent.finish();
  }

  /** A comparison begins at the log start, but the first segment may still have deleted batches. */
  private List<ProducerBatch> withDeletedBatches(long producerId) {
    try {
      if (wholeLog == null) {
        wholeLog = TransactionPass.over(replicas.get(replica), bytes -> {});
      }
      return wholeLog.lastBatchesOf(producerId);
    } catch (IOException e) {
      return List.of(); // the report lists the files that could not be read
    }
  }

  /** An offset after a gap, on the latest side of the data that has one; -1 without a gap. */
  private long gapEnd(TransactionLedger ledger, OpenData.Marker markerBefore, OpenAtLogEnd open) {
    Replica own = replicas.get(replica);
    long after = Math.max(open.lastOffset(), own.logStartOffset() - 1);
    if (!ledger.gapsBetween(after, own.logEndOffset(), 1).isEmpty()) {
      return own.logEndOffset();
    }
    long from = markerBefore == null ? -1 : markerBefore.offset();
    return ledger.gapsBetween(from, open.firstOffset(), 1).isEmpty() ? -1 : open.firstOffset();
  }

  /**
   * If only the segments show the pass, it can have come after the directory was listed. The marker
   * is then in a segment that has rolled since.
   */
  private static boolean mayBePassedDuringCopy(Replica replica, OpenAtLogEnd open) {
    try {
      return replica.cleanedTo().orElse(0) <= open.firstOffset()
          && CopyLimits.of(replica, true, List.of()).replacedBelow() > open.firstOffset();
    } catch (IOException e) {
      return true; // the report lists the files that could not be read
    }
  }

  /** A cleaner removes aborted records, so those that it has kept were committed. */
  private boolean isKeptByCleaner(ProducerEvent data) {
    return data.recordsCount() > 0
        && IntStream.range(0, replicas.size())
            .filter(r -> (data.mask() & 1 << r) != 0)
            .anyMatch(r -> data.firstOffset() < replicas.get(r).cleanedTo().orElse(0));
  }

  private WriteTime timeAt(long offset, long timestampMs) {
    return new WriteTime(
        timestampMs,
        markers.beforeMs(offset),
        hasLogAppendTime(offset) ? timestampMs : markers.afterMs(offset));
  }

  private boolean hasLogAppendTime(long offset) {
    try {
      return locator
          .holding(replicas.get(replica), offset)
          .filter(batch -> batch.header().isLogAppendTime())
          .isPresent();
    } catch (IOException e) {
      return false; // the report lists the files that could not be read
    }
  }

  private boolean isHere(ProducerEvent event) {
    return (event.mask() & 1 << replica) != 0;
  }

  private boolean isMarkerHere(ProducerEvent event) {
    return isHere(event) && (event.kind().isEnd() || event.kind() == ProducerEvent.Kind.GRAVESTONE);
  }
}
