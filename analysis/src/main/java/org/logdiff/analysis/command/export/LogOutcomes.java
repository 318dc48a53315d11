package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * How each transaction of a log has ended, by its markers. Where a marker may have been lost,
 * {@link LostMarkers} decides.
 *
 * <p>A broker's {@code ProducerReplay} has one open transaction for each producer. This class has
 * several runs of data, because a lost marker can lie between any two of them.
 */
public final class LogOutcomes {
  /** Of producers between their transactions, those that wrote last. The others prove less. */
  private static final int REMEMBERED_PRODUCERS = 100_000;

  private final GivenReplica given;
  private final LostMarkers lost;
  private final InheritedTransactions inherited;
  private final RecordCursor records = new RecordCursor();
  private final Map<Long, Producer> producers = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<Producer> active = new LinkedHashSet<>();
  private final ProducerRanges aborted = new ProducerRanges();
  private final ProducerRanges unknown = new ProducerRanges();
  private final Map<Long, Long> openFrom = new HashMap<>();
  private final List<UnendedTransaction> unended = new ArrayList<>();
  private int nextSnapshot;
  private long dueOffset;

  /** What the log has shown of a producer. */
  static final class Producer {
    /** Since its last marker. */
    private final List<TransactionRun> runs = new ArrayList<>(1);

    /** Under transaction.version=2 each transaction has an epoch of its own. */
    boolean bumpsEpoch;

    int coordinatorEpoch;

    private TransactionRun last() {
      return runs.get(runs.size() - 1);
    }
  }

  private LogOutcomes(GivenReplica given, LostMarkers lost) {
    this.given = given;
    this.lost = lost;
    inherited = InheritedTransactions.of(given.replica());
    dueOffset = given.replica().segments().get(0).baseOffset();
  }

  /** Of a replica as it is, with what its own broker's files prove. */
  static LogOutcomes of(GivenReplica given) throws IOException {
    return of(given, new LogWalk(given, false), new LostMarkers(given), false);
  }

  /**
   * @param mustEndAll whether no coordinator will ever end what is open, as in a deleted topic
   */
  public static LogOutcomes of(
      GivenReplica given, Piece.Source log, LostMarkers lost, boolean mustEndAll)
      throws IOException {
    LogOutcomes outcomes = new LogOutcomes(given, lost);
    for (Piece piece = log.next(); piece != null; piece = log.next()) {
      outcomes.reach(piece.firstOffset());
      if (piece instanceof IntactBatch batch) {
        outcomes.take(batch);
      } else {
        outcomes.take((Hole) piece);
      }
      outcomes.dueOffset = Math.max(outcomes.dueOffset, piece.lastOffset() + 1);
    }
    outcomes.end(mustEndAll);
    return outcomes;
  }

  /** Of a batch of data; what is in no transaction is committed. */
  public LogOutcome of(RecordBatchHeader batch) {
    if (!batch.isTransactional()) {
      return LogOutcome.COMMITTED;
    }
    if (aborted.has(batch.producerId(), batch.baseOffset())) {
      return LogOutcome.ABORTED;
    }
    if (unknown.has(batch.producerId(), batch.baseOffset())) {
      return LogOutcome.UNKNOWN;
    }
    Long open = openFrom.get(batch.producerId());
    return open != null && open <= batch.baseOffset() ? LogOutcome.OPEN : LogOutcome.COMMITTED;
  }

  public boolean hasTransactions() {
    return !producers.isEmpty();
  }

  /** Those that are open or unknown, by first offset. */
  public List<UnendedTransaction> unended() {
    return unended;
  }

  /** What could tell an outcome that is unknown, and was not copied. */
  public Optional<NotExamined> missingEvidence() {
    return UnknownEvidence.note(
            given.replica(),
            "the broker's own files may tell how the unknown transactions ended",
            EvidenceKind.TRANSACTION_INDEXES,
            EvidenceKind.PRODUCER_SNAPSHOTS)
        .filter(note -> unended.stream().anyMatch(each -> each.outcome() == LogOutcome.UNKNOWN));
  }

  /** Whether an offset lies within one of them. */
  public boolean isUnendedAround(long offset) {
    return unended.stream().anyMatch(t -> t.firstOffset() <= offset && offset <= t.lastOffset());
  }

