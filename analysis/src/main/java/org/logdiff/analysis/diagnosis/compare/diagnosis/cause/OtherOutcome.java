package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;

/**
 * A transaction with a record of the key ended otherwise than {@link OutcomeDecisions} assumes. For
 * example, the value was aborted, and the holder missed the ABORT marker instead of a tombstone.
 *
 * <p><b>In the files:</b> the transaction's own marker is gone from all replicas. With {@code
 * transaction.version} below 2, the producer's epoch does not show whether a later marker belongs
 * to the same transaction. If the other outcome leaves the blamed replica without any fault, the
 * key is disputed ({@link RivalOutcomes}).
 *
 * <p><b>Ruled out</b> if a marker, the coordinator's log or an older record proves the outcome, or
 * if a replica that stayed in the ISR would have had to miss the marker.
 *
 * <pre>
 * history: p1: protocol 1 | p1: begin k=1 | cut 2 | p1: abort | a=1 a=2
 * history: p1: begin b=1 commit | clean 1 3 | back 2
 *
 * offset   0      1      2      3      4      5
 * kafka1   .      .      .      a=2    b=1    COMMIT
 * kafka2   k=1    .      .      a=2    b=1    COMMIT
 * kafka3   .      .      .      a=2    b=1    COMMIT
 *
 * finding: lost-tombstone on kafka2
 *   cause: lost-tombstone (away)
 *   cause: lost-abort-marker (away)
 *   cause: lost-abort-marker on kafka1 (misled-cleaner)
 *   cause: lost-abort-marker on kafka3 (misled-cleaner)
 * verdict: kafka1 not-ruled-out, kafka2 probably-wrong, kafka3 not-ruled-out
 * </pre>
 */
public final class OtherOutcome implements Cause {
  private final CauseEvidence evidence;
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final RivalOutcomes rivals;

