package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseSearch;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Doubt;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TakenForAborted;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedAbort;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedCommit;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.RestoredReplica;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.SkippedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TombstoneMissedByAll;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TruncatedTombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.evidence.bulk.Spool;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Reading;

/** Makes a finding of each reported cause. Keys that one lost marker explains share one. */
final class ValueFindings {

  private static final int NOTED_ONE_BY_ONE = 100;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final List<NotExamined> notes;
  private final Alternatives alternatives;
  private final CauseSearch search;

  /** By replica: the lowest value that a finding blames on a lost COMMIT whose data is gone. */
  private final Map<Integer, Case> firstOfLostCommits = new TreeMap<>();

  /** The replica and the {@link MissedCommit.WithoutRecords#abortOffset} of each such finding. */
  private final Set<Map.Entry<Integer, Long>> reportedCommits = new HashSet<>();

  private final ScanRequest request;

  /** The indexes of an explanation, and of one of its reported causes. */
  private record Place(int explanation, int cause) {}

  /**
   * One cause of one difference.
   *
   * @param keys how many keys the difference stands for, its own included
   */
  record Case(PossibleCauses explanation, PossibleCause cause, int keys) {
    Difference difference() {
      return explanation.difference();
    }

    /** Several replicas that have a value make several cases of one key. */
    static int keysOf(List<Case> cases) {
      Set<Long> offsets = new HashSet<>();
      return cases.stream()
          .filter(each -> offsets.add(each.difference().offset()))
          .mapToInt(Case::keys)
          .sum();
    }
  }

  ValueFindings(
      PartitionEvidence evidence,
      ScanRequest request,
      CauseSearch search,
      List<NotExamined> notes) {
    this.search = search;
    context = evidence.context();
    transactions = evidence.transactions();
    this.request = request;
    this.notes = notes;
    alternatives = new Alternatives(context);
  }

  /**
   * @param keys for how many keys an explanation stands
   */
  List<Finding> of(List<PossibleCauses> explanations, ToIntFunction<PossibleCauses> keys)
      throws IOException {
    Map<Long, List<PossibleCauses>> disputes = new LinkedHashMap<>();
    Map<Object, List<Place>> byCause = new LinkedHashMap<>();
    for (int i = 0; i < explanations.size(); i++) {
      PossibleCauses explanation = explanations.get(i);
      if (explanation.isDisputed()) {
        disputes
            .computeIfAbsent(explanation.difference().offset(), offset -> new ArrayList<>())
            .add(explanation);
      } else if (explanation.best().event() instanceof Doubt) {
        explanation
            .causes()
            .forEach(cause -> note(explanation, cause, keys.applyAsInt(explanation)));
      } else {
        List<PossibleCause> reported = explanation.reported();
        for (int cause = 0; cause < reported.size(); cause++) {
          byCause
              .computeIfAbsent(
                  reported.get(cause).sharedFinding().orElseGet(Object::new),
                  event -> new ArrayList<>())
              .add(new Place(i, cause));
        }
      }
    }
    Spool<Finding> findings = request.listing().spool();
    KeyFindings tombstones =
        new KeyFindings(
            context,
            transactions,
            notes,
            explanations.size() > NOTED_ONE_BY_ONE
                || explanations.stream().anyMatch(each -> keys.applyAsInt(each) > 1));
    for (List<Place> places : byCause.values()) {
      List<Case> cases = new ArrayList<>();
      for (Place place : places) {
        PossibleCauses explanation = explanations.get(place.explanation);
        cases.add(
            new Case(
                explanation,
                explanation.reported().get(place.cause),
                keys.applyAsInt(explanation)));
      }
      findings.accept(Alternatives.withDoubt(finding(cases, tombstones)));
    }
    for (List<PossibleCauses> dispute : disputes.values()) {
      findings.accept(Alternatives.withDoubt(disputed(dispute)));
    }
    return findings.toList();
  }

  /**
   * A key is counted with the first lost COMMIT that explains it. These findings are about the
   * further ones, which explain the same keys as well. Call this after {@link #of}.
   */
  List<Finding> ofFurtherCommits() throws IOException {
    Spool<Finding> findings = request.listing().spool();
    VanishedFindings maker = new VanishedFindings(context, transactions, 0, true);
    for (Case reported : firstOfLostCommits.values()) {
      for (Map.Entry<Long, MissedCommit.WithoutRecords> other :
          search.cause(MissedCommit.class).allProven(reported.difference()).entrySet()) {
        if (!reportedCommits.contains(Map.entry(reported.cause.replica(), other.getKey()))) {
          PossibleCause cause =
              new PossibleCause(
                  reported.cause.replica(), reported.cause.support(), other.getValue());
          PossibleCauses instead =
              new PossibleCauses(
                  reported.difference(),
                  reported.explanation.tombstone(),
                  reported.explanation.causes().stream()
                      .map(each ->
                          each == reported.cause
                              ? cause
                              : each.event() instanceof MissedCommit.WithoutRecords lost
                                      && lost.abortOffset() == other.getKey()
                                  ? reported.cause
                                  : each)
                      .toList(),
                  reported.explanation.inSync());
          findings.accept(
              Alternatives.withDoubt(
                  maker.finding(
                      other.getValue(),
                      List.of(reported.difference()),
                      alternatives.of(instead, cause))));
        }
      }
    }
    return findings.toList();
  }

