package org.logdiff.analysis.witness;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Decides whether the coordinator's entries prove how the transaction of some data ended.
 *
 * <p>Candidates are the transactions of the producer id that can have the data's epoch and may have
 * written to its partition. Others may be hidden. Cleaning leaves of each transactional id the last
 * entry and those that it has not reached yet; so entries can be missing before the first one that
 * is left, and, if a broker was away meanwhile, between two: each offset without a readable record
 * may hide one. And unless two intact copies of the log end together, or a later epoch is seen,
 * more may have followed. Copies that end together prove nothing about data that is newer than they
 * are: they may all have been taken before the partition was.
 *
 * <table>
 * <caption>When it is a proof</caption>
 * <tr><td>ONLY_TRANSACTION</td><td>nothing can hide, one candidate, and it has ended</td></tr>
 * <tr><td>ALL_ENDED_ALIKE</td><td>nothing can hide, several candidates, one kind of end</td></tr>
 * <tr><td>EPOCH_BUMP</td><td>something may hide, one candidate, its end lies one above the data's
 * epoch, and its client spoke protocol 2: then the epoch had no other transaction. Of a client of
 * the older protocol such an end is that of the epoch's last transaction only</td></tr>
 * <tr><td>TIMES</td><td>else, if all that can fit the data's times ended alike, hidden ones
 * included. A producer begins a transaction only when the end of the last one is decided; so data
 * was made after the decision before and before its own</td></tr>
 * </table>
 *
 * <p>An entry at epoch E was written as follows ({@code TransactionCoordinator} of Kafka 3.9.1,
 * 4.0.0, 4.0.2 and 4.2.1). "Version" is its {@code clientTransactionVersion}, which brokers before
 * 4.0 do not write.
 *
 * <ul>
 *   <li>Empty. Version: that of the entry before. Written for: InitProducerId. Speaks of: no
 *       transaction; those of lower epochs have ended.
 *   <li>Ongoing. Version: the client's. Written for: a partition that is added. Epoch of the data:
 *       E. Speaks of: one transaction, and tells its protocol.
 *   <li>PrepareCommit, CompleteCommit. Version: below 2. Written for: a client of the older
 *       protocol. Epoch of the data: E. Speaks of: one of the transactions of that epoch.
 *   <li>Likewise. Version: 2. Written for: a client of protocol 2. Epoch of the data: E-1. Speaks
 *       of: the only transaction of that epoch.
 *   <li>PrepareAbort, CompleteAbort. Version: below 2. Written for: an older client's abort; or a
 *       timeout or fence, below {@code transaction.version=2}. Epoch of the data: E; E-1. Speaks
 *       of: one of the transactions of that epoch.
 *   <li>Likewise. Version: 2. Written for: an abort under protocol 2, perhaps of nothing; or a
 *       timeout or fence of any client with {@code transaction.version=2}. Epoch of the data: E-1;
 *       E-2 after a timeout or fence by 4.0.0. Speaks of: the last transaction of that epoch, and
 *       not its protocol.
 *   <li>CompleteCommit, CompleteAbort at 0 of a new producer id. Version: 2. Written for: an end
 *       under protocol 2 that used up the epochs. Epoch of the data: 32766, of the previous id.
 *       Speaks of: that transaction, if the entry names the previous id, as those of 4.4.0 do.
 * </ul>
 *
 * <p>Any entry above e but a Prepare shows that all transactions of epoch e have ended, though not
 * how. The log is a proof of the outcome:
 *
 * <ul>
 *   <li>if it holds just one transaction of that producer epoch that can have written to the
 *       partition, and none can be missing;
 *   <li>or several, all ended alike, and none can be missing;
 *   <li>or, if some may be missing: the end has version 2 and lies one above the data's epoch, and
 *       the client spoke protocol 2. For an ABORT that takes an Ongoing of the same transaction,
 *       the client's next transaction at the ABORT's epoch, or the partition's batches
 *       (docs/internals/semantics.md, section 4).
 * </ul>
 */
final class OutcomeJudge {
  /** Clocks of a cluster's hosts are hardly ever kept closer than that. */
  static final long LEAST_CLOCK_TOLERANCE_MS = 100;

  /** Larger differences than this need not be told apart: one hour. */
  private static final long MOST_CLOCK_TOLERANCE_MS = 3_600_000;

  /** Entries given as proof: those of a few transactions if very many ended alike. */
  private static final int LISTED_ENTRIES = 60;

