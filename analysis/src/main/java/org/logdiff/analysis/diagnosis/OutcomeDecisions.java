package org.logdiff.analysis.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.KeyEvaluation;
import org.logdiff.analysis.evidence.OutcomeReading;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.PartitionTransactions;
import org.logdiff.analysis.evidence.UnseenRecords;
import org.logdiff.analysis.key.KeyCase;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.scan.KeyRecord;
import org.logdiff.analysis.transaction.MarkerCase;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Reads the outcome of transactions that nothing proves from the keys they touch
 * (docs/semantics.md, 5.1 f): the outcome that needs the fewest faults; if both need as many, the
 * one that the coordinator's clocks speak for, or else that the replica's own marker gave.
 */
public final class OutcomeDecisions {
  private static final int ROUNDS = 3;

  /** What no cleaner does weighs more than one thing lost. */
  private static final int UNEXPLAINED = 2;

  /**
   * One that was in sync at the time lacks an end only if another lost it, and it was made anew
   * from that.
   */
  private static final int INHERITED = 2;

  /** A replica that never left the ISR has lost nothing; nothing outweighs that. */
  private static final int IMPOSSIBLE = 1000;

  /** More open questions about the same keys than this are not tried in all combinations. */
  static final int TRIED_TOGETHER = 6;

  /**
   * What was decided of one part.
   *
   * @param isCommit the outcome taken
   * @param isByKeys whether the keys speak for it
   * @param isByCoordinator whether the keys do not, and the coordinator's log does; if neither
   *     does, it is only the replica's own marker's
   * @param isProvenByOlderRecord ABORT, because a replica without the data still has an older
   *     record of one of its keys where a COMMIT would have superseded it
   * @param faultsIfCommitted faults among keys that a COMMIT would need
   * @param faultsIfAborted likewise for an ABORT
   */
  public record Decision(
      TransactionPart part,
      boolean isCommit,
      boolean isByKeys,
      boolean isByCoordinator,
      boolean isProvenByOlderRecord,
      int faultsIfCommitted,
      int faultsIfAborted) {
    /** Whether anything but the replica's own marker speaks for the outcome. */
    public boolean isSettled() {
      return isByKeys || isByCoordinator;
    }

    /**
     * Whether the other outcome stays possible: keys speak for one by the number of faults only.
     */
    public boolean isInDoubt() {
      return !isByCoordinator && !isProvenByOlderRecord;
    }
  }

  private final List<KeyEvaluation> keys;
  private final PartitionTransactions transactions;
  private final UnseenRecords unseen;
  private final PartitionContext context;
  private final Set<Long> cutOff;
  private final Map<TransactionPart, Decision> decisions = new LinkedHashMap<>();
  private OutcomeReading reading = OutcomeReading.NONE;

  /**
   * @param cutOff offsets of values whose loss a tail that was cut off explains
   */
  OutcomeDecisions(PartitionEvidence evidence, Set<Long> cutOff) {
    this.cutOff = cutOff;
    context = evidence.context();
    transactions = evidence.transactions();
    keys = evidence.details().orElseThrow().keys();
    unseen = evidence.details().orElseThrow().unseen();
    decide();
  }

  /** The reading that was taken. */
  public OutcomeReading reading() {
    return reading;
  }

  /** The reading that was taken, but where nothing but a marker speaks for a COMMIT. */
  OutcomeReading settledReading() {
    OutcomeReading settled = reading;
    for (Decision decision : decisions.values()) {
      if (!decision.isSettled()) {
        settled = settled.with(decision.part(), false);
      }
    }
    return settled;
  }

  public Optional<Decision> of(TransactionPart part) {
    return Optional.ofNullable(decisions.get(part));
  }

  /** Whether a part was committed, proven or by more than a replica's own marker; else empty. */
  public Optional<Boolean> settled(TransactionPart part) {
    return switch (part.outcome()) {
      case COMMITTED -> Optional.of(true);
      case ABORTED -> Optional.of(false);
      case OPEN -> Optional.empty();
      case UNPROVEN -> of(part).filter(Decision::isSettled).map(Decision::isCommit);
    };
  }

