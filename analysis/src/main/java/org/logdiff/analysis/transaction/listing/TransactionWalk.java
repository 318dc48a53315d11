package org.logdiff.analysis.transaction.listing;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.logdiff.analysis.diagnosis.transaction.BatchSight;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.diagnosis.transaction.ReplicaView;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPass;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.privacy.Shown;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Puts the transactions of one replica together, batch by batch, as a broker replays them. Keeps
 * one entry for each transaction that is open at the time, and the last marker of each producer
 * that has one open at the end; what has ended is handed on at once.
 *
 * <p>The {@link TransactionPass} has a map of its own, because it follows the broker's producer
 * state: a transaction that a snapshot shows as open stays open at a marker below that snapshot. A
 * listing follows the log, and shows each marker with the data before it.
 */
final class TransactionWalk implements ReplicaView.SpanVisitor {
  /** More places of damage than anybody reads. The rest is counted. */
  private static final int DAMAGE_LISTED = 20;

  private final Replica replica;
  private final MarkerReader markers = new MarkerReader();
  private final ReplicaView view;
  private final Consumer<ListedTransaction> sink;
  private final List<NotExamined> notes;
  private final TransactionPass pass;

  /** What the producer snapshot has open, as far as the walk has not reached it. */
  private final Deque<ProducerEntry> inherited;

  private final Map<Long, OpenTransaction> open = new HashMap<>();
  private final Map<Long, ListedTransaction.End> lastEnds = new HashMap<>();
  private final RecordCursor records = new RecordCursor();
  private Seen inTransactions = Seen.NOTHING;
  private Seen outside = Seen.NOTHING;
  private long committed;
  private long aborted;
  private long stillOpen;
  private long loneMarkers;
  private long emptyControlBatches;
  private long damages;
  private OptionalLong consumersStopAt = OptionalLong.empty();
  private long waitingRecords;
  private long waitingBatches;
  private long waitingBytes;
  private long waitingTransactions;

  /**
   * @param sink takes the transactions: by their ends, then the open ones by their beginnings
   * @param pass is given every batch too
   * @param notes takes what was not decoded
   */
  TransactionWalk(
      Replica replica,
      ReplicaView view,
      Consumer<ListedTransaction> sink,
      TransactionPass pass,
      List<NotExamined> notes) {
    this.pass = pass;
    this.replica = replica;
    this.view = view;
    this.sink = sink;
    this.notes = notes;
    inherited = new ArrayDeque<>(InheritedTransactions.of(replica).producers());
    // One that has ended, and whose data is compacted away, is listed as a lone marker.
    inherited.removeIf(entry ->
        entry.currentTxnFirstOffset() >= replica.logStartOffset()
            && view.openTransactions().getOrDefault(entry.producerId(), -1L)
                != entry.currentTxnFirstOffset());
  }

  /**
   * Walks the log.
   *
   * @return what holds the last stable offset; empty if nothing does
   * @throws IOException if the medium fails
   */
  Optional<Standstill> run() throws IOException {
    view.walk(this);
    openInheritedBelow(Long.MAX_VALUE);
    if (damages > DAMAGE_LISTED) {
      notes.add(
          new NotExamined(
              replica.name(),
              (damages - DAMAGE_LISTED) + " more places that are damaged or not decoded",
              "not listed",
              true));
    }
    List<OpenTransaction> left =
        open.values().stream()
            .sorted(Comparator.comparingLong(OpenTransaction::firstOffset))
            .toList();
    Optional<Standstill> standstill = Optional.empty();
    for (OpenTransaction transaction : left) {
      ListedTransaction listed = finished(transaction);
      if (standstill.isEmpty()) {
        standstill = Optional.of(standstill(listed));
      }
    }
    return standstill;
  }

  private ListedTransaction finished(OpenTransaction transaction) {
    ListedTransaction listed =
        transaction.open(Optional.ofNullable(lastEnds.get(transaction.producerId())));
    stillOpen++;
    emit(listed);
    return listed;
  }

  private Standstill standstill(ListedTransaction oldest) throws IOException {
    return new Standstill(
        oldest,
        waitingRecords,
        waitingBatches,
        waitingBytes,
        waitingTransactions,
        view.lastStableOffsetWithout(oldest.producerId()));
  }

  /** The offset that consumers ask for in vain, because of damage; empty if they can go on. */
  OptionalLong consumersStopAt() {
    return consumersStopAt;
  }

  Totals totals() {
    return new Totals(
        committed, aborted, stillOpen, loneMarkers, emptyControlBatches, inTransactions, outside);
  }

