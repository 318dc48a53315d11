package org.logdiff.analysis.compare.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.KeyProgress;
import org.logdiff.analysis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.compare.evidence.Presence;
import org.logdiff.analysis.compare.evidence.UncontestedCommits;
import org.logdiff.analysis.compare.evidence.UnseenRecords;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Reads the outcome of transactions that nothing proves from the keys they touch
 * (docs/internals/semantics.md, 5.1 f): the outcome that needs the fewest faults; if both need as
 * many, the one that the coordinator's clocks speak for, or else that the replica's own marker
 * gave.
 *
 * <p>Where keys decide an outcome, a fault weighs:
 *
 * <ul>
 *   <li>0: a value that an unclean election can have cost all who lack it; the first lost marker of
 *       a transaction that a replica had open when it stopped.
 *   <li>1: a lost tombstone; any other lost marker, on each replica that would have lost it.
 *   <li>2: a value that went without a place for its tombstone, or although an older value is still
 *       there.
 *   <li>ruled out: an end, or a tombstone that others have, lost on a replica that was in sync
 *       (5.7).
 * </ul>
 */
public final class OutcomeDecisions {
  private static final int ROUNDS = 3;

  /** More open questions about the same keys than this are not tried in all combinations. */
  public static final int TRIED_TOGETHER = 6;

  /**
   * Transactions that share keys can meet in as many ways as there are keys. After so many sets of
   * them, only a set with a new transaction is tried.
   */
  private static final int MOST_SETS = 1000;

  /**
   * Whether a replica lacks a transaction's value and keeps an older value of the same key, which a
   * COMMIT would have superseded. The weakest comes first.
   */
  public enum OlderRecord {
    NONE,
    /** The replica may also have missed both the value and a later tombstone. */
    SUGGESTS_ABORT,
    PROVES_ABORT;