  /** Whether nothing but the number of faults speaks against the outcome that was not taken. */
  boolean mayHaveEndedOtherwise(TransactionPart part) {
    boolean other = !reading.isCommitted(part);
    return of(part).filter(Decision::isInDoubt).isPresent()
        && (transactions.isGoneSomewhere(part) || isCertainlyLost(part))
        && part.decision().map(hint -> hint.isCommit() == other).orElse(true)
        && againstIsr(part, other) < IMPOSSIBLE
        && !leavesLossUnexplained(part, other);
  }

  public List<Decision> all() {
    return List.copyOf(decisions.values());
  }

  /**
   * Parts whose kind of end stays open although they lost one for certain. A loss that only indexes
   * speak for is told only if it was a COMMIT, so it does not stand in for what keys say.
   */
  List<TransactionPart> undecided() {
    return decisions.values().stream()
        .filter(d -> !d.isSettled() && isTold(d.part()))
        .map(Decision::part)
        .toList();
  }

  private boolean isTold(TransactionPart part) {
    return transactions.losses().stream()
        .filter(loss -> loss.part().equals(part) && PartitionTransactions.isCertain(loss))
        .anyMatch(loss -> loss.row() != MarkerCase.K_INDEX);
  }

  private boolean isCertainlyLost(TransactionPart part) {
    for (MarkerLoss loss : transactions.losses()) {
      if (loss.part().equals(part) && PartitionTransactions.isCertain(loss)) {
        return true;
      }
    }
    return false;
  }

  private void decide() {
    List<TransactionPart> parts = openParts();
    for (TransactionPart part : parts) {
      reading = reading.with(part, ownIsCommit(part));
    }
    keys.stream().map(KeyEvaluation::unprovenParts).distinct().forEach(this::tryTogether);
    for (int round = 0; round < ROUNDS; round++) {
      OutcomeReading before = reading;
      for (TransactionPart part : parts) {
        decide(part);
      }
      if (before.committed().equals(reading.committed())) {
        break;
      }
    }
  }

  /**
   * Where several outcomes meet in a key, each alone may explain nothing. So all combinations are
   * tried; the own markers' stays, unless another needs fewer faults. Of several such, the one that
   * contradicts the fewest markers.
   */
  private void tryTogether(List<TransactionPart> parts) {
    if (parts.size() < 2 || parts.size() > TRIED_TOGETHER) {
      return;
    }
    OutcomeReading best = reading;
    int fewest = faults(reading, parts);
    if (fewest == 0) {
      return;
    }
    int fewestContradicted = 0;
    for (int bits = 0; bits < 1 << parts.size(); bits++) {
      OutcomeReading tried = reading;
      int contradicted = 0;
      for (int i = 0; i < parts.size(); i++) {
        boolean isCommit = (bits & 1 << i) != 0;
        tried = tried.with(parts.get(i), isCommit);
        contradicted += transactions.contradicting(parts.get(i), isCommit);
      }
      int faults = faults(tried, parts);
      if (faults < fewest || (faults == fewest && contradicted < fewestContradicted)) {
        fewest = faults;
        fewestContradicted = contradicted;
        best = tried;
      }
    }
    reading = best;
  }

  /** Faults among all keys, and the ends that the parts would have lost. */
  private int faults(OutcomeReading tried, List<TransactionPart> parts) {
    int faults = 0;
    for (TransactionPart part : parts) {
      faults += further(part, tried.isCommitted(part));
    }
    for (KeyEvaluation key : keys) {
      faults += faults(key, tried, key.judge(tried));
    }
    return faults;
  }

  /**
   * One end may be lost where the keys say so; each further one is a fault of its own. Where an end
   * is lost for certain, that is the one.
   */
  private int further(TransactionPart part, boolean isCommit) {
    int contradicting = transactions.contradicting(part, isCommit);
    if (isCertainlyLost(part)) {
      return contradicting;
    }
    return Math.max(againstIsr(part, isCommit), contradicting - 1);
  }

  /** What it weighs that replicas which were in the ISR end the part in the other way. */
  private int againstIsr(TransactionPart part, boolean isCommit) {
    int weight = 0;
    for (int r = 0; r < context.replicas().size(); r++) {
      Optional<ProducerEvent> end =
          (part.holders() & 1 << r) == 0
              ? Optional.empty()
              : transactions
                  .ledger()
                  .decidingOn(r, part)
                  .filter(own -> (own.kind() == ProducerEvent.Kind.COMMIT) != isCommit);
      if (end.isPresent() && context.receivedAllSince(r, part.firstOffset())) {
        return IMPOSSIBLE;
      }
      if (end.isPresent()
          && context.seemsInSyncBetween(
              r, part.data().get(0).lastTimestamp(), end.get().lastTimestamp())
          && !leavesLossUnexplained(part, !isCommit)) {
        weight = INHERITED;
      }
    }
    return weight;
  }