  private static final String SENDING_TIMES = "the application does not set its own timestamps";
  private static final String ONE_PROTOCOL =
      "the producer did not switch to transaction.version=2 within this producer epoch";
  private static final String NO_LATE_BATCH =
      "no batch arrived after its own transaction marker, which can happen without"
          + " transaction verification (KAFKA-14402)";
  private static final String END_GIVEN =
      "no broker outside the given log dirs has later records in that partition of "
          + TransactionCoordinatorLog.TOPIC;
  private static final String NOT_REPLICATED =
      "the coordinator's record was replicated, although only one log dir has it and it is"
          + " above every checkpointed high watermark";

  private final ProducerHistory history;
  private final long markerBeforeMs;
  private final short dataEpoch;
  private final long firstTimestampMs;
  private final long lastTimestampMs;
  private final TopicPartition partition;
  private final BooleanSupplier batchesShowProtocol2;

  /**
   * @param markerBeforeMs the time of a COMMIT of the data's epoch below the data; -1 for none
   * @param batchesShowProtocol2 whether the producer's batches show protocol 2 at the data's epoch
   */
  OutcomeJudge(
      ProducerHistory history,
      long markerBeforeMs,
      short dataEpoch,
      long firstTimestampMs,
      long lastTimestampMs,
      TopicPartition partition,
      BooleanSupplier batchesShowProtocol2) {
    this.batchesShowProtocol2 = batchesShowProtocol2;
    this.history = history;
    this.markerBeforeMs = markerBeforeMs;
    this.dataEpoch = dataEpoch;
    this.firstTimestampMs = firstTimestampMs;
    this.lastTimestampMs = lastTimestampMs;
    this.partition = partition;
  }

  Optional<CoordinatorOutcome> judge() {
    if (!history.isConsistent()) {
      return Optional.empty();
    }
    boolean mayHide = mayHide();
    // What is asked about is mostly older than all that cleaning has left, which can be much.
    boolean isTimed =
        firstTimestampMs >= 0
            && lastTimestampMs >= firstTimestampMs
            && !mayBeHidden(LEAST_CLOCK_TOLERANCE_MS);
    List<Candidate> candidates = candidates(mayHide && !isTimed ? 2 : Integer.MAX_VALUE);
    if (!mayHide && endAlike(candidates)) {
      CoordinatorOutcome.Basis basis =
          candidates.size() == 1
              ? CoordinatorOutcome.Basis.ONLY_TRANSACTION
              : CoordinatorOutcome.Basis.ALL_ENDED_ALIKE;
      return Optional.of(outcome(candidates, basis, OptionalLong.empty(), List.of()));
    }
    if (mayHide && candidates.size() == 1 && isBumpedEnd(candidates.get(0).txn())) {
      return Optional.of(
          outcome(
              candidates,
              CoordinatorOutcome.Basis.EPOCH_BUMP,
              OptionalLong.empty(),
              List.of(ONE_PROTOCOL)));
    }
    return isTimed
        ? byTimes(candidates).or(() -> mayHide ? Optional.empty() : afterMarker(candidates))
        : Optional.empty();
  }

  /**
   * A busy producer sends the next record within milliseconds of a commit, which is too close for
   * the clocks. But the marker below the data has ended that transaction, and all earlier ones.
   */
  private Optional<CoordinatorOutcome> afterMarker(List<Candidate> candidates) {
    // Under protocol 2, the marker of the data's epoch has ended the epoch before.
    if (markerBeforeMs < 0 || candidates.stream().anyMatch(each -> isOfProtocol2(each.txn()))) {
      return Optional.empty();
    }
    long toleranceMs = LEAST_CLOCK_TOLERANCE_MS;
    List<Candidate> later =
        fitting(
            candidates.stream()
                .dropWhile(
                    each ->
                        each.txn()
                            .markerTime()
                            .filter(
                                time ->
                                    time.decidedMs() - toleranceMs <= markerBeforeMs
                                        && markerBeforeMs - toleranceMs
                                            <= time.completedMs().orElse(Long.MAX_VALUE))
                            .isEmpty())
                .skip(1)
                .toList(),
            toleranceMs);
    String clocks =
        "the clocks of producer, leader and coordinator agree within " + toleranceMs + " ms";
    return endAlike(later)
        ? Optional.of(
            outcome(
                later,
                CoordinatorOutcome.Basis.TIMES,
                OptionalLong.of(toleranceMs),
                List.of(clocks, SENDING_TIMES)))
        : Optional.empty();
  }