    OlderRecord orStronger(OlderRecord other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /**
   * What was decided of one part.
   *
   * @param isCommit the outcome taken
   * @param isByKeys whether the keys speak for it
   * @param isByCoordinator whether the keys do not, and the coordinator's log does; if neither
   *     does, it is only the replica's own marker's
   * @param olderRecord {@link OlderRecord#NONE} if the outcome taken is a COMMIT
   * @param faultsIfCommitted faults among keys that a COMMIT would need
   * @param faultsIfAborted likewise for an ABORT
   */
  public record Decision(
      TransactionPart part,
      boolean isCommit,
      boolean isByKeys,
      boolean isByCoordinator,
      OlderRecord olderRecord,
      long faultsIfCommitted,
      long faultsIfAborted) {
    private Decision leftToOwnCommit() {
      return new Decision(
          part, true, false, false, OlderRecord.NONE, faultsIfCommitted, faultsIfAborted);
    }

    /**
     * Whether the coordinator's log or a sibling has this outcome, matched by timestamps, and the
     * keys do not speak against it. That decides the kind of a lost marker, but clears no other
     * replica.
     */
    public boolean isConfirmed() {
      return isSettled()
          && part.decision().filter(logged -> logged.isCommit() == isCommit).isPresent()
          && (isCommit
              ? faultsIfCommitted <= faultsIfAborted
              : faultsIfAborted <= faultsIfCommitted);
    }

    /** Whether anything but the replica's own marker speaks for the outcome. */
    public boolean isSettled() {
      return isByKeys || isByCoordinator;
    }

    /**
     * Whether the other outcome stays possible: keys speak for one by the number of faults only.
     */
    public boolean isInDoubt() {
      return !isByCoordinator && !isProvenByOlderRecord();
    }

    public boolean isProvenByOlderRecord() {
      return olderRecord == OlderRecord.PROVES_ABORT;
    }
  }

  private final List<KeyEvaluation> keys;
  private final PartitionTransactions transactions;
  private final UnseenRecords unseen;
  private final Outages outages;
  private final PartitionContext context;
  private final KeysOfParts keysOfParts;
  private final KeyFaults weights;
  private final List<TransactionPart> undecided;
  private final Function<KeyEvaluation, List<TransactionPart>> undecidedFor;
  private final Set<Integer> withLostTombstone;
  private final Map<TransactionPart, Decision> decisions = new LinkedHashMap<>();
  private final AssumedOutcomes.Draft draft;
  private final AssumedOutcomes assumed;
  private final UncontestedCommits uncontested;

  /** Of all keys, under the outcomes that are assumed so far. */
  private long keyFaults;

  /**
   * @param cutOff offsets of values whose loss a tail that was cut off explains
   */
  OutcomeDecisions(PartitionEvidence evidence, Set<Long> cutOff, KeyProgress progress) {
    uncontested = evidence.details().orElseThrow().uncontested();
    draft = new AssumedOutcomes.Draft(uncontested::contains);
    assumed = draft.assumed();
    weights = new KeyFaults(evidence, cutOff);
    keysOfParts = evidence.details().orElseThrow().keysOfParts();
    context = evidence.context();
    transactions = evidence.transactions();
    keys = evidence.details().orElseThrow().keys();
    unseen = evidence.details().orElseThrow().unseen();
    outages = evidence.details().orElseThrow().outages();
    decide(progress);
    List<TransactionPart> byKeysAlone =
        decisions.keySet().stream()
            .filter(
                part ->
                    !assumed.isCommitted(part)
                        && ownIsCommit(part)
                        && transactions.contradicting(part, false) > 0
                        && mayHaveEndedOtherwise(part))
            .toList();
    new UnlikelyAborts(evidence, assumed)
        .among(byKeysAlone)
        .forEach(part -> take(decisions.get(part).leftToOwnCommit()));
    decisions.keySet().stream()
        .filter(this::isRivalledByOtherAbort)
        .toList()
        .forEach(part -> take(decisions.get(part).leftToOwnCommit()));
    undecided =
        decisions.values().stream()
            .filter(d -> !d.isSettled() && isTold(d.part()))
            .map(Decision::part)
            .toList();
    undecidedFor = keysOfParts.among(undecided, context.replicas().size());
    withLostTombstone =
        keys.stream()
            .filter(key -> !decisions.isEmpty() && key.unprovenParts().isEmpty())
            .flatMap(key -> key.judge(assumed).stream())
            .filter(
                each ->
                    each.row() == KeyCase.TOMBSTONE_ELSEWHERE
                        || each.row() == KeyCase.KEY_GONE_ELSEWHERE)
            .map(KeyJudgement::replica)
            .collect(Collectors.toSet());
  }

  /** The outcomes that are assumed. */
  public AssumedOutcomes assumed() {
    return assumed;
  }

  /** The outcomes that are assumed, but where nothing but a marker speaks for a COMMIT. */
  AssumedOutcomes settledOutcomes() {
    AssumedOutcomes.Draft settled = new AssumedOutcomes.Draft(part -> settled(part).orElse(false));
    decisions
        .values()
        .forEach(each -> settled.set(each.part(), each.isSettled() && each.isCommit()));
    return settled.assumed();
  }

  public Optional<Decision> of(TransactionPart part) {
    return uncontested.contains(part)
        ? Optional.of(
            new Decision(
                part,
                true,
                false,
                part.decision().isPresent() && keyFaults > 0,
                OlderRecord.NONE,
                0,
                0))
        : Optional.ofNullable(decisions.get(part));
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
  public boolean mayHaveEndedOtherwise(TransactionPart part) {
    boolean other = !assumed.isCommitted(part);
    return of(part).filter(Decision::isInDoubt).isPresent()
        && isDisputable(part)
        && part.decision().map(hint -> hint.isCommit() == other).orElse(true)
        && !isAgainstIsr(part, other)
        && !leavesLossUnexplained(part, other);
  }

  public boolean isConfirmed(TransactionPart part) {
    return of(part).filter(Decision::isConfirmed).isPresent();
  }

  public List<Decision> all() {
    return List.copyOf(decisions.values());
  }

  /**
   * Parts whose kind of end stays open although they lost one for certain. A loss that only indexes
   * speak for is told only if it was a COMMIT, so it does not stand in for what keys say.
   */
  List<TransactionPart> undecided() {
    return undecided;
  }

  /** Those of {@link #undecided} whose outcome can matter to a key. */
  public List<TransactionPart> undecidedFor(KeyEvaluation key) {
    return undecided.isEmpty() ? undecided : undecidedFor.apply(key);
  }

  private boolean isTold(TransactionPart part) {
    return transactions.lossesOf(part).stream().anyMatch(LostEnds::isProven);
  }

  private boolean isCertainlyLost(TransactionPart part) {
    return transactions.lossesOf(part).stream().anyMatch(PartitionTransactions::isCertain);
  }

  private void decide(KeyProgress progress) {
    List<TransactionPart> parts = openParts();
    if (parts.isEmpty()) {
      return;
    }
    parts.forEach(part -> draft.set(part, ownIsCommit(part)));
    Set<List<TransactionPart>> sets = new HashSet<>();
    Set<TransactionPart> inSets = new HashSet<>();
    for (KeyEvaluation key : keys) {
      List<TransactionPart> meeting = weighedParts(key);
      if (meeting.size() >= 2
          && meeting.size() <= TRIED_TOGETHER
          && (inSets.addAll(meeting) || sets.size() < MOST_SETS)
          && sets.add(meeting)) {
        tryTogether(meeting);
      }
    }
    boolean hasChanged = true;
    for (int round = 0; round < ROUNDS && hasChanged; round++) {
      hasChanged = false;
      KeyProgress ofRound =
          progress.ofStep("deciding the outcomes, round " + (round + 1), parts.size());
      keyFaults = weights.faults(keys, assumed);
      for (TransactionPart part : parts) {
        boolean wasCommit = assumed.isCommitted(part);
        decide(part);
        ofRound.advance(1);
        hasChanged |= wasCommit != assumed.isCommitted(part);
      }
    }
  }

  /**
   * Whether keys alone overrule a replica's own COMMIT, although they fit as well if other replicas
   * missed the ABORT of another transaction. Neither of the two follows from the keys then.
   */
  private boolean isRivalledByOtherAbort(TransactionPart part) {
    if (!isOverruledByKeys(part)) {
      return false;
    }
    return keysOfParts.writtenIn(part).stream()
        .flatMap(key -> key.unprovenParts().stream())
        .distinct()
        .filter(other -> (other.holders() & part.holders()) == 0 && assumed.isCommitted(other))
        .anyMatch(
            other ->
                faults(assumed.with(part, true).with(other, false), List.of(part, other))
                    <= faults(assumed, List.of(part, other)));
  }

  private boolean isOverruledByKeys(TransactionPart part) {
    Decision decision = decisions.get(part);
    return !decision.isCommit()
        && decision.isInDoubt()
        && transactions.contradicting(part, false) > 0
        && !isCertainlyLost(part);
  }

  private void take(Decision decision) {
    draft.set(decision.part(), decision.isCommit());
    decisions.put(decision.part(), decision);
  }

  /**
   * Where every replica still has the data and ends it alike, there is no difference to explain.
   */
  private boolean isDisputable(TransactionPart part) {
    return transactions.isGoneSomewhere(part) || isCertainlyLost(part);
  }

  private List<KeyEvaluation> keysToAsk(List<TransactionPart> parts) {
    return parts.stream().flatMap(part -> keysToAsk(part).stream()).distinct().toList();
  }

  private List<KeyEvaluation> keysToAsk(TransactionPart part) {
    return isDisputable(part) ? keysOfParts.touchedBy(part) : keysOfParts.writtenIn(part);
  }

  /**
   * Where several outcomes meet in a key, each alone may explain nothing. So all combinations are
   * tried; the own markers' stays, unless another needs fewer faults. Of several such, the one that
   * contradicts the fewest markers.
   */
  private void tryTogether(List<TransactionPart> parts) {

    AssumedOutcomes best = assumed;
    long fewest = faults(assumed, parts);
    if (fewest == 0) {
      return;
    }
    int fewestContradicted = 0;
    long[] ofKeys = keyFaultsOfEachOutcome(parts);
    for (int bits = 0; bits < 1 << parts.size(); bits++) {
      int contradicted = 0;
      long faults = ofKeys[bits];
      for (int i = 0; i < parts.size(); i++) {
        boolean isCommit = (bits & 1 << i) != 0;

        contradicted += transactions.contradicting(parts.get(i), isCommit);
        faults += lostMarkers(parts.get(i), isCommit);
      }

      if (faults < fewest || (faults == fewest && contradicted < fewestContradicted)) {
        fewest = faults;
        fewestContradicted = contradicted;
        best = outcomesOf(parts, bits);
      }
    }
    for (TransactionPart part : parts) {
      draft.set(part, best.isCommitted(part));
    }
  }

  /**
   * @param bits bit i is set if part i was committed
   */
  private AssumedOutcomes outcomesOf(List<TransactionPart> parts, int bits) {
    AssumedOutcomes tried = assumed;
    for (int i = 0; i < parts.size(); i++) {
      tried = tried.with(parts.get(i), (bits & 1 << i) != 0);
    }
    return tried;
  }

  /**
   * By the bits of {@link #outcomesOf}. A key is judged only for the outcomes that can matter to
   * it.
   */
  private long[] keyFaultsOfEachOutcome(List<TransactionPart> parts) {
    long[] faults = new long[1 << parts.size()];
    long[] ofKey = new long[faults.length];
    List<AssumedOutcomes> combinations =
        IntStream.range(0, faults.length).mapToObj(bits -> outcomesOf(parts, bits)).toList();
    int hiding = maskOf(parts, keysOfParts::mayHideRecord);
    for (KeyEvaluation key : keysToAsk(parts)) {
      int mattering = hiding | maskOf(parts, key.unprovenParts()::contains);
      for (int bits = 0; bits < faults.length; bits++) {
        if ((bits & ~mattering) == 0) {
          ofKey[bits] =
              weights.faults(key, combinations.get(bits), key.judge(combinations.get(bits)));
        }
        faults[bits] += ofKey[bits & mattering];
      }
    }
    return faults;
  }

  private static int maskOf(List<TransactionPart> parts, Predicate<TransactionPart> isSet) {
    return IntStream.range(0, parts.size())
        .filter(i -> isSet.test(parts.get(i)))
        .map(i -> 1 << i)
        .sum();
  }

  /** Faults among the keys of some parts, and the ends that these would have lost. */
  private long faults(AssumedOutcomes tried, List<TransactionPart> parts) {
    long faults = 0;
    for (TransactionPart part : parts) {
      faults += lostMarkers(part, tried.isCommitted(part));
    }
    return faults + weights.faults(keysToAsk(parts), tried);
  }

  /**
   * Each replica that would have lost the part's marker is one fault; of several, one may be a
   * copy. Where a marker is lost for certain, that loss is no fault of the outcome.
   */
  private long lostMarkers(TransactionPart part, boolean isCommit) {
    int contradicting = transactions.contradicting(part, isCommit);
    if (contradicting == 0 || isCertainlyLost(part)) {
      return contradicting;
    }
    if (isAgainstIsr(part, isCommit)) {
      return weights.impossible;
    }
    long withRecords =
        IntStream.range(0, context.replicas().size())
            .filter(
                r -> (part.holders() & 1 << r) != 0 && transactions.ledger().hasRecords(r, part))
            .count();
    return withRecords > 1 || UnlikelyAborts.wasOpenAtAStop(context, part)
        ? contradicting - 1
        : contradicting;
  }

  /**
   * Whether an outcome takes a lost marker that the outages rule out. A replica has not missed a
   * marker for which it was in sync, unless it was copied later from one that had; and the source
   * must still lack the marker then, or have been copied again itself.
   */
  public boolean isAgainstIsr(TransactionPart part, boolean isCommit) {
    for (int r = 0; r < context.replicas().size(); r++) {
      if (transactions.endsOtherwise(r, part, isCommit)) {
        Outages.Miss marker =
            outages.above(
                part.firstOffset(),
                part.lastOffset(),
                transactions.ledger().decidingOn(r, part).orElseThrow().lastTimestamp());
        if (marker.presence(r) == Presence.IN_SYNC
            || (!isCommit
                && !isCertainlyLost(part)
                && !marker.mayBeLackedBy(List.of(r), withoutValuesOf(part)))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * The replicas that have nothing of a part, and lack a value of it that nothing supersedes. An
   * ABORT explains that only if they have received it.
   */
  private List<Integer> withoutValuesOf(TransactionPart part) {
    if (uncontested.contains(part)) {
      return IntStream.range(0, context.replicas().size())
          .filter(
              r ->
                  (part.holders() & 1 << r) == 0
                      && context.ranges().get(r).covers(part.lastOffset()))
          .boxed()
          .toList();
    }
    AssumedOutcomes committed = assumed.with(part, true);
    return keysOfParts.writtenIn(part).stream()
        .flatMap(
            key ->
                key.judge(committed).stream()
                    .filter(each -> each.row() == KeyCase.KEY_GONE_ELSEWHERE)
                    .filter(each -> part.equals(key.partOf(key.history.at(each.offset()))))
                    .flatMap(each -> key.witnesses(each.offset(), committed).stream()))
        .filter(r -> (part.holders() & 1 << r) == 0)
        .distinct()
        .toList();
  }

  private boolean leavesLossUnexplained(TransactionPart part, boolean isCommit) {
    AssumedOutcomes tried = assumed.with(part, isCommit);
    return keysOfParts.writtenIn(part).stream()
        .flatMap(key -> key.judge(tried).stream())
        .anyMatch(weights::isUnexplained);
  }

  private List<TransactionPart> weighedParts(KeyEvaluation key) {
    return key.unprovenParts().stream().filter(part -> !uncontested.contains(part)).toList();
  }

  /** Parts without a proven outcome that a suspect key meets, or of which an end was lost. */
  private List<TransactionPart> openParts() {
    Set<TransactionPart> parts = new HashSet<>();
    keys.forEach(key -> parts.addAll(weighedParts(key)));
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
    AssumedOutcomes ifCommitted = assumed.with(part, true);
    AssumedOutcomes ifAborted = assumed.with(part, false);
    List<KeyEvaluation> asked = keysToAsk(part);
    long ofOtherKeys = keyFaults - weights.faults(asked, assumed);
    long committed = ofOtherKeys + lostMarkers(part, true);
    long aborted = ofOtherKeys + lostMarkers(part, false);
    long judgedIfCommitted = 0;
    long judgedIfAborted = 0;
    OlderRecord older = OlderRecord.NONE;
    for (KeyEvaluation key : asked) {
      List<KeyJudgement> underCommit = key.judge(ifCommitted);
      List<KeyJudgement> underAbort = key.judge(ifAborted);
      judgedIfCommitted += (long) key.weight * weights.weight(underCommit);
      judgedIfAborted += (long) key.weight * weights.weight(underAbort);
      committed += weights.faults(key, ifCommitted, underCommit);
      aborted += weights.faults(key, ifAborted, underAbort);
      older = older.orStronger(olderRecord(key, part, underCommit, underAbort));
    }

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
        isDisputable(part)
            && !transactions.isKept(part)
            && committed != aborted
            && !isContradictory
            && !isOutweighed;
    boolean isByCoordinator =
        !isByKeys
            && part.decision().filter(hint -> !isAgainstIsr(part, hint.isCommit())).isPresent()
            && (isCertainlyLost(part) || (committed > 0 && !isAgainstAll(part, aborted)));
    // What has not gone wrong yet decides nothing. But where there is no marker to go by, the
    // outcome is taken that leaves less to be said.
    boolean isLikelierCommit =
        markerOf(part).isPresent() ? ownIsCommit(part) : judgedIfCommitted < judgedIfAborted;
    boolean isCommit =
        isByKeys
            ? committed < aborted
            : isByCoordinator ? part.decision().get().isCommit() : isLikelierCommit;
    take(
        new Decision(
            part,
            isCommit,
            isByKeys,
            isByCoordinator,
            isCommit ? OlderRecord.NONE : older,
            committed,
            aborted));
    keyFaults = ofOtherKeys + weights.faults(asked, assumed);
  }

  /**
   * Whether only clocks speak against the markers, which takes too much: an ABORT leaves nothing to
   * explain, or several replicas would have lost the end, and not all were away. A producer's
   * timestamps can be of any time.
   */
  private boolean isAgainstAll(TransactionPart part, long faultsIfAborted) {
    boolean isCommit = part.decision().orElseThrow().isCommit();
    List<Integer> blamed =
        IntStream.range(0, context.replicas().size())
            .filter(r -> transactions.endsOtherwise(r, part, isCommit))
            .boxed()
            .toList();
    Outages.Miss end = outages.above(part.firstOffset(), part.lastOffset(), -1);
    return (isCommit
            && faultsIfAborted == 0
            && markerOf(part).filter(kind -> kind == ProducerEvent.Kind.ABORT).isPresent())
        || (blamed.size() > 1 && blamed.stream().anyMatch(r -> end.presence(r) != Presence.AWAY));
  }

  /**
   * A COMMIT would have superseded the older record of a key of this part that a replica without
   * the part's data still has; so there was none, unless the replica never had that data.
   */
  private OlderRecord olderRecord(
      KeyEvaluation key,
      TransactionPart part,
      List<KeyJudgement> underCommit,
      List<KeyJudgement> underAbort) {
    if (!key.unprovenParts().contains(part) || !underAbort.isEmpty()) {
      return OlderRecord.NONE;
    }
    OlderRecord older = OlderRecord.NONE;
    for (KeyJudgement judgement : underCommit) {
      KeyRecord record = key.history.at(judgement.offset());
      boolean isOfPart = record != null && part.equals(key.partOf(record));
      if (judgement.row() == KeyCase.OLDER_VALUE
          && isOfPart
          && (part.holders() & 1 << judgement.replica()) == 0) {
        older =
            older.orStronger(
                mayBeLateCopy(judgement.replica(), part, record)
                    ? OlderRecord.SUGGESTS_ABORT
                    : OlderRecord.PROVES_ABORT);
      }
    }
    return older;
  }

  /**
   * Whether a replica may have copied a log from which a record was gone, superseded by a tombstone
   * that is gone too: there is a place for that tombstone, beside the marker's.
   */
  private boolean mayBeLateCopy(int replica, TransactionPart part, KeyRecord record) {
    long needed = transactions.endOf(part).isPresent() ? 1 : 2;
    return unseen.missingAbove(record.offset(), replica) >= needed
        && !outages.isInSync(replica, record.offset());
  }

  /** Whether a tombstone was lost on a replica whatever the outcomes that were decided here. */
  public boolean hasLostTombstone(int replica) {
    return withLostTombstone.contains(replica);
  }
}