  /** The causes for which a key shares a finding with other keys. */
  static List<Object> sharedCauses(PossibleCauses explanation) {
    return explanation.isDisputed()
        ? List.of()
        : explanation.reported().stream().flatMap(cause -> cause.sharedFinding().stream()).toList();
  }

  /** The finding that a cause leads, for the keys that share it. */
  private Finding finding(List<Case> cases, KeyFindings tombstones) throws IOException {
    Case first = cases.getFirst();
    KeyEvaluation key = first.difference().key();
    KeyJudgement judgement = first.difference().judgement();
    return switch (first.cause.event()) {
      case MissedTombstone.AtRisk _ -> tombstones.atRisk(key, judgement);
      case MissedTombstone.Existing(Tombstone.Exists seen) ->
          tombstones
              .observed(key, judgement, seen.offset(), seen.replica(), seen.inDeletedSegment())
              .withCauses(causesOf(cases));
      case MissedTombstone.Removed(Tombstone.Fits gone) ->
          tombstones.inferred(key, judgement, gone).withCauses(causesOf(cases));
      case MissedCommit.WithRecords(TakenForAborted taken) -> takenForAborted(first, taken);
      case MissedCommit.WithoutRecords lost -> vanished(cases, lost);
      case MissedAbort.Event(List<MissedEnd> aborts) when !aborts.isEmpty() ->
          new MisledCleanerFindings(context, transactions)
              .finding(cases, aborts.getFirst())
              .withCauses(causesOf(cases));
      case ReplicaEvent.Loss _ ->
          new LostValueFindings(context, transactions).finding(first, causesOf(cases));
      // These only compete with the causes above. If one is left alone, no replica is blamed.
      case MissedCommit.WithoutTrace _,
          RestoredReplica.Event _,
          SkippedTombstone.Event _,
          TombstoneMissedByAll.Event _,
          TruncatedTombstone.Event _,
          ReplicaEvent.WrongAssumption _ ->
          disputed(List.of(first.explanation));
      case Doubt doubt -> throw new IllegalStateException(doubt + " gets a note, and no finding");
    };
  }

  private List<Reading> causesOf(List<Case> cases) {
    return cases.stream()
        .flatMap(each -> alternatives.of(each.explanation, each.cause).stream())
        .distinct()
        .toList();
  }

  private Finding disputed(List<PossibleCauses> dispute) throws IOException {
    return new DisputedValues(context, transactions)
        .finding(dispute.getFirst(), alternatives.ofAll(dispute));
  }

  private Finding takenForAborted(Case first, TakenForAborted taken) throws IOException {
    KeyEvaluation key = first.difference().key();
    KeyJudgement judgement = first.difference().judgement();
    long tombstone = ((Tombstone.Exists) first.explanation.tombstone()).offset();
    return new TakenForAbortedFindings(context, transactions, notes)
        .finding(
            key,
            new KeyJudgement(
                KeyCase.TOMBSTONE_ELSEWHERE,
                judgement.replica(),
                Integer.numberOfTrailingZeros(key.history.at(tombstone).mask()),
                judgement.offset(),
                tombstone),
            taken);
  }

  private Finding vanished(List<Case> cases, MissedCommit.WithoutRecords lost) throws IOException {
    Case first = cases.getFirst();
    firstOfLostCommits.putIfAbsent(first.cause.replica(), first);
    reportedCommits.add(Map.entry(first.cause.replica(), lost.abortOffset()));
    boolean hasRival = search.cause(MissedCommit.class).hasRival(first.difference(), lost);
    return new VanishedFindings(context, transactions, Case.keysOf(cases), hasRival)
        .finding(lost, cases.stream().map(Case::difference).toList(), causesOf(cases));
  }

  private void note(PossibleCauses explanation, PossibleCause cause, int keys) {
    if (cause.event() instanceof Doubt doubt) {
      doubt
          .note(
              context.name(cause.replica()),
              "the key at offset "
                  + explanation.difference().offset()
                  + (keys == 1 ? "" : ", and " + (keys - 1) + " more like it"))
          .ifPresent(notes::add);
    }
  }
}
