package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OlderRecord;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedMarkerWords;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/** Which kind of end was lost, how that is known, and what else it may have been. */
final class MarkerKinds {
  private static final int KEYS_LISTED = 10;

  private final PartitionContext context;
  private final OutcomeDecisions decisions;
  private final MissedEndReadings missedEnds;
  private final KeysOfParts keys;
  private final Outages outages;
  private final CoordinatorWord coordinator;
  private final CoordinatorWord siblings;

  MarkerKinds(
      PartitionContext context,
      OutcomeDecisions decisions,
      KeysOfParts keys,
      Outages outages,
      CoordinatorWord coordinator,
      CoordinatorWord siblings) {
    this.outages = outages;
    this.coordinator = coordinator;
    this.siblings = siblings;
    this.context = context;
    this.decisions = decisions;
    this.missedEnds = new MissedEndReadings(context, decisions);
    this.keys = keys;
  }

  /** The kind of a lost end, and how it is known. */
  record Kind(FindingKind kind, Confidence confidence, List<Step> steps) {}

  Kind kind(MarkerLoss loss) {
    if (loss.row() == MarkerCase.AT_RISK) {
      return new Kind(FindingKind.MARKER_AT_RISK, Confidence.OBSERVED, List.of());
    }
    if (loss.row() == MarkerCase.GONE_BEFORE_CATCH_UP) {
      return new Kind(FindingKind.MARKER_GONE_BEFORE_CATCH_UP, Confidence.DERIVED, List.of());
    }
    Optional<TransactionEnd> end = loss.transaction().end();
    if (loss.row() == MarkerCase.MARKER_ELSEWHERE && loss.isExact()) {
      boolean isCommit = end.orElseThrow().kind().orElseThrow() == ProducerEvent.Kind.COMMIT;
      return new Kind(lost(isCommit), Confidence.OBSERVED, List.of());
    }
    if (loss.row() == MarkerCase.ONLY_EMPTY_BATCH
        && loss.isExact()
        && loss.transaction().isEpochBumpedAfter()) {
      // The empty batch is left of a later transaction's marker, which can have had either type.
      return new Kind(FindingKind.LOST_END_MARKER, Confidence.DERIVED, List.of());
    }

    TransactionPart part = loss.part();
    if (part.outcome() == Outcomes.Outcome.COMMITTED
        || part.outcome() == Outcomes.Outcome.ABORTED) {
      return new Kind(
          lost(part.outcome() == Outcomes.Outcome.COMMITTED),
          part.decision().map(CoordinatorWord.Decision::confidence).orElse(Confidence.DERIVED),
          List.of(new Step(Confidence.OBSERVED, part.proof(), proofRule(part))));
    }
    Kind kind =
        byKeys(part, loss.replica())
            .orElse(new Kind(FindingKind.LOST_END_MARKER, Confidence.DERIVED, List.of()));
    return loss.candidates().ranges().get(0).first() < context.ranges().get(loss.replica()).end()
        ? kind
        : new Kind(FindingKind.MARKER_GONE_BEFORE_CATCH_UP, kind.confidence(), kind.steps());
  }

  /** The kind that the keys speak for; empty if they do not, or not clearly enough. */
  Optional<Kind> byKeys(TransactionPart part, int replica) {
    Optional<OutcomeDecisions.Decision> decision = decisions.of(part);
    if (decision.isEmpty() || !decision.get().isSettled()) {
      return Optional.empty();
    }
    if (isByCoordinator(decision.get())) {
      return Optional.of(
          new Kind(
              lost(decision.get().isCommit()),
              Confidence.INFERRED,
              List.of(
                  new Step(
                      Confidence.INFERRED, part.decision().orElseThrow().text(), "section 6"))));
    }
    boolean isCommit = decision.get().isCommit();
    if (decision.get().isProvenByOlderRecord()) {
      return Optional.of(
          new Kind(
              lost(false),
              Confidence.DERIVED,
              List.of(
                  new Step(
                      Confidence.DERIVED,
                      "a replica without the transaction's data still has an older record of one of"
                          + " its keys, which a COMMIT would have superseded: it was aborted",
                      "5.1 f, section 6"))));
    }
    if (decision.get().olderRecord() == OlderRecord.SUGGESTS_ABORT) {
      return Optional.of(
          new Kind(
              lost(false),
              Confidence.INFERRED,
              List.of(
                  new Step(
                      Confidence.INFERRED,
                      "another replica lacks a value of the transaction and keeps an older value of the same key, which speaks for an ABORT",
                      "5.1 f, section 6"))));
    }
    if (decisions.hasLostTombstone(replica)) {
      return Optional.empty();
    }
    return Optional.of(
        new Kind(
            lost(isCommit),
            Confidence.INFERRED,
            List.of(
                new Step(
                    Confidence.INFERRED,
                    "to explain the keys, a COMMIT takes "
                        + decision.get().faultsIfCommitted().inWords()
                        + ", and an ABORT takes "
                        + decision.get().faultsIfAborted().inWords(),
                    "5.1 f"))));
  }