  /** Where {@code read_committed} stops; MAX_VALUE if no transaction is open. */
  long firstOpenOffset() {
    return unended.stream()
        .filter(transaction -> transaction.outcome() == LogOutcome.OPEN)
        .mapToLong(UnendedTransaction::firstOffset)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private void reach(long offset) {
    if (offset > dueOffset) {
      for (Producer producer : active) {
        TransactionRun run = producer.last();
        run.gap = run.gap == null ? new OffsetRange(dueOffset, offset - 1) : run.gap;
        run.absentOffsets += offset - dueOffset;
      }
      dueOffset = offset;
    }
    List<Replica.SnapshotAt> snapshots = given.replica().snapshots();
    while (nextSnapshot < snapshots.size() && snapshots.get(nextSnapshot).offset() <= offset) {
      take(snapshots.get(nextSnapshot++));
    }
  }

  /** A snapshot tells where the transaction that was open at its offset began. */
  private void take(Replica.SnapshotAt snapshot) {
    if (active.isEmpty()) {
      return;
    }
    Map<Long, Long> begins = new HashMap<>();
    for (ProducerEntry entry : snapshot.state().producerEntries()) {
      if (entry.hasOpenTransaction()) {
        begins.put(entry.producerId(), entry.currentTxnFirstOffset());
      }
    }
    for (Producer producer : active) {
      for (TransactionRun run : producer.runs) {
        long begin = begins.getOrDefault(run.producerId, TransactionRun.NO_NEXT);
        if (run.lastOffset >= snapshot.offset()) {
          continue;
        }
        if (begin <= run.lastOffset) {
          run.openAtOffset = snapshot.offset();
        } else if (begin <= run.nextOffset) {
          run.hasEnded = true;
        }
      }
    }
  }

  private void take(Hole hole) {
    boolean mayHold = hole.mayHoldMarker() && (hole.offsetCount() > 0 || !hole.isEndKnown());
    for (Producer producer : active) {
      producer.last().absentOffsets += hole.offsetCount();
      if (mayHold) {
        producer.last().holes.add(hole);
      }
    }
    if (mayHold) {
      inherited.producers().forEach(entry -> inherited.end(entry.producerId(), hole.lastOffset()));
    }
  }

  private void take(IntactBatch batch) throws IOException {
    RecordBatchHeader header = batch.header;
    if (!header.isControl()) {
      if (header.isTransactional()) {
        data(header);
      }
      return;
    }
    Optional<ControlRecord> marker = batch.marker(records);
    if (marker.isEmpty()) {
      return;
    }
    LogOutcome outcome =
        marker.get().type().commitsTransaction() ? LogOutcome.COMMITTED : LogOutcome.ABORTED;
    Producer producer = producers.computeIfAbsent(header.producerId(), id -> new Producer());
    inherited.end(header.producerId(), header.baseOffset());
    if (active.remove(producer)) {
      TransactionRun run = producer.last();
      run.isFollowedBy(header, outcome);
      if (run.holes.isEmpty()) {
        int bump = header.producerEpoch() - run.epoch;
        producer.bumpsEpoch =
            ProducerState.speaksProtocol2After(
                producer.bumpsEpoch, bump, outcome == LogOutcome.COMMITTED);
      }
      settle(producer, outcome);
    }
    producer.coordinatorEpoch = marker.get().coordinatorEpoch().orElse(0);
    Iterator<Producer> oldestFirst = producers.values().iterator();
    while (producers.size() - active.size() > REMEMBERED_PRODUCERS) {
      if (!active.contains(oldestFirst.next())) {
        oldestFirst.remove();
      }
    }
  }

  private void data(RecordBatchHeader header) {
    Producer producer = producers.computeIfAbsent(header.producerId(), id -> new Producer());
    if (active.add(producer)) {
      producer.runs.add(new TransactionRun(header));
    } else {
      TransactionRun run = producer.last();
      run.isFollowedBy(header, null);
      if (lost.mayFollow(run)) {
        producer.runs.add(new TransactionRun(header));
        producer.last().hasRecords = run.hasRecords;
      } else {
        run.nextOffset = TransactionRun.NO_NEXT;
      }
    }
    producer.last().add(header, given.replica().logStartOffset());
  }

  private void end(boolean mustEndAll) throws IOException {
    List<Segment> segments = given.replica().segments();
    reach(Math.max(dueOffset, segments.get(segments.size() - 1).baseOffset()));
    Map<Long, ProducerEntry> bySnapshot = new HashMap<>();
    inherited.producers().forEach(entry -> bySnapshot.put(entry.producerId(), entry));
    for (Producer producer : active) {
      TransactionRun run = producer.last();
      bySnapshot.remove(run.producerId);
      settle(producer, mustEndAll ? lost.atEnd(run, producer, dueOffset) : LogOutcome.OPEN);
    }
    for (ProducerEntry entry : bySnapshot.values()) {
      unended.add(
          new UnendedTransaction(
              entry.producerId(),
              entry.currentTxnFirstOffset(),
              Math.max(entry.currentTxnFirstOffset(), entry.lastOffset()),
              LogOutcome.OPEN,
              "a producer snapshot has it open"));
    }
    unended.sort(Comparator.comparingLong(UnendedTransaction::firstOffset));
  }

  /** From the last run to the first, since a run that goes on ends as the next one does. */
  private void settle(Producer producer, LogOutcome ofLast) throws IOException {
    List<TransactionRun> runs = producer.runs;
    LogOutcome[] outcomes = new LogOutcome[runs.size()];
    LogOutcome next = ofLast;
    for (int i = runs.size() - 1; i >= 0; i--) {
      TransactionRun run = runs.get(i);
      next = lost.mayFollow(run) ? lost.outcomeOf(run, producer, next) : next;
      outcomes[i] = next;
    }
    for (int i = 0; i < runs.size(); i++) {
      note(runs.get(i), outcomes[i]);
    }
    runs.clear();
  }

  private void note(TransactionRun run, LogOutcome outcome) {
    switch (outcome) {
      case COMMITTED -> {}
      case ABORTED -> aborted.add(run.producerId, run.firstOffset, run.lastOffset);
      case UNKNOWN -> {
        unknown.add(run.producerId, run.firstOffset, run.lastOffset);
        unended.add(unended(run, outcome, lost.doubtAbout(run)));
      }
      case OPEN -> {
        openFrom.putIfAbsent(run.producerId, run.firstOffset);
        // What lies below the log start a broker knows by its snapshot only.
        if (run.lastOffset >= given.replica().logStartOffset()
            || inherited.producers().stream().anyMatch(e -> e.producerId() == run.producerId)) {
          unended.add(unended(run, outcome, "no COMMIT or ABORT follows it"));
        }
      }
    }
  }

  private static UnendedTransaction unended(TransactionRun run, LogOutcome outcome, String why) {
    return new UnendedTransaction(run.producerId, run.firstOffset, run.lastOffset, outcome, why);
  }
}
