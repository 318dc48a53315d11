package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.UncontestedCommits;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;

/**
 * Decides the outcomes of the transactions that nothing proves, by the table {@code OutcomeRules}
 * (docs/internals/semantics.md, "Unproven outcomes"). One outcome bears on the keys of the next, so
 * the table is applied in a few rounds.
 *
 * <p>The keys decide only if a marker is certainly lost, or if a replica covers the transaction's
 * data and has none of it. Up to six transactions are tried in combination. After 1,000 sets, a
 * further set is combined only if it has a transaction that was in none of them. An outcome is
 * ruled out if it implies the loss of a marker that the replica cannot have missed.
 *
 * <p>If the outcomes differ by at most one fault, the timestamps in the coordinator's log decide
 * first, then the keys, and then the replica's own marker. The other outcome stays an alternative
 * cause. A replica whose own marker contradicts the chosen outcome has lost a marker.
 *
 * <p>If a replica lacks the data but has an older record of one of its keys, that proves an ABORT,
 * because a COMMIT would have superseded that record. If the replica may have missed both the value
 * and a later tombstone, the ABORT is only more likely. The keys do not decide if the same replica
 * has also lost a tombstone outside any open transaction, because these keys may have lost
 * tombstones too. An older value on another replica speaks for an ABORT even then.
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

  /** What speaks for an outcome. */
  public enum Basis {
    KEYS,
    COORDINATOR,
    /** Only a replica's own marker. Others have removed its records, whose keys have later ones. */
    WRITTEN_AGAIN,
    /** Only a replica's own marker, or nothing. */
    OWN_LOG
  }

  /**
   * What was decided of one part.
   *
   * @param olderRecord {@link OlderRecord#NONE} if the outcome taken is a COMMIT
   */
  public record Decision(
      TransactionPart part,
      boolean isCommit,
      Basis basis,
      OlderRecord olderRecord,
      Faults faultsIfCommitted,
      Faults faultsIfAborted) {
    private Decision leftToOwnCommit() {
      return new Decision(
          part, true, Basis.OWN_LOG, OlderRecord.NONE, faultsIfCommitted, faultsIfAborted);
    }

    public boolean isByCoordinator() {
      return basis == Basis.COORDINATOR;
    }

    /**
     * Whether the coordinator's log or a sibling has this outcome, matched by timestamps, and the
     * keys speak for it too. A finding cites that, although it proves nothing.
     */
    public boolean agreesWithTimestamps() {
      return isSettled()
          && part.decision().filter(logged -> logged.isCommit() == isCommit).isPresent()
          && (isCommit
              ? faultsIfCommitted.areFewerThan(faultsIfAborted)
              : faultsIfAborted.areFewerThan(faultsIfCommitted));
    }

    /** Whether anything but the replica's own marker speaks for the outcome. */
    public boolean isSettled() {
      return basis == Basis.KEYS || basis == Basis.COORDINATOR;
    }

    /**
     * Whether the other outcome stays possible: keys speak for one by the number of faults only.
     */
    public boolean isInDoubt() {
      return !isByCoordinator() && !isProvenByOlderRecord();
    }

    public boolean isProvenByOlderRecord() {
      return olderRecord == OlderRecord.PROVES_ABORT;
    }
  }

  private final List<KeyEvaluation> keys;
  private final PartitionTransactions transactions;
  private final OutcomeEvidence evidence;
  private final KeyFaults keyFaults;
  private final List<TransactionPart> undecided;
  private final Function<KeyEvaluation, List<TransactionPart>> undecidedFor;
  private final Set<Integer> withLostTombstone;
  private final Map<TransactionPart, Decision> decisions = new LinkedHashMap<>();
  private final AssumedOutcomes.Draft draft;
  private final AssumedOutcomes assumed;
  private final UncontestedCommits uncontested;

  /** Of all keys, under the outcomes that are assumed so far. */
  private Faults ofAllKeys = Faults.NONE;

  /**
   * @param cutOff offsets of values whose loss a tail that was cut off explains
   */
  OutcomeDecisions(
      PartitionEvidence partition,
      Set<Long> cutOff,
      Function<OutcomeEvidence, OutcomeRule.Table> rules,
      KeyProgress progress) {
    PartitionEvidence.Details details = partition.details().orElseThrow();
    uncontested = details.uncontested();
    keys = details.keys();

    transactions = partition.transactions();
    draft = new AssumedOutcomes.Draft(uncontested::contains);
    assumed = draft.assumed();
    keyFaults = new KeyFaults(partition, cutOff);
    evidence = new OutcomeEvidence(partition, assumed, keyFaults);
    OutcomeRule.Table table = rules.apply(evidence);
    decide(table.rules(), progress);
    for (List<OutcomeRule.Objection> round : table.objections()) {
      round.stream()
          .flatMap(objection -> objection.against(all()).stream())
          .toList()
          .forEach(part -> take(decisions.get(part).leftToOwnCommit()));
    }
    undecided =
        decisions.values().stream()
            .filter(d -> !d.isSettled() && isTold(d.part()))
            .map(Decision::part)
            .toList();
    undecidedFor = details.keysOfParts().among(undecided, partition.context().replicas().size());
    withLostTombstone =
        keys.stream()
            .filter(key -> !decisions.isEmpty() && key.unprovenParts().isEmpty())
            .flatMap(key -> key.judge(assumed).stream())
            .filter(each ->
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
                part.decision().isPresent() && !ofAllKeys.areNone()
                    ? Basis.COORDINATOR
                    : Basis.OWN_LOG,
                OlderRecord.NONE,
                Faults.NONE,
                Faults.NONE))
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
    return of(part).filter(evidence::mayHaveEndedOtherwise).isPresent();
  }

  /** Whether an outcome takes a lost marker that the outages rule out. */
  public boolean isAgainstIsr(TransactionPart part, boolean isCommit) {
    return evidence.isAgainstIsr(part, isCommit);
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
    return transactions.lossesOf(part).stream().anyMatch(PartitionTransactions::isProven);
  }

  private void decide(List<OutcomeRule> rules, KeyProgress progress) {
    List<TransactionPart> parts = openParts();
    if (parts.isEmpty()) {
      return;
    }
    parts.forEach(part -> draft.set(part, evidence.ownIsCommit(part)));
    Set<List<TransactionPart>> sets = new HashSet<>();
    Set<TransactionPart> inSets = new HashSet<>();
    for (KeyEvaluation key : keys) {
      List<TransactionPart> meeting = contestedParts(key);
      if (meeting.size() >= 2
          && meeting.size() <= TRIED_TOGETHER
          && (inSets.addAll(meeting) || sets.size() < MOST_SETS)
          && sets.add(meeting)) {
        AssumedOutcomes best = new OutcomeCombinations(evidence, keyFaults).best(meeting);
        meeting.forEach(part -> draft.set(part, best.isCommitted(part)));
      }
    }

    boolean hasChanged = true;
    for (int round = 0; round < ROUNDS && hasChanged; round++) {
      hasChanged = false;
      KeyProgress ofRound =
          progress.ofStep("deciding the outcomes, round " + (round + 1), parts.size());
      ofAllKeys = keyFaults.of(keys, assumed);
      for (TransactionPart part : parts) {
        boolean wasCommit = assumed.isCommitted(part);
        decide(rules, OutcomeInquiry.of(part, evidence, keyFaults, evidence.keysToAsk(part)));
        ofRound.advance(1);
        hasChanged |= wasCommit != assumed.isCommitted(part);
      }
    }
  }

  private void decide(List<OutcomeRule> rules, OutcomeInquiry ofOwnKeys) {
    TransactionPart part = ofOwnKeys.part();
    OutcomeInquiry inquiry =
        ofOwnKeys.plus(ofAllKeys.minus(ofOwnKeys.trialOf(assumed.isCommitted(part)).ofKeys()));
    take(rules.stream().flatMap(rule -> rule.decide(inquiry).stream()).findFirst().orElseThrow());
    ofAllKeys = inquiry.trialOf(assumed.isCommitted(part)).ofKeys();
  }

  private void take(Decision decision) {
    draft.set(decision.part(), decision.isCommit());
    decisions.put(decision.part(), decision);
  }

  private List<TransactionPart> contestedParts(KeyEvaluation key) {
    return key.unprovenParts().stream().filter(part -> !uncontested.contains(part)).toList();
  }

  /** Parts without a proven outcome that a key or an outage casts doubt on, or that lack an end. */
  private List<TransactionPart> openParts() {
    Set<TransactionPart> parts = new HashSet<>();
    keys.forEach(key -> parts.addAll(contestedParts(key)));
    Stream.concat(
            evidence.details().unsuperseded().parts().stream(),
            evidence.details().abortsInOutages().stream())
        .filter(part -> !uncontested.contains(part))
        .forEach(parts::add);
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

  /** Whether a tombstone was lost on a replica whatever the outcomes that were decided here. */
  public boolean hasLostTombstone(int replica) {
    return withLostTombstone.contains(replica);
  }
}