  private static boolean isByCoordinator(OutcomeDecisions.Decision decision) {
    return decision.isByCoordinator()
        || (decision.agreesWithTimestamps() && !decision.isProvenByOlderRecord());
  }

  /** What a finding calls the marker that is missing. */
  static String marker(Lack lack) {
    return lack.isKnownMarker()
        ? "the " + lack + " marker"
        : "the transaction marker (COMMIT or ABORT)";
  }

  static FindingKind lost(boolean isCommit) {
    return isCommit ? FindingKind.LOST_COMMIT_MARKER : FindingKind.LOST_ABORT_MARKER;
  }

  /** Those on which the outcome that was taken rests. */
  List<String> assumptions(TransactionPart part, FindingKind kind) {
    boolean isByCount =
        KindTable.of(kind).lack().isKnownMarker()
            && decisions.of(part).filter(each -> each.isSettled() && each.isInDoubt()).isPresent();
    return speaking(part)
        .map(CoordinatorWord.Decision::assumptions)
        .orElse(
            isByCount
                ? List.of(
                    "the transaction had the outcome that explains its keys with fewer faults")
                : List.of());
  }

  /** The coordinator's decision, if it is what settles the outcome. */
  Optional<CoordinatorWord.Decision> speaking(TransactionPart part) {
    boolean isHint = part.outcome() == Outcomes.Outcome.UNPROVEN;
    boolean isTaken = decisions.of(part).map(MarkerKinds::isByCoordinator).orElse(false);
    return isHint && !isTaken ? Optional.empty() : part.decision();
  }

  static String proofRule(TransactionPart part) {
    return part.decision().isPresent() ? "section 6" : "5.2";
  }

  /** Both kinds, as long as it is not proven which; the likelier first. */
  List<Reading> readings(Kind kind, MarkerLoss loss) {
    Reading abort =
        new Reading(FindingKind.LOST_ABORT_MARKER, List.of("the transaction was aborted"));
    Optional<String> alsoLost = recordsAlsoLost(loss.part(), true);
    Reading commit =
        new Reading(
            FindingKind.LOST_COMMIT_MARKER,
            List.of(
                "the transaction was committed"
                    + (alsoLost.isEmpty() ? "" : ", and " + alsoLost.get())));
    if (kind.kind() == FindingKind.LOST_END_MARKER) {
      boolean abortFirst =
          decisions
              .of(loss.part())
              .map(d -> !d.faultsIfCommitted().areFewerThan(d.faultsIfAborted()))
              .orElse(true);
      Set<Reading> readings = new LinkedHashSet<>();
      readings.add(new Reading(FindingKind.LOST_END_MARKER, List.of()));
      readings.add(abortFirst ? abort : commit);
      readings.add(abortFirst ? commit : abort);
      readings.addAll(missedEnds.ofOtherOutcome(keys, loss.part(), !abortFirst));
      readings.addAll(missedEnds.ofOtherOutcome(keys, loss.part(), abortFirst));
      return List.copyOf(readings);
    }
    if (kind.confidence() != Confidence.INFERRED
        || kind.kind() == FindingKind.MARKER_GONE_BEFORE_CATCH_UP) {
      return List.of();
    }
    return kind.kind() == FindingKind.LOST_ABORT_MARKER
        ? List.of(abort, commit)
        : List.of(commit, abort);
  }

  /** What else was lost under each outcome, as long as the kind is open. */
  List<Step> openKindSteps(Kind kind, TransactionPart part) {
    if (kind.kind() != FindingKind.LOST_END_MARKER) {
      return List.of();
    }
    Optional<String> ifCommit = recordsAlsoLost(part, true);
    Optional<String> ifAbort = recordsAlsoLost(part, false);
    String nothing = "nothing else is missing";
    List<Step> steps = new ArrayList<>();
    for (String statement :
        ifCommit.isEmpty() && ifAbort.isEmpty()
            ? List.of("whether it was a COMMIT or an ABORT, " + nothing)
            : List.of(
                "if it was a COMMIT, " + ifCommit.orElse(nothing),
                "if it was an ABORT, " + ifAbort.orElse(nothing))) {
      steps.add(new Step(Confidence.INFERRED, statement, "section 6"));
    }
    steps.add(new Step(Confidence.DERIVED, whereToLook(part.producerId()), "section 6"));
    return steps;
  }

  private String whereToLook(long producerId) {
    List<String> missing = new ArrayList<>();
    if (coordinator.mayBeElsewhere(producerId)) {
      missing.add("all brokers' __transaction_state-*");
    }
    // A fetch keeps only a part of the cluster at a time, so it cannot tell which partitions it
    // lacks.
    boolean isFetched = context.replicas().stream().anyMatch(each -> each.fetched().isPresent());
    if (!isFetched && siblings.mayBeElsewhere(producerId)) {
      missing.add(
          "any other partitions that producer "
              + producerId
              + " writes to, including __consumer_offsets-*");
    }
    if (missing.isEmpty() && isFetched) {
      return "the fetched logs no longer show which it was";
    }
    return missing.isEmpty()
        ? "the given files, with __transaction_state-* and the other partitions, no longer show which it was"
        : "to learn which it was, add " + String.join(" and ", missing);
  }