  private boolean leavesLossUnexplained(TransactionPart part, boolean isCommit) {
    OutcomeReading tried = reading.with(part, isCommit);
    return keys.stream()
        .filter(key -> key.unprovenParts().contains(part))
        .flatMap(key -> key.judge(tried).stream())
        .anyMatch(this::isUnexplained);
  }

  /** Parts without a proven outcome that a suspect key meets, or of which an end was lost. */
  private List<TransactionPart> openParts() {
    Set<TransactionPart> parts = new HashSet<>();
    keys.forEach(key -> parts.addAll(key.unprovenParts()));
    for (MarkerLoss loss : transactions.losses()) {
      if (loss.part().outcome() == Outcomes.Outcome.UNPROVEN) {
        parts.add(loss.part());
      }
    }
    List<TransactionPart> sorted = new ArrayList<>(parts);
    sorted.sort(
        Comparator.comparingLong(TransactionPart::firstOffset)
            .thenComparingLong(TransactionPart::producerId));
    return sorted;
  }

  /** The marker by which a holder ends a part, or will, when it comes with the catching up. */
  private Optional<ProducerEvent.Kind> markerOf(TransactionPart part) {
    for (int r = 0; r < Integer.SIZE; r++) {
      if ((part.holders() & 1 << r) != 0) {
        Optional<ProducerEvent.Kind> own = transactions.ownOutcome(r, part);
        if (own.isPresent()) {
          return own;
        }
      }
    }
    return transactions.endOf(part).flatMap(TransactionEnd::kind);
  }

  private boolean ownIsCommit(TransactionPart part) {
    return markerOf(part).filter(kind -> kind == ProducerEvent.Kind.COMMIT).isPresent();
  }

  private void decide(TransactionPart part) {
    OutcomeReading ifCommitted = reading.with(part, true);
    OutcomeReading ifAborted = reading.with(part, false);
    int committed = further(part, true);
    int aborted = further(part, false);
    int judgedIfCommitted = 0;
    int judgedIfAborted = 0;
    boolean hasOlder = false;
    for (KeyEvaluation key : keys) {
      List<KeyJudgement> underCommit = key.judge(ifCommitted);
      List<KeyJudgement> underAbort = key.judge(ifAborted);
      judgedIfCommitted += weight(underCommit);
      judgedIfAborted += weight(underAbort);
      committed += faults(key, ifCommitted, underCommit);
      aborted += faults(key, ifAborted, underAbort);
      hasOlder |= showsOlder(key, part, underCommit, underAbort);
    }
    // Where every replica still has the data and ends it alike, there is no difference to explain.
    boolean isDisputable = transactions.isGoneSomewhere(part) || isCertainlyLost(part);
    // If what has not gone wrong yet speaks for the other outcome, the keys contradict themselves.
    boolean isContradictory =
        committed < aborted
            ? judgedIfCommitted > judgedIfAborted
            : judgedIfAborted > judgedIfCommitted;
    // One fault more or less is no better a witness than the coordinator's own log.
    boolean isCommitByKeys = committed < aborted;
    boolean isOutweighed =
        Math.abs(committed - aborted) == 1
            && part.decision().filter(d -> d.isCommit() != isCommitByKeys).isPresent();
    boolean isByKeys =
        isDisputable
            && !transactions.isKept(part)
            && committed != aborted
            && !isContradictory
            && !isOutweighed;
    boolean isByCoordinator =
        !isByKeys && part.decision().isPresent() && (committed > 0 || isCertainlyLost(part));
    // What has not gone wrong yet decides nothing. But where there is no marker to go by, the
    // outcome is taken that leaves less to be said.
    boolean isLikelierCommit =
        markerOf(part).isPresent() ? ownIsCommit(part) : judgedIfCommitted < judgedIfAborted;
    boolean isCommit =
        isByKeys
            ? committed < aborted
            : isByCoordinator ? part.decision().get().isCommit() : isLikelierCommit;
    reading = reading.with(part, isCommit);
    decisions.put(
        part,
        new Decision(
            part, isCommit, isByKeys, isByCoordinator, hasOlder && !isCommit, committed, aborted));
  }