  private List<Candidate> candidates(int most) {
    List<Candidate> candidates = new ArrayList<>();
    List<CoordinatorTransaction> all = history.transactions();
    for (int t : history.transactionsAt(dataEpoch)) {
      CoordinatorTransaction txn = all.get(t);
      if (candidates.size() == most) {
        break;
      }
      if (txn.mayHold(partition)) {
        OptionalLong before = t == 0 ? OptionalLong.empty() : decidedMs(all.get(t - 1));
        candidates.add(new Candidate(txn, before.orElse(longBeforeMs(txn)), lastDataMs(txn)));
      }
    }
    return candidates;
  }

  /** A timestamp from before this time is not when a record of the transaction was sent. */
  private static long longBeforeMs(CoordinatorTransaction txn) {
    return beganMs(txn.entries().get(0)) - MOST_CLOCK_TOLERANCE_MS;
  }

  /**
   * A transaction that the data may belong to.
   *
   * @param beganAfterMs when the end of the one before was decided, or else long before it began
   * @param lastDataMs until when its data can have been made; empty if that is not known
   */
  private record Candidate(
      CoordinatorTransaction txn, long beganAfterMs, OptionalLong lastDataMs) {}

  private boolean isBumpedEnd(CoordinatorTransaction txn) {
    return txn.isCommit().isPresent()
        && txn.last().speaksProtocol2()
        && txn.last().producerId() == txn.producerId()
        && txn.last().producerEpoch() == dataEpoch + 1
        && isOfProtocol2(txn);
  }

  private boolean isOfProtocol2(CoordinatorTransaction txn) {
    return txn.clientSpeaksProtocol2()
        .orElseGet(() -> goesOnUnderProtocol2() || batchesShowProtocol2.getAsBoolean());
  }

  /** After a fence or a timeout, a new instance of the producer begins one epoch higher still. */
  private boolean goesOnUnderProtocol2() {
    return history.transactionsAt((short) (dataEpoch + 1)).stream()
        .anyMatch(next -> history.transactions().get(next).clientSpeaksProtocol2().orElse(false));
  }

  private static boolean endAlike(List<Candidate> candidates) {
    Set<Optional<Boolean>> kinds = new HashSet<>();
    candidates.forEach(candidate -> kinds.add(candidate.txn().isCommit()));
    return kinds.size() == 1 && kinds.iterator().next().isPresent();
  }

  private Optional<CoordinatorOutcome> byTimes(List<Candidate> candidates) {
    if (!isDecidedByTimes(candidates, LEAST_CLOCK_TOLERANCE_MS)) {
      return Optional.empty();
    }
    long tolerates = LEAST_CLOCK_TOLERANCE_MS;
    long tooMuch = MOST_CLOCK_TOLERANCE_MS;
    while (tooMuch - tolerates > 1) {
      long middle = (tolerates + tooMuch) / 2;
      if (isDecidedByTimes(candidates, middle)) {
        tolerates = middle;
      } else {
        tooMuch = middle;
      }
    }
    String clocks = "the clocks of producer and coordinator agree within " + tolerates + " ms";
    return Optional.of(
        outcome(
            fitting(candidates, tolerates),
            CoordinatorOutcome.Basis.TIMES,
            OptionalLong.of(tolerates),
            List.of(clocks, SENDING_TIMES)));
  }

  private boolean isDecidedByTimes(List<Candidate> candidates, long toleranceMs) {
    return !mayBeHidden(toleranceMs) && endAlike(fitting(candidates, toleranceMs));
  }

  private List<Candidate> fitting(List<Candidate> candidates, long toleranceMs) {
    return candidates.stream().filter(candidate -> fits(candidate, toleranceMs)).toList();
  }

  /**
   * Whether any of the data can have been made between the end before a transaction and its own.
   */
  private boolean fits(Candidate candidate, long toleranceMs) {
    OptionalLong before = candidate.lastDataMs();
    return lastTimestampMs >= candidate.beganAfterMs() - toleranceMs
        && (before.isEmpty() || firstTimestampMs <= before.getAsLong() + toleranceMs);
  }

  private static OptionalLong decidedMs(CoordinatorTransaction txn) {
    return txn.markerTime()
        .map(time -> OptionalLong.of(time.decidedMs()))
        .orElse(OptionalLong.empty());
  }

  /**
   * Until when its data can have been made. A producer that commits has sent all of it before; one
   * that is fenced may go on until the markers are written.
   */
  private static OptionalLong lastDataMs(CoordinatorTransaction txn) {
    boolean isCommit = txn.isCommit().orElse(false);
    return isCommit
        ? decidedMs(txn)
        : txn.markerTime().map(MarkerTime::completedMs).orElse(OptionalLong.empty());
  }