  private static String mustBeMissingToo(List<String> records, long count) {
    long hidden = count - Math.min(records.size(), KEYS_LISTED);
    return records.stream().limit(KEYS_LISTED).collect(Collectors.joining(" and "))
        + (hidden > 0 ? " and " + hidden + " more" : "")
        + " must be missing too";
  }

  /** Tombstones and values of the keys of a transaction that must be missing too if it ended so. */
  private Optional<String> recordsAlsoLost(TransactionPart part, boolean isCommit) {
    AssumedOutcomes reading = decisions.assumed().with(part, isCommit);
    List<String> also = new ArrayList<>();
    long count = 0;
    for (KeyEvaluation key : keys.writtenIn(part)) {
      if (!key.unprovenParts().contains(part)) {
        continue;
      }
      for (KeyJudgement judgement : key.judge(reading)) {
        boolean isValue = judgement.row() == KeyCase.OLDER_VALUE;
        if (isValue
            || judgement.row() == KeyCase.TOMBSTONE_ELSEWHERE
            || judgement.row() == KeyCase.KEY_GONE_ELSEWHERE) {
          count += key.weight;
          also.add(
              (isValue ? "the value at " : "the tombstone of the value at ")
                  + judgement.offset()
                  + " on "
                  + context.name(judgement.replica()));
        }
      }
    }
    return also.isEmpty() ? Optional.empty() : Optional.of(mustBeMissingToo(also, count));
  }

  /**
   * Who else lacks tombstones if a transaction ended in the other way; the replica itself first.
   */
  List<Reading> tombstoneReadings(TransactionPart part, int replica, boolean isCommit) {
    SortedMap<Integer, SortedSet<Long>> alive = new TreeMap<>();
    for (KeyEvaluation key : keys.touchedBy(part)) {
      List<KeyJudgement> asTaken = key.judge(decisions.assumed());
      List<KeyJudgement> otherwise = key.judge(decisions.assumed().with(part, isCommit));
      for (KeyJudgement judgement : otherwise) {
        boolean isTombstone =
            judgement.row() == KeyCase.TOMBSTONE_ELSEWHERE
                || judgement.row() == KeyCase.KEY_GONE_ELSEWHERE;
        // A record of the part that nobody has any more may have excused it.
        boolean isOfPart = key.unprovenParts().contains(part) || !asTaken.contains(judgement);
        if (isTombstone && isOfPart && !isRuledOut(judgement, otherwise, replica)) {
          alive.computeIfAbsent(judgement.replica(), r -> new TreeSet<>()).add(judgement.offset());
        }
      }
    }
    List<Reading> readings = new ArrayList<>();
    SortedSet<Long> here = alive.remove(replica);
    if (here != null || alive.isEmpty()) {
      readings.add(tombstoneReading(null, isCommit, here == null ? new TreeSet<>() : here));
    }
    alive.forEach(
        (loser, values) -> readings.add(tombstoneReading(context.name(loser), isCommit, values)));
    keys.writtenIn(part).stream()
        .filter(key -> key.unprovenParts().contains(part))
        .map(key -> key.missedCommits(replica, part.firstOffset()))
        .filter(commits -> !commits.isEmpty())
        .findFirst()
        .ifPresent(commits -> readings.add(MissedMarkerWords.deletedByMissed(commits)));
    readings.addAll(missedEnds.ofOtherOutcome(keys, part, isCommit));
    return readings;
  }

  /**
   * Whether the outages rule out that those with a value, which the accused lacks, kept it wrongly.
   */
  private boolean isRuledOut(KeyJudgement judgement, List<KeyJudgement> ofKey, int accused) {
    List<Integer> holders =
        ofKey.stream()
            .filter(other -> other.offset() == judgement.offset())
            .map(KeyJudgement::replica)
            .toList();
    Outages.Miss miss = outages.above(judgement.offset());
    return !holders.contains(accused)
        && (miss.rulesOut(holders, List.of(accused))
            || !miss.mayBeLackedBy(holders, List.of(judgement.witness())));
  }

  /**
   * @param values offsets of those that their tombstones would have deleted; empty if none is left
   */
  private static Reading tombstoneReading(
      String replica, boolean isCommit, SortedSet<Long> values) {
    return new Reading(
            FindingKind.LOST_TOMBSTONE,
            replica,
            List.of(
                "the transaction was "
                    + (isCommit ? "committed" : "aborted")
                    + " and "
                    + (values.isEmpty()
                        ? "tombstones of its keys were lost"
                        : lostTombstones(values))))
        .by(LifeEvent.AWAY, values);
  }

  private static String lostTombstones(SortedSet<Long> values) {
    List<OffsetRange> offsets = values.stream().map(o -> new OffsetRange(o, o)).toList();
    return values.size() == 1
        ? "the tombstone of the value at " + Offsets.text(offsets) + " was lost"
        : "the tombstones of the values at " + Offsets.text(offsets) + " were lost";
  }
}