  OtherOutcome(CauseEvidence evidence) {
    this.evidence = evidence;
    context = evidence.context();
    transactions = evidence.transactions();
    decisions = evidence.decisions();
    rivals = new RivalOutcomes(evidence.partition(), decisions);
  }

  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) {
    Difference difference = inquiry.difference();
    if (tombstone.inDeletedSegment() == null
        && evidence.takenForAborted(difference, tombstone.offset()).isEmpty()) {
      addOtherFaults(inquiry, FindingKind.LOST_TOMBSTONE);
    }
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    addOtherFaults(inquiry, tombstone.kind());
    rivals.addThoseThatClear(inquiry.difference().holder(), inquiry);
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
    none.losers().forEach(loser -> rivals.addThoseThatClear(loser, inquiry));
    if (!none.isDeletionRuledOut() || !inquiry.difference().isKeyGone()) {
      addOtherFaults(inquiry, FindingKind.UNEXPLAINED_LOSS);
    }
  }

  /**
   * @param alternative the fault under the other outcome
   * @param assumed the outcomes that the other causes rest on
   */
  public record Event(Reading alternative, List<String> assumed)
      implements ReplicaEvent.WrongAssumption {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          alternative.on(Objects.requireNonNullElse(alternative.replica(), replica)), assumed);
    }

    @Override
    public Object form() {
      return Arrays.asList(alternative.kind(), alternative.replica());
    }
  }

  /** Adds the faults that other outcomes would mean in place of a finding of some kind. */
  private void addOtherFaults(Inquiry inquiry, FindingKind kind) {
    KeyEvaluation key = inquiry.difference().key();
    KeyJudgement judgement = inquiry.difference().judgement();
    List<TransactionPart> inDoubt =
        key.unprovenParts().stream()
            .filter(part -> decisions.of(part).filter(Decision::isInDoubt).isPresent())
            .filter(part -> !decisions.isAgainstIsr(part, isOtherwiseCommit(part)))
            .toList();
    List<Event> others = new ArrayList<>();
    for (TransactionPart part : inDoubt) {
      add(others, List.of(part), others(key, judgement, kind, part));
    }
    if (inDoubt.size() > 1
        && others.stream()
            .noneMatch(other -> KindTable.of(other.alternative().kind()).lack().isMarker())) {
      List<TransactionPart> together = fewestThatClear(key, judgement, inDoubt);
      add(others, together, ofLostMarkers(judgement.replica(), together));
    }
    others.forEach(other -> inquiry.add(judgement.replica(), Support.POSSIBLE, other));
  }

  private void add(List<Event> others, List<TransactionPart> parts, List<Reading> alternatives) {
    alternatives.forEach(alternative -> others.add(new Event(alternative, outcomes(parts, false))));
  }

  private List<Reading> others(
      KeyEvaluation key, KeyJudgement judgement, FindingKind kind, TransactionPart part) {
    Optional<KeyJudgement> otherwise = onReplica(key, judgement, otherwise(List.of(part)));
    List<Reading> lostMarkers = ofLostMarkers(judgement.replica(), List.of(part));
    if (otherwise.isPresent()) {
      List<Reading> alternatives =
          new ArrayList<>(ofOtherTombstone(judgement, otherwise.get(), kind, part));
      if (!alternatives.isEmpty()) {
        alternatives.addAll(lostMarkers);
      }
      return alternatives;
    }
    return lostMarkers.isEmpty() ? onOthers(key, part) : lostMarkers;
  }

  /** Under the other outcome the same key is amiss on other replicas. */
  private List<Reading> onOthers(KeyEvaluation key, TransactionPart part) {
    return key.judge(otherwise(List.of(part))).stream()
        .filter(other -> other.row() != KeyCase.HIDDEN_BY_DAMAGE)
        .map(other ->
            new Reading(
                kindOf(other.row()), context.name(other.replica()), outcomes(List.of(part), true)))
        .toList();
  }

  static FindingKind kindOf(KeyCase records) {
    return switch (records) {
      case TOMBSTONE_ELSEWHERE, KEY_GONE_ELSEWHERE, HIDDEN_BY_DAMAGE -> FindingKind.LOST_TOMBSTONE;
      case TOMBSTONE_NOT_FETCHED -> FindingKind.TOMBSTONE_AT_RISK;
      case OLDER_VALUE -> FindingKind.UNEXPLAINED_LOSS;
    };
  }

  /**
   * The fewest transactions of which the other outcomes together leave nothing to be said of the
   * key on that replica; empty if none do.
   */
  private List<TransactionPart> fewestThatClear(
      KeyEvaluation key, KeyJudgement judgement, List<TransactionPart> inDoubt) {
    List<TransactionPart> tried =
        inDoubt.subList(0, Math.min(OutcomeDecisions.TRIED_TOGETHER, inDoubt.size()));
    return IntStream.range(1, 1 << tried.size())
        .boxed()
        .sorted(Comparator.comparingInt(Integer::bitCount))
        .map(bits -> chosen(tried, bits))
        .filter(parts -> onReplica(key, judgement, otherwise(parts)).isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static List<TransactionPart> chosen(List<TransactionPart> parts, int bits) {
    return IntStream.range(0, parts.size())
        .filter(i -> (bits & 1 << i) != 0)
        .mapToObj(parts::get)
        .toList();
  }

  /** The assumed outcomes, with those of some transactions reversed. */
  private AssumedOutcomes otherwise(List<TransactionPart> parts) {
    AssumedOutcomes outcomes = decisions.assumed();
    for (TransactionPart part : parts) {
      outcomes = outcomes.with(part, isOtherwiseCommit(part));
    }
    return outcomes;
  }

  private boolean isOtherwiseCommit(TransactionPart part) {
    return !decisions.assumed().isCommitted(part);
  }

  private static Optional<KeyJudgement> onReplica(
      KeyEvaluation key, KeyJudgement judgement, AssumedOutcomes outcomes) {
    return key.judge(outcomes).stream()
        .filter(other -> other.replica() == judgement.replica())
        .findFirst();
  }

  private List<String> outcomes(List<TransactionPart> parts, boolean isOtherwise) {
    return parts.stream()
        .map(part -> outcome(part, isOtherwise == isOtherwiseCommit(part)))
        .toList();
  }

  static String outcome(TransactionPart part, boolean isCommit) {
    return "the transaction of producer "
        + part.producerId()
        + " at offset "
        + part.firstOffset()
        + (isCommit ? " was committed" : " was aborted");
  }

  /** Under the other outcome the replica lacks, or will lack, another tombstone. */
  private List<Reading> ofOtherTombstone(
      KeyJudgement judgement, KeyJudgement otherwise, FindingKind kind, TransactionPart part) {
    boolean isOtherValue = otherwise.offset() != judgement.offset();
    String outcome = outcomes(List.of(part), true).get(0);
    return switch (otherwise.row()) {
      case TOMBSTONE_ELSEWHERE ->
          ofOtherKind(FindingKind.LOST_TOMBSTONE, kind, outcome, otherwise.tombstoneOffset());
      case TOMBSTONE_NOT_FETCHED ->
          ofOtherKind(FindingKind.TOMBSTONE_AT_RISK, kind, outcome, otherwise.tombstoneOffset());
      case KEY_GONE_ELSEWHERE ->
          isOtherValue
              ? List.of(
                  new Reading(
                      FindingKind.LOST_TOMBSTONE,
                      List.of(
                          outcome
                              + ", and the tombstone deleted the value at offset "
                              + otherwise.offset())))
              : List.of();
      case OLDER_VALUE, HIDDEN_BY_DAMAGE -> List.of();
    };
  }

  private static List<Reading> ofOtherKind(
      FindingKind other, FindingKind kind, String outcome, long tombstone) {
    return other == kind
        ? List.of()
        : List.of(
            new Reading(
                other, List.of(outcome + ", and the tombstone is the one at offset " + tombstone)));
  }

  /**
   * Under the other outcomes nothing of the key is amiss on the replica, but whoever has the data
   * and ends it in the other way, or will, lacks its end. One alternative for each kind and
   * replica.
   */
  private List<Reading> ofLostMarkers(int replica, List<TransactionPart> parts) {
    List<Reading> alternatives = new ArrayList<>();
    for (TransactionPart part : parts) {
      boolean isHolder = (part.holders() & 1 << replica) != 0;
      for (int r = 0; r < context.replicas().size(); r++) {
        boolean isAsked = isHolder ? r == replica : (part.holders() & 1 << r) != 0;
        Optional<FindingKind> lost = isAsked ? lostMarker(r, part) : Optional.empty();
        if (lost.isPresent()) {
          Reading alternative =
              new Reading(lost.get(), r == replica ? null : context.name(r), outcomes(parts, true));
          if (!alternatives.contains(alternative)) {
            alternatives.add(alternative);
          }
        }
      }
    }
    return alternatives;
  }

  /** What a replica with data of a part lacks if the part ended otherwise. */
  private Optional<FindingKind> lostMarker(int replica, TransactionPart part) {
    boolean isCommit = isOtherwiseCommit(part);
    Optional<ProducerEvent.Kind> own = transactions.ownOutcome(replica, part);
    boolean isLost =
        own.or(() -> transactions.endOf(part).flatMap(TransactionEnd::kind))
            .map(end -> (end == ProducerEvent.Kind.COMMIT) != isCommit)
            .orElse(transactions.loss(part, replica).isPresent());
    if (!isLost) {
      return Optional.empty();
    }
    FindingKind lost = isCommit ? FindingKind.LOST_COMMIT_MARKER : FindingKind.LOST_ABORT_MARKER;
    return Optional.of(own.isPresent() ? lost : FindingKind.MARKER_GONE_BEFORE_CATCH_UP);
  }
}
