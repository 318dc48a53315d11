package org.logdiff.analysis.compare.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.OutcomeReading;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * What else a finding about a key may come from where it rests on outcomes of transactions that
 * nothing proves: had they ended otherwise, a marker may be lost and nothing of the key.
 */
public final class OutcomeReadings {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;

  OutcomeReadings(
      PartitionContext context, PartitionTransactions transactions, OutcomeDecisions decisions) {
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
  }

  /**
   * The stories of a judgement under other outcomes; empty if it stands whatever they were.
   *
   * @param kind of the finding
   */
  List<Story> of(KeyEvaluation key, KeyJudgement judgement, FindingKind kind) {
    List<TransactionPart> inDoubt =
        key.unprovenParts().stream()
            .filter(part -> decisions.of(part).filter(Decision::isInDoubt).isPresent())
            .filter(part -> !decisions.isAgainstIsr(part, isOtherwiseCommit(part)))
            .toList();
    List<Story.OtherOutcome> others = new ArrayList<>();
    for (TransactionPart part : inDoubt) {
      add(others, List.of(part), others(key, judgement, kind, part));
    }
    if (inDoubt.size() > 1
        && others.stream()
            .noneMatch(other -> KindTable.of(other.reading().kind()).lack().isMarker())) {
      List<TransactionPart> together = fewestThatClear(key, judgement, inDoubt);
      add(others, together, ofLostMarkers(judgement.replica(), together));
    }
    return others.stream()
        .map(other -> new Story(judgement.replica(), Story.Support.POSSIBLE, other))
        .toList();
  }

  private void add(
      List<Story.OtherOutcome> others, List<TransactionPart> parts, List<Reading> readings) {
    readings.forEach(
        reading -> others.add(new Story.OtherOutcome(reading, outcomes(parts, false))));
  }

  private List<Reading> others(
      KeyEvaluation key, KeyJudgement judgement, FindingKind kind, TransactionPart part) {
    Optional<KeyJudgement> otherwise = onReplica(key, judgement, otherwise(List.of(part)));
    List<Reading> lostMarkers = ofLostMarkers(judgement.replica(), List.of(part));
    if (otherwise.isPresent()) {
      List<Reading> readings = new ArrayList<>(ofOtherRow(judgement, otherwise.get(), kind, part));
      if (!readings.isEmpty()) {
        readings.addAll(lostMarkers);
      }
      return readings;
    }
    return lostMarkers.isEmpty() ? onOthers(key, part) : lostMarkers;
  }

  /** Under the other outcome the same key is amiss on other replicas. */
  private List<Reading> onOthers(KeyEvaluation key, TransactionPart part) {
    return key.judge(otherwise(List.of(part))).stream()
        .filter(other -> other.row() != KeyCase.Q)
        .map(
            other ->
                new Reading(
                    kindOf(other.row()),
                    context.name(other.replica()),
                    outcomes(List.of(part), true)))
        .toList();
  }

  static FindingKind kindOf(KeyCase row) {
    return switch (row) {
      case C, D, Q -> FindingKind.LOST_TOMBSTONE;
      case E_AT_RISK -> FindingKind.TOMBSTONE_AT_RISK;
      case G -> FindingKind.UNEXPLAINED_LOSS;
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

  /** The reading that was taken, but for some transactions. */
  private OutcomeReading otherwise(List<TransactionPart> parts) {
    OutcomeReading reading = decisions.reading();
    for (TransactionPart part : parts) {
      reading = reading.with(part, isOtherwiseCommit(part));
    }
    return reading;
  }

  private boolean isOtherwiseCommit(TransactionPart part) {
    return !decisions.reading().isCommitted(part);
  }

  private static Optional<KeyJudgement> onReplica(
      KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading) {
    return key.judge(reading).stream()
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
  private List<Reading> ofOtherRow(
      KeyJudgement judgement, KeyJudgement otherwise, FindingKind kind, TransactionPart part) {
    boolean isOtherValue = otherwise.offset() != judgement.offset();
    String outcome = outcomes(List.of(part), true).get(0);
    return switch (otherwise.row()) {
      case C -> ofOtherKind(FindingKind.LOST_TOMBSTONE, kind, outcome, otherwise.tombstoneOffset());
      case E_AT_RISK ->
          ofOtherKind(FindingKind.TOMBSTONE_AT_RISK, kind, outcome, otherwise.tombstoneOffset());
      case D ->
          isOtherValue
              ? List.of(
                  new Reading(
                      FindingKind.LOST_TOMBSTONE,
                      List.of(
                          outcome
                              + ", and the tombstone deleted the value at offset "
                              + otherwise.offset())))
              : List.of();
      case G, Q -> List.of();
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
   * and ends it in the other way, or will, lacks its end. One reading for each kind and replica.
   */
  private List<Reading> ofLostMarkers(int replica, List<TransactionPart> parts) {
    List<Reading> readings = new ArrayList<>();
    for (TransactionPart part : parts) {
      boolean isHolder = (part.holders() & 1 << replica) != 0;
      for (int r = 0; r < context.replicas().size(); r++) {
        boolean isAsked = isHolder ? r == replica : (part.holders() & 1 << r) != 0;
        Optional<FindingKind> lost = isAsked ? lostMarker(r, part) : Optional.empty();
        if (lost.isPresent()) {
          Reading reading =
              new Reading(lost.get(), r == replica ? null : context.name(r), outcomes(parts, true));
          if (!readings.contains(reading)) {
            readings.add(reading);
          }
        }
      }
    }
    return readings;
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
