package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Decides how a transaction has ended whose marker may have been in a hole, and where a marker must
 * be written so that a broker comes to the same outcome. The first row that applies counts.
 *
 * <table>
 *   <caption>Proofs</caption>
 *   <tr><td>a transaction index lists it: aborted</td></tr>
 *   <tr><td>it goes on behind the hole, by a producer snapshot, by its sequences, or by
 *       its epoch under transaction.version=2: as the producer's next marker says</td></tr>
 *   <tr><td>another replica has its records and their marker</td></tr>
 *   <tr><td>the coordinator's log has its outcome, without resting on clocks</td></tr>
 *   <tr><td>the segment's transaction index is whole and does not list it, and it has
 *       ended or a COMMIT follows: committed</td></tr>
 *   <tr><td>the operator says it</td></tr>
 *   <tr><td>none of its records is left, so the outcome changes nothing</td></tr>
 * </table>
 */
public final class LostMarkers {
  private final GivenReplica given;
  private final List<OtherReplica> others;
  private final Map<Long, LogOutcome> stated;
  private final Set<Long> usedStatements = new HashSet<>();
  private final Map<Long, TransactionCoordinatorLog> coordinators = new HashMap<>();
  private final NavigableMap<Long, RestoredMarker> restored = new TreeMap<>();

  private record Proof(LogOutcome outcome, String words) {}

  LostMarkers(GivenReplica given) {
    this(given, List.of(), Map.of());
  }

  /**
   * @param stated outcomes by the first offset of a transaction
   */
  public LostMarkers(GivenReplica given, List<OtherReplica> others, Map<Long, LogOutcome> stated) {
    this.given = given;
    this.others = others;
    this.stated = stated;
  }

  /** The markers to be written, by offset. */
  public NavigableMap<Long, RestoredMarker> restored() {
    return restored;
  }

  /** The statements that no undecided transaction has asked for. */
  public List<Long> unusedStatements() {
    return stated.keySet().stream().filter(at -> !usedStatements.contains(at)).sorted().toList();
  }

  /** Whether a marker may be lost behind a run. A mere gap needs a trace of one. */
  boolean mayFollow(TransactionRun run) {
    return !run.holes.isEmpty()
        || (run.gap != null && run.hasEnded && (run.hasRecords || !run.hasNext()))
        || (run.hasRecords && abortOf(run, Math.min(run.nextOffset, readEnd())).isPresent());
  }

  /** The index of a running broker can have been read after its log, and list a later ABORT. */
  private long readEnd() {
    return given.replica().copy().mayHaveRun() ? given.replica().logEndOffset() : Long.MAX_VALUE;
  }

  /**
   * @param next the outcome that the run gets if no marker is written behind it
   */
  LogOutcome outcomeOf(TransactionRun run, LogOutcomes.Producer producer, LogOutcome next)
      throws IOException {
    Optional<OffsetRange> abort = abortOf(run, Long.MAX_VALUE);
    if (abort.isPresent()) {
      long at = abort.get().last();
      if (at >= run.nextOffset || (run.holes.isEmpty() && next == LogOutcome.ABORTED)) {
        return next;
      }
      boolean isInHole =
          run.holes.stream().anyMatch(hole -> hole.firstOffset() <= at && at <= hole.lastOffset());
      return restore(
          run,
          producer,
          new Proof(LogOutcome.ABORTED, "the transaction index lists it as aborted"),
          isInHole ? OptionalLong.of(at) : freeOffset(run));
    }
    if (goesOn(run, producer)) {
      return next;
    }
    boolean hasEnded = hasEnded(run);
    Optional<Proof> proof = byOthers(run).or(() -> byCoordinator(run));
    if (proof.isEmpty() && (hasEnded || next == LogOutcome.COMMITTED) && isIndexed(run)) {
      proof =
          Optional.of(
              new Proof(LogOutcome.COMMITTED, "the transaction index does not list it as aborted"));
    }
    proof = proof.or(() -> byOperator(run));
    if (proof.isEmpty() && !run.hasRecords) {
      return hasEnded || !run.hasNext() ? restore(run, producer, empty(), freeOffset(run)) : next;
    }
    if (proof.isEmpty()) {
      return LogOutcome.UNKNOWN;
    }
    LogOutcome outcome = proof.get().outcome();
    return outcome == LogOutcome.OPEN || (outcome == next && !hasEnded && run.hasNext())
        ? next
        : restore(run, producer, proof.get(), freeOffset(run));
  }

  /**
   * Ends, behind the log, a transaction that no coordinator will end.
   *
   * @return OPEN if {@link #outcomeOf} is going to end it in a hole
   */
  LogOutcome atEnd(TransactionRun run, LogOutcomes.Producer producer, long logEndOffset)
      throws IOException {
    if (mayFollow(run) && abortOf(run, Long.MAX_VALUE).isPresent()) {
      return LogOutcome.OPEN;
    }
    run.holes.clear();
    run.gap = null;
    Optional<Proof> proof =
        byOthers(run)
            .or(() -> byCoordinator(run))
            .or(() -> byOperator(run).filter(said -> said.outcome() != LogOutcome.OPEN))
            .or(() -> run.hasRecords ? Optional.empty() : Optional.of(empty()));
    long offset = Math.max(logEndOffset, restored.isEmpty() ? 0 : restored.lastKey() + 1);
    return proof.isEmpty()
        ? LogOutcome.UNKNOWN
        : restore(run, producer, proof.get(), OptionalLong.of(offset));
  }

