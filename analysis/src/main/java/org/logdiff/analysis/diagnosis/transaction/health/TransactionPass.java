package org.logdiff.analysis.diagnosis.transaction.health;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.diagnosis.transaction.StableOffset;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptionScan;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ReplicaEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Collects, in one pass through a replica's log, its open and its aborted transactions and the sums
 * for the figures. What is open follows the rules of {@code StableOffset}.
 *
 * <p>Compaction removes aborted records first, and then markers. So the sums start again after each
 * gap in the offsets, and cover only the end of the log that compaction has not changed.
 *
 * <p>{@code ProducerReplay} cannot serve as its map, because a transaction from a snapshot must be
 * opened where the pass reaches its first offset, to count the records that wait behind it.
 */
public final class TransactionPass {
  private final Replica replica;
  private final MarkerReader markers = new MarkerReader();
  private final InheritedTransactions inherited;
  private final Deque<ProducerEntry> notReached;
  private final Map<Long, RunningTransaction> running = new HashMap<>();
  private final Map<Long, OpenData.Marker> lastMarkers = new HashMap<>();
  private final List<RunningTransaction> awaitingMarker = new ArrayList<>();
  private final List<AbortedData> aborted = new ArrayList<>();
  private Map<Long, HealthTally> byProducer = new HashMap<>();
  private HealthTally ofPartition = new HealthTally();
  private long nextOffset = -1;
  private long gaps;
  private long records;
  private long deliveredUpTo;

  /** The latest time that a broker has put into the log. */
  private long brokerMs = -1;

  private long firstOffset = -1;
  private long gapEnd = -1;
  private long damages;

  /** The offset after the last one that has no batch. */
  private long absentUntil;

  private long damagedAt = -1;
  private final InterruptionScan interruptions;

  /** The transaction with which the last stable offset began to be held back. */
  private RunningTransaction firstHolder;

  /**
   * @param collectsGaps see {@link InterruptionScan}
   */
  public TransactionPass(Replica replica, boolean collectsGaps) {
    this.replica = replica;
    interruptions =
        new InterruptionScan(
            collectsGaps,
            (after, before) -> absentUntil > after + 1,
            (after, before) -> damagedAt > after);
    inherited = InheritedTransactions.of(replica);
    notReached = new ArrayDeque<>(inherited.producers());
  }

  /**
   * Reads the whole log.
   *
   * @throws IOException if the disk fails
   */
  public static TransactionPass over(Replica replica, LongConsumer bytesRead) throws IOException {
    return over(replica, false, bytesRead);
  }