  /** Whether the data can belong to a transaction of which no entry is left. */
  private boolean mayBeHidden(long toleranceMs) {
    long readableFrom = 0;
    OptionalLong after = OptionalLong.empty();
    for (CoordinatorEntry entry : history.entries()) {
      if (!history.readable().containsAll(readableFrom, entry.offset())
          && !isFirstOfProducer(entry)
          && (after.isEmpty() || lastTimestampMs >= after.getAsLong() - toleranceMs)
          && firstTimestampMs <= beganMs(entry) + toleranceMs) {
        return true;
      }
      readableFrom = entry.offset();
      after = OptionalLong.of(entry.lastUpdateMs());
    }
    return mayGoOn() && (after.isEmpty() || lastTimestampMs >= after.getAsLong() - toleranceMs);
  }

  /** Whether transactions of the data's epoch may follow the last entry. */
  private boolean mayGoOn() {
    return (!history.isEndKnown() || isOlderThanData()) && !isEpochOver();
  }

  /** Whether the data can have been written after the coordinator's log was copied. */
  private boolean isOlderThanData() {
    return lastTimestampMs > history.entries().get(history.entries().size() - 1).lastUpdateMs()
        && lastTimestampMs > history.currentAsOfMs() - TransactionCoordinatorLog.DELIVERY_MS;
  }

  /** Whether a later epoch is seen, or the next producer id: then the data's epoch was over. */
  private boolean isEpochOver() {
    return history.entries().stream()
        .anyMatch(entry -> !isOfProducer(entry) || entry.producerEpoch() > dataEpoch);
  }

  /** When what an entry tells began; a hidden transaction before it had ended by then. */
  private static long beganMs(CoordinatorEntry entry) {
    return entry.status() == TransactionStatus.EMPTY ? entry.lastUpdateMs() : entry.startMs();
  }

  private static boolean isFirstOfProducer(CoordinatorEntry entry) {
    return entry.status() == TransactionStatus.EMPTY && entry.producerEpoch() == 0;
  }

  /**
   * Whether a transaction of the data's epoch can be missing: between the entry with which that
   * epoch began, or the last one of an earlier epoch, and the first one of a later epoch.
   */
  private boolean mayHide() {
    List<CoordinatorEntry> entries = history.entries();
    long from = 0;
    long to = -1;
    for (CoordinatorEntry entry : entries) {
      if (isBefore(entry)) {
        from = entry.offset();
      }
      to = entry.offset();
      if (!isOfProducer(entry) || entry.producerEpoch() > dataEpoch) {
        break;
      }
    }
    return to < 0 || !history.readable().containsAll(from, to) || mayGoOn();
  }

  /** Whether data of the epoch can only come after an entry. */
  private boolean isBefore(CoordinatorEntry entry) {
    if (!isOfProducer(entry) || entry.producerEpoch() > dataEpoch) {
      return false;
    }
    boolean isBumpToEpoch =
        entry.speaksProtocol2()
            && entry.status().isCommit().isPresent()
            && entry.producerEpoch() < Short.MAX_VALUE;
    return entry.producerEpoch() < dataEpoch
        || entry.status() == TransactionStatus.EMPTY
        || isBumpToEpoch;
  }

  private boolean isOfProducer(CoordinatorEntry entry) {
    return entry.producerId() == history.producerId();
  }

  private CoordinatorOutcome outcome(
      List<Candidate> candidates,
      CoordinatorOutcome.Basis basis,
      OptionalLong clockToleranceMs,
      List<String> because) {
    List<CoordinatorTransaction> of = candidates.stream().map(Candidate::txn).toList();
    List<String> assumptions = new ArrayList<>(because);
    if (of.stream().anyMatch(txn -> !isOfProtocol2(txn))) {
      assumptions.add(NO_LATE_BATCH);
    }
    if (history.isEndKnown() && !isEpochOver()) {
      assumptions.add(END_GIVEN);
    }
    if (of.stream().anyMatch(txn -> txn.entries().stream().noneMatch(this::isReplicatedEnd))) {
      assumptions.add(NOT_REPLICATED);
    }
    return new CoordinatorOutcome(
        of.get(0).isCommit().orElseThrow(),
        basis,
        clockToleranceMs,
        assumptions,
        of.size() == 1 ? of.get(0).markerTime() : Optional.empty(),
        of.stream().flatMap(txn -> txn.entries().stream()).limit(LISTED_ENTRIES).toList());
  }

  private boolean isReplicatedEnd(CoordinatorEntry entry) {
    return entry.isReplicated() && entry.status().isCommit().isPresent();
  }
}