  /** Why its outcome is unknown, with what points one way without proving it. */
  String doubtAbout(TransactionRun run) {
    String doubt =
        !run.holes.isEmpty()
            ? "its marker may have been among the lost offsets from "
                + run.holes.get(0).firstOffset()
                + " on"
            : run.hasNext() || run.hasEnded ? "its marker is missing" : "it was still open";
    return doubt
        + coordinatorOutcome(run)
            .map(outcome -> ". Going by timestamps, " + outcome.statement())
            .orElse("");
  }

  private static Proof empty() {
    return new Proof(LogOutcome.ABORTED, "none of its records is left");
  }

  /** The entry that covers the run's last batch, if its ABORT lies below an offset. */
  private Optional<OffsetRange> abortOf(TransactionRun run, long belowOffset) {
    return given
        .aborts()
        .next(run.producerId, run.lastOffset)
        .filter(entry -> entry.first() <= run.lastOffset && entry.last() < belowOffset);
  }

  private boolean goesOn(TransactionRun run, LogOutcomes.Producer producer) {
    if (run.hasEnded) {
      return false;
    }
    if (run.openAtOffset > run.nextOffset || freeOffset(run).isEmpty()) {
      return true;
    }
    if (!run.hasNext()) {
      return false;
    }
    int bump = run.nextEpoch - run.epoch;
    if (run.nextMarker != null) {
      // Only under transaction.version=2 does a COMMIT bump the epoch. Under the older protocol it
      // would take two lost offsets: the coordinator's ABORT, and data of the next epoch.
      return bump == 1
          && (producer.bumpsEpoch
              || (run.nextMarker == LogOutcome.COMMITTED && run.absentOffsets == 1));
    }
    return bump == 0
        && (producer.bumpsEpoch || run.nextSequence - 1L - run.lastSequence >= run.absentOffsets)
        && run.lastSequence >= 0;
  }

  private boolean hasEnded(TransactionRun run) {
    return run.hasEnded
        || (run.hasNext() && run.nextEpoch - run.epoch > (run.nextMarker == null ? 0 : 1))
        || given
            .aborts()
            .next(run.producerId, run.lastOffset)
            .filter(later -> later.first() <= run.nextOffset)
            .isPresent();
  }

  private boolean isIndexed(TransactionRun run) {
    return !run.holes.isEmpty()
        && run.gap == null
        && run.holes.stream().allMatch(given::indexesEachAbortIn);
  }

  private Optional<Proof> byOthers(TransactionRun run) throws IOException {
    for (OtherReplica other : others) {
      Optional<LogOutcome> outcome = other.outcomeAt(run.lastOffset, run.producerId);
      if (outcome.isPresent()) {
        return Optional.of(new Proof(outcome.get(), other.name() + " has its outcome"));
      }
    }
    return Optional.empty();
  }

  private Optional<Proof> byCoordinator(TransactionRun run) {
    return coordinatorOutcome(run)
        .filter(outcome -> outcome.confidence() != Confidence.INFERRED)
        .map(outcome ->
            new Proof(
                outcome.isCommit() ? LogOutcome.COMMITTED : LogOutcome.ABORTED,
                outcome.statement()));
  }

  private Optional<CoordinatorOutcome> coordinatorOutcome(TransactionRun run) {
    List<Path> logDirs = new ArrayList<>(given.logDirs());
    others.forEach(other -> logDirs.addAll(other.given().logDirs()));
    return given
        .partition()
        .flatMap(partition ->
            coordinators
                .computeIfAbsent(
                    run.producerId,
                    id ->
                        TransactionCoordinatorLog.read(
                            given.replica().view(), logDirs, asked -> asked == id))
                .outcomeOf(
                    run.producerId,
                    run.epoch,
                    run.firstTimestampMs,
                    run.lastTimestampMs,
                    partition));
  }

  private Optional<Proof> byOperator(TransactionRun run) {
    usedStatements.add(run.firstOffset);
    return Optional.ofNullable(stated.get(run.firstOffset))
        .map(outcome -> new Proof(outcome, "you gave it with --outcome"));
  }

  /** Where the marker can have been, and where neither a restored nor an indexed one is. */
  private OptionalLong freeOffset(TransactionRun run) {
    for (Hole hole : run.holes) {
      OptionalLong free =
          freeOffset(
              Math.max(hole.firstOffset(), run.openAtOffset),
              hole.isEndKnown() ? hole.lastOffset() : Long.MAX_VALUE);
      if (free.isPresent()) {
        return free;
      }
    }
    return run.gap == null || !(run.holes.isEmpty() || run.hasEnded)
        ? OptionalLong.empty()
        : freeOffset(run.gap.first(), run.gap.last());
  }

  private OptionalLong freeOffset(long first, long last) {
    for (long offset = first; offset <= last; offset++) {
      if (!given.aborts().hasMarkerAt(offset) && !restored.containsKey(offset)) {
        return OptionalLong.of(offset);
      }
    }
    return OptionalLong.empty();
  }

  private LogOutcome restore(
      TransactionRun run, LogOutcomes.Producer producer, Proof proof, OptionalLong offset) {
    if (offset.isEmpty()) {
      return LogOutcome.UNKNOWN;
    }
    boolean isBumped =
        producer.bumpsEpoch
            && run.epoch < Short.MAX_VALUE
            && (!run.hasNext() || run.nextEpoch > run.epoch);
    restored.put(
        offset.getAsLong(),
        new RestoredMarker(
            offset.getAsLong(),
            given.aborts().hasMarkerAt(offset.getAsLong())
                || (run.absentOffsets == 1 && hasEnded(run)),
            run.producerId,
            (short) (run.epoch + (isBumped ? 1 : 0)),
            producer.coordinatorEpoch,
            run.lastTimestampMs,
            proof.outcome() == LogOutcome.COMMITTED,
            proof.words()));
    return proof.outcome();
  }
}