  /**
   * The fewest faults that explain a key: where several replicas would have lost something, it may
   * be that one missed an ABORT, which misled its cleaner.
   */
  private int faults(KeyEvaluation key, OutcomeReading tried, List<KeyJudgement> judgements) {
    int faults = faults(judgements);
    if (faults < 2) {
      return faults;
    }
    Set<List<MissedEnd>> missed = new HashSet<>();
    int others = faults(key.judgeIfMisled(tried, 1, missed));
    return Math.min(faults, others + missed.stream().mapToInt(m -> m.get(0).faults()).sum());
  }

  /** What there is to be said, whether it has gone wrong already or not. */
  private int weight(List<KeyJudgement> judgements) {
    return judgements.stream().mapToInt(each -> isUnexplained(each) ? UNEXPLAINED : 1).sum();
  }

  private int faults(List<KeyJudgement> judgements) {
    int faults = 0;
    for (KeyJudgement judgement : judgements) {
      if (judgement.row() == KeyCase.D && cutOff.contains(judgement.offset())) {
        continue;
      }
      if (hasGoneWrong(judgement)) {
        faults +=
            judgement.row() == KeyCase.C
                    && context.receivedAllSince(judgement.replica(), judgement.offset())
                ? IMPOSSIBLE
                : 1;
      } else if (isUnexplained(judgement)) {
        faults += UNEXPLAINED;
      }
    }
    return faults;
  }

  /**
   * A value that is gone, and no offset at which it can have been deleted, or an older value still
   * there, which the same tombstone would have deleted too: no cleaner does that.
   */
  private boolean isUnexplained(KeyJudgement judgement) {
    return judgement.row() == KeyCase.G
        || (judgement.row() == KeyCase.D
            && !unseen.hidesTombstone(judgement.offset())
            && !isExplainedByIndex(judgement));
  }

  /** The tombstone went with a transaction that the replica certainly took for aborted. */
  private boolean isExplainedByIndex(KeyJudgement judgement) {
    return transactions.commitMissedByIndex(judgement.replica(), judgement.offset()).isPresent();
  }

  /**
   * What is at risk, hidden by damage, or past the end of a replica that is behind, has not yet.
   */
  private boolean hasGoneWrong(KeyJudgement judgement) {
    return switch (judgement.row()) {
      case C -> true;
      case D ->
          unseen.hasLostWithin(judgement.replica(), judgement.offset())
              && !isExplainedByIndex(judgement);
      case E_AT_RISK, G, Q -> false;
    };
  }

  /**
   * A COMMIT would have superseded the older record of a key of this part that a replica without
   * the part's data still has; so there was none, unless the replica never had that data.
   */
  private boolean showsOlder(
      KeyEvaluation key,
      TransactionPart part,
      List<KeyJudgement> underCommit,
      List<KeyJudgement> underAbort) {
    if (!key.unprovenParts().contains(part) || !underAbort.isEmpty()) {
      return false;
    }
    for (KeyJudgement judgement : underCommit) {
      KeyRecord record = key.history.at(judgement.offset());
      boolean isOfPart = record != null && part.equals(key.partOf(record));
      if (judgement.row() == KeyCase.G
          && isOfPart
          && (part.holders() & 1 << judgement.replica()) == 0
          && !mayBeLateCopy(judgement.replica(), part, record)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a replica may have copied a log from which a record was gone, superseded by a tombstone
   * that is gone too: there is a place for that tombstone, beside the marker's.
   */
  private boolean mayBeLateCopy(int replica, TransactionPart part, KeyRecord record) {
    long needed = transactions.endOf(part).isPresent() ? 1 : 2;
    return unseen.missingAbove(record.offset(), replica) >= needed
        && !context.receivedAllSince(replica, record.offset());
  }

  /** Whether a tombstone was lost on a replica whatever the outcomes of open transactions. */
  public boolean hasLostTombstone(int replica) {
    for (KeyEvaluation key : keys) {
      if (!key.unprovenParts().isEmpty()) {
        continue;
      }
      for (KeyJudgement judgement : key.judge(reading)) {
        if (judgement.replica() == replica
            && (judgement.row() == KeyCase.C || judgement.row() == KeyCase.D)) {
          return true;
        }
      }
    }
    return false;
  }
}