  /** The same for a caller that also looks for the skipped markers of data that is gone. */
  public static TransactionPass over(Replica replica, boolean collectsGaps, LongConsumer bytesRead)
      throws IOException {
    TransactionPass pass = new TransactionPass(replica, collectsGaps);
    SegmentCursor batch = new SegmentCursor();

    for (Segment segment : replica.segments()) {
      batch.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
        if (kind == SpanKind.BATCH) {
          pass.batch(batch, ProducerEvents.kindOf(batch, pass.markers));
        } else if (kind != SpanKind.PREALLOCATED) {
          pass.unreadable();
        }
      }
      bytesRead.accept(segment.sizeBytes());
    }
    return pass;
  }

  /** A delete horizon, and the emptying of a batch, leave only the largest timestamp. */
  public static long firstTimestampMs(RecordBatchHeader header) {
    return header.hasDeleteHorizon() || header.isLogAppendTime() || header.baseTimestamp() < 0
        ? header.maxTimestamp()
        : header.baseTimestamp();
  }

  /** Takes the next intact batch. */
  public void batch(SegmentCursor batch, ProducerEvent.Kind kind) {
    absentUntil = batch.baseOffset() == nextOffset ? absentUntil : batch.baseOffset();
    noteGaps(batch);
    interruptions.leaderEpoch(batch.baseOffset(), batch.partitionLeaderEpoch());
    if (batch.isTransactional() && batch.producerId() >= 0) {
      interruptions.batch(ProducerEvents.eventOf(batch, markers));
    }
    if (batch.lastOffset() < replica.logStartOffset()) {
      if (kind.isEnd()) {
        lastMarkers.put(batch.producerId(), markerOf(batch, kind == ProducerEvent.Kind.COMMIT));
      }
      return;
    }
    inheritUpTo(batch.lastOffset(), batch.baseOffset());
    switch (kind) {
      case DATA -> data(batch);
      case COMMIT, ABORT -> marker(batch, kind == ProducerEvent.Kind.COMMIT);
      case GRAVESTONE -> emptyMarker(batch);
      case OTHER_CONTROL -> {}
    }
  }

  private void noteGaps(SegmentCursor batch) {
    if (firstOffset < 0) {
      firstOffset = Math.min(batch.baseOffset(), replica.logStartOffset());
      nextOffset = firstOffset;
    }
    boolean isThinned = batch.recordsCount() <= batch.lastOffset() - batch.baseOffset();
    if (isThinned || batch.baseOffset() != nextOffset) {
      gapEnd = isThinned ? batch.nextOffset() : batch.baseOffset();
      startSumsAgain();
    }
    nextOffset = batch.nextOffset();
  }

  private static OpenData.Marker markerOf(SegmentCursor batch, Boolean isCommit) {
    return new OpenData.Marker(
        batch.baseOffset(), batch.producerEpoch(), batch.maxTimestamp(), isCommit);
  }

  private void emptyMarker(SegmentCursor batch) {
    RunningTransaction open = running.get(batch.producerId());
    if (open == null) {
      lastMarkers.put(batch.producerId(), markerOf(batch, null));
    } else {
      open.signs.add(OpenData.Sign.MARKER_MISSED);
    }
  }

  /** A producer snapshot can show data that lies further on. */
  private void brokerTime(SegmentCursor batch) {
    brokerMs = batch.maxTimestamp();
    awaitingMarker.removeIf(each -> {
      boolean isPassed = each.lastOffset <= batch.lastOffset();
      if (isPassed) {
        each.brokerTimeFollows(brokerMs);
      } else if (each.hasData) {
        each.brokerTimeFollowsFirst(brokerMs);
      }
      return isPassed;
    });
  }

  /** Takes bytes that are no intact batch. */
  public void unreadable() {
    damages++;
    damagedAt = nextOffset;
    running.values().forEach(open -> open.signs.add(OpenData.Sign.DAMAGE));
  }

  private void startSumsAgain() {
    gaps++;
    if (!ofPartition.isEmpty()) {
      ofPartition = new HealthTally();
      byProducer = new HashMap<>();
    }
  }

  private void inheritUpTo(long offset, long stableOffset) {
    while (!notReached.isEmpty() && notReached.peek().currentTxnFirstOffset() <= offset) {
      ProducerEntry entry = notReached.remove();
      RunningTransaction open = running.get(entry.producerId());
      if (open == null) {
        open =
            begin(entry.producerId(), entry.epoch(), entry.currentTxnFirstOffset(), stableOffset);
        if (open.written(entry.lastOffset(), entry.timestamp(), -1)) {
          awaitingMarker.add(open);
        }
      }
      open.isInSnapshot = true;
    }
  }

  private RunningTransaction begin(long producerId, short epoch, long first, long stableOffset) {
    RunningTransaction open =
        new RunningTransaction(producerId, epoch, first, stableOffset, records, deliveredUpTo);
    firstHolder = running.isEmpty() ? open : firstHolder;
    running.put(producerId, open);
    return open;
  }

  private void data(SegmentCursor batch) {
    long visible = Math.min(batch.recordsCount(), batch.nextOffset() - replica.logStartOffset());
    if (batch.isTransactional() && batch.producerId() >= 0) {
      transactional(batch, visible);
    } else if (visible > 0) {
      deliveredUpTo = batch.nextOffset();
    }
    records += visible;
    if (batch.isLogAppendTime()) {
      brokerTime(batch);
    }
  }

  private void transactional(SegmentCursor batch, long visible) {
    RunningTransaction open = running.get(batch.producerId());
    if (open == null) {
      open =
          begin(batch.producerId(), batch.producerEpoch(), batch.baseOffset(), batch.baseOffset());
    }
    if (!open.hasData) {
      // A snapshot has the producer's latest epoch, and not that of this batch.
      open.firstEpoch = batch.producerEpoch();
      open.begins(batch, brokerMs, open.firstOffset == batch.baseOffset() ? gaps : -1);
    } else if (batch.producerEpoch() > open.epoch && gapEnd > open.lastOffset + 1) {
      open.signs.add(OpenData.Sign.MARKER_MISSED);
    }
    open.hasData = true;
    open.epoch = batch.producerEpoch();
    open.records += visible;
    if (visible > 0) {
      open.firstRecordOffset = Math.min(open.firstRecordOffset, batch.baseOffset());
    }
    if (open.written(batch.lastOffset(), batch.maxTimestamp(), brokerMs)) {
      awaitingMarker.add(open);
    }
  }

  private void marker(SegmentCursor batch, boolean isCommit) {
    long producerId = batch.producerId();
    OpenData.Marker marker = markerOf(batch, isCommit);
    brokerTime(batch);
    HealthTally own = tallyOf(producerId);
    own.marker(brokerMs);
    ofPartition.marker(brokerMs);
    inherited.end(producerId, marker.offset());
    RunningTransaction ended = running.get(producerId);
    if (ended != null && ended.isInSnapshot && inherited.has(producerId)) {
      return;
    }
    lastMarkers.put(producerId, marker);
    if (ended != null) {
      running.remove(producerId);
      end(ended, marker, isCommit, own);
    }
  }

  private void end(
      RunningTransaction ended, OpenData.Marker marker, boolean isCommit, HealthTally own) {
    long markerMs = marker.timestampMs();
    long beganMs = beganMs(ended, markerMs);
    if (ended.gapsBefore == gaps) {
      own.ended(isCommit, ended.records, beganMs, markerMs);
      ofPartition.ended(isCommit, ended.records, beganMs, markerMs);
    }
    own.held(beganMs, markerMs);
    if (running.isEmpty()) {
      ofPartition.held(beganMs(firstHolder, markerMs), markerMs);
    }
    if (isCommit && ended.records > 0) {
      deliveredUpTo = Math.max(deliveredUpTo, ended.lastOffset + 1);
    } else if (!isCommit && ended.hasData) {
      aborted.add(
          new AbortedData(
              ended.producerId,
              ended.epoch,
              ended.firstOffset,
              ended.lastOffset,
              ended.records,
              marker));
    }
  }

  /**
   * With no marker before it, only an impossible duration shows that a timestamp is not genuine.
   */
  private static long beganMs(RunningTransaction transaction, long endedMs) {
    WriteTime first = transaction.first();
    boolean isGenuine =
        first.isPlausible()
            && (first.brokerBeforeMs() >= 0
                || endedMs - first.timestampMs() <= InheritedLosses.LONGEST_TRANSACTION_MS);
    return isGenuine ? first.timestampMs() : -1;
  }

  private HealthTally tallyOf(long producerId) {
    return byProducer.computeIfAbsent(producerId, id -> new HealthTally());
  }

  /**
   * Ends the pass.
   *
   * @param inSyncMs see {@code BrokerCopies.inSyncUntilMs}
   * @throws IOException if the disk fails
   */
  public TransactionPassResult finish(long inSyncMs, TopicPartition partition) throws IOException {
    inheritUpTo(Long.MAX_VALUE, replica.logEndOffset());
    ReplicaAge age = ReplicaAge.of(replica, brokerMs, inSyncMs);
    long asOfMs = age.asOfMs();
    Map<Long, List<PendingOffsets>> pending =
        partition.topic().equals(PendingOffsets.TOPIC) && !running.isEmpty()
            ? PendingOffsets.of(replica, running)
            : Map.of();
    List<OpenData> open = new ArrayList<>();
    for (RunningTransaction each : running.values()) {
      open.add(openData(each, pending.getOrDefault(each.producerId, List.of())));
      long lag = replica.logEndOffset() - each.stableOffset;
      tallyOf(each.producerId).stillOpen(lag);
      tallyOf(each.producerId).held(each.first().estimatedMs(), asOfMs);
      ofPartition.stillOpen(lag);
    }
    if (!running.isEmpty()) {
      ofPartition.held(firstHolder.first().estimatedMs(), asOfMs);
    }
    open.sort(Comparator.comparingLong(OpenData::firstOffset));
    absentUntil = nextOffset < replica.logEndOffset() ? replica.logEndOffset() : absentUntil;
    List<InterruptedData> interrupted = interruptions.finish(replica);
    return new TransactionPassResult(
        replica.logStartOffset(),
        replica.logEndOffset(),
        age,
        damages,
        gaps > 0 && !(lastMarkers.isEmpty() && running.isEmpty()),
        open,
        aborted,
        ofPartition.isEmpty() ? null : ofPartition,
        byProducer,
        interrupted,
        ReplicaEnd.of(replica, age.inSyncMs(), interrupted));
  }

  private OpenData openData(RunningTransaction open, List<PendingOffsets> pending)
      throws IOException {
    if (!open.hasData && InheritedTransactions.mayBeOutdated(replica)) {
      open.signs.add(OpenData.Sign.OUTDATED_SNAPSHOT);
    }
    if (OpenData.mayLackSegmentWithMarker(replica, open.producerId, open.lastOffset)) {
      open.signs.add(OpenData.Sign.SEGMENT_MAY_BE_SKIPPED);
    }
    if (running.size() > 1) {
      open.signs.add(OpenData.Sign.OTHERS_OPEN);
    }
    if (open.hasData && !replica.lastStop().isKnownClean()) {
      open.signs.add(OpenData.Sign.END_MAY_BE_LOST);
    }
    if (StableOffset.isPassedByCleaner(replica, open.firstOffset)) {
      open.signs.add(OpenData.Sign.CLEANER_PASSED);
      if (open.firstRecordOffset < replica.cleanedTo().orElseThrow()) {
        open.signs.add(OpenData.Sign.CLEANER_KEPT_RECORDS);
      }
    }
    OpenData.Marker before =
        Optional.ofNullable(lastMarkers.get(open.producerId))
            .filter(marker -> marker.offset() < open.firstOffset)
            .orElse(null);
    open.signs.addAll(
        OpenData.signsOfLog(
            replica,
            firstOffset < 0 ? replica.logEndOffset() : firstOffset,
            gapEnd,
            open.firstOffset,
            open.lastOffset,
            before));
    return new OpenData(
        open.producerId,
        open.firstEpoch,
        open.epoch,
        open.firstOffset,
        open.lastOffset,
        open.records,
        open.stableOffset,
        records - open.recordsBefore,
        open.deliveredUpTo,
        open.first(),
        open.last(),
        before,
        Set.copyOf(open.signs),
        pending,
        interruptions.lastBatchesOf(open.producerId));
  }

  List<ProducerBatch> lastBatchesOf(long producerId) {
    return interruptions.lastBatchesOf(producerId);
  }

  /** Whether the pass has met a transaction that may have lost its marker in a change of leader. */
  public boolean hasInterruptions() {
    return interruptions.hasFoundAny();
  }

  /** Whether any offset from 0 on has no batch. */
  public boolean hasGaps() {
    return absentUntil > 0 || Math.max(0, nextOffset) < replica.logEndOffset();
  }
}