  @Override
  public void batch(SegmentCursor batch, ProducerEvent.Kind kind, BatchSight sight) {
    pass.batch(batch, kind);
    if (sight == BatchSight.BELOW_LOG_START) {
      return;
    }
    openInheritedBelow(Math.max(batch.baseOffset(), replica.logStartOffset()));
    switch (kind) {
      case DATA -> data(batch, sight);
      case COMMIT -> end(batch, Outcome.COMMITTED);
      case ABORT -> end(batch, Outcome.ABORTED);
      case GRAVESTONE -> emptyControlBatch(batch);
      case OTHER_CONTROL -> otherControl(batch);
    }
  }

  /** Opens those whose first batch the walk has not met. */
  private void openInheritedBelow(long offset) {
    while (!inherited.isEmpty() && inherited.peek().currentTxnFirstOffset() < offset) {
      ProducerEntry entry = inherited.remove();
      open.computeIfAbsent(
          entry.producerId(), id -> new OpenTransaction(entry, replica.logStartOffset()));
    }
  }

  private void data(SegmentCursor batch, BatchSight sight) {
    long visible = visible(batch);
    if (batch.baseOffset() >= view.lastStableOffset()) {
      waitingRecords += visible;
      waitingBatches++;
      waitingBytes += replica.originalLength(batch);
    }
    if (batch.isTransactional() && batch.producerId() >= 0) {
      open.computeIfAbsent(batch.producerId(), id -> new OpenTransaction(batch))
          .add(batch, sight, visible, replica.originalLength(batch));
    } else {
      outside = outside.plus(OpenTransaction.seen(sight, visible));
    }
  }

  /** The records at or above the log start; only one batch can lie across it. */
  private long visible(SegmentCursor batch) {
    if (batch.baseOffset() >= replica.logStartOffset()
        || !records.open(batch.array(), batch.at())) {
      return batch.recordsCount();
    }
    long count = 0;
    while (records.next()) {
      count += records.offset() >= replica.logStartOffset() ? 1 : 0;
    }
    return count;
  }

  private void end(SegmentCursor batch, Outcome outcome) {
    long producerId = batch.producerId();
    ListedTransaction.End end =
        new ListedTransaction.End(
            batch.baseOffset(),
            batch.producerEpoch(),
            ProducerEvents.coordinatorEpochOf(batch, markers).orElse(-1),
            batch.maxTimestamp());
    OpenTransaction ended = open.remove(producerId);
    if (view.openTransactions().containsKey(producerId)) {
      lastEnds.put(producerId, end);
    }
    if (ended == null) {
      loneMarkers++;
      emit(
          new ListedTransaction(
              outcome,
              producerId,
              Optional.empty(),
              Optional.of(end),
              Protocol.UNKNOWN,
              Seen.NOTHING,
              List.of()));
      return;
    }
    committed += outcome == Outcome.COMMITTED ? 1 : 0;
    aborted += outcome == Outcome.ABORTED ? 1 : 0;
    waitingTransactions += ended.firstOffset() >= view.lastStableOffset() ? 1 : 0;
    emit(ended.ended(outcome, end));
  }

  private void emit(ListedTransaction transaction) {
    inTransactions = inTransactions.plus(transaction.seen());
    sink.accept(transaction);
  }

  private void emptyControlBatch(SegmentCursor batch) {
    emptyControlBatches++;
    OpenTransaction within = open.get(batch.producerId());
    if (within != null) {
      within.addEmptyControlBatch(batch.baseOffset());
    }
  }

  /** Leaders of an internal log write some; they have no producer. */
  private void otherControl(SegmentCursor batch) {
    if (batch.producerId() >= 0) {
      note(batch, "a producer's control record that is neither COMMIT nor ABORT");
    }
  }

  @Override
  public void trouble(SegmentCursor span, SpanKind kind) {
    note(
        span,
        switch (kind) {
          case DAMAGED -> "damaged: " + span.damage();
          case OVERSIZED -> "a batch that is too large to read";
          default -> "a batch with an unknown magic byte";
        });
    pass.unreadable();
    open.values().forEach(transaction -> transaction.addDamage(span.expectedOffset()));
  }

  @Override
  public void stop(long offset) {
    consumersStopAt = OptionalLong.of(offset);
  }

  private void note(SegmentCursor span, String why) {
    if (damages++ < DAMAGE_LISTED) {
      notes.add(
          new NotExamined(
              replica.name(),
              Shown.fileName(span.file().path())
                  + " at byte "
                  + span.position()
                  + ", "
                  + span.length()
                  + " bytes",
              why,
              true));
    }
  }
}
