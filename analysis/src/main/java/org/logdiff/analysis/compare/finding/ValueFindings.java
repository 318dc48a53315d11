package org.logdiff.analysis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.bulk.Spool;
import org.logdiff.analysis.compare.diagnosis.Difference;
import org.logdiff.analysis.compare.diagnosis.Explanation;
import org.logdiff.analysis.compare.diagnosis.MissedCommits;
import org.logdiff.analysis.compare.diagnosis.Story;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.compare.evidence.ScanRequest;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Reading;

/** Makes a finding of each story that is told. Keys that one lost marker explains share one. */
final class ValueFindings {
  private static final Map<Story.Harmless, String> LEFT_OPEN =
      Map.of(
          Story.Harmless.COPIED_EARLIER,
          "its tombstone may have come after this copy was made; copy all replicas again, at one time",
          Story.Harmless.BEYOND_PARTING,
          "its tombstone may be after the point where the logs diverged",
          Story.Harmless.IN_TAIL,
          "the others lack it, and the logs may have diverged before it: keep it with the"
              + " diverged records",
          Story.Harmless.OUTCOME_OPEN,
          "its correct value depends on a transaction whose outcome is unknown",
          Story.Harmless.MAY_BE_AHEAD,
          "its tombstone may lie past this log's end, and the leader's log start takes the value away when it returns",
          Story.Harmless.MAY_BE_CUT_OFF,
          "it lacks the value, and its cleaner may have gone by a record that was truncated"
              + " after an unclean election",
          Story.Harmless.ONLY_IN_DAMAGED_SEGMENT,
          "it lacks the value, but only a damaged segment of another replica has that value, and the"
              + " segment may come from another log",
          Story.Harmless.MAY_BE_DELETED_LATER,
          "it may have missed a tombstone: another replica lacks the value, and"
              + " no log shows the aborted record that would explain that",
          Story.Harmless.MAY_BE_DELETED_EARLIER,
          "it may have missed a tombstone: another replica lacks the value, although its cleaner has"
              + " not reached the aborted record that would explain that",
          Story.Harmless.HIDDEN_BY_DAMAGE,
          "a later value or tombstone may be in a part of the log that is damaged or was not copied");

  private static final int NOTED_ONE_BY_ONE = 100;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final List<NotExamined> notes;
  private final Readings readings;
  private final MissedCommits commits;

  /** By replica: the lowest value that a finding blames on a lost COMMIT whose data is gone. */
  private final Map<Integer, Case> firstOfLostCommits = new TreeMap<>();

  /** The replica and the {@link MissedCommits#abortOffset} of each such finding. */
  private final Set<Map.Entry<Integer, Long>> toldCommits = new HashSet<>();

  private final ScanRequest request;

  /** The indexes of an explanation, and of one of its told stories. */
  private record Place(int explanation, int story) {}

  /**
   * One story of one difference.
   *
   * @param keys how many keys the difference stands for, its own included
   */
  record Case(Explanation explanation, Story story, int keys) {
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
      MissedCommits commits,
      List<NotExamined> notes) {
    this.commits = commits;
    context = evidence.context();
    transactions = evidence.transactions();
    this.request = request;
    this.notes = notes;
    readings = new Readings(context);
  }

  /**
   * @param keys for how many keys an explanation stands
   */
  List<Finding> of(List<Explanation> explanations, ToIntFunction<Explanation> keys)
      throws IOException {
    Map<Long, List<Explanation>> disputes = new LinkedHashMap<>();
    Map<Object, List<Place>> byCause = new LinkedHashMap<>();
    for (int i = 0; i < explanations.size(); i++) {
      Explanation explanation = explanations.get(i);
      if (explanation.isDisputed()) {
        disputes
            .computeIfAbsent(explanation.difference().offset(), offset -> new ArrayList<>())
            .add(explanation);
      } else if (explanation.best().cause() instanceof Story.Harmless) {
        explanation
            .stories()
            .forEach(story -> note(explanation, story, keys.applyAsInt(explanation)));
      } else {
        List<Story> told = explanation.told();
        for (int story = 0; story < told.size(); story++) {
          byCause
              .computeIfAbsent(
                  shared(told.get(story)).orElseGet(Object::new), cause -> new ArrayList<>())
              .add(new Place(i, story));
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
        Explanation explanation = explanations.get(place.explanation);
        cases.add(
            new Case(
                explanation, explanation.told().get(place.story), keys.applyAsInt(explanation)));
      }
      findings.accept(finding(cases, tombstones));
    }
    for (List<Explanation> dispute : disputes.values()) {
      findings.accept(
          new DisputedValues(context, transactions)
              .finding(dispute.get(0), readings.ofAll(dispute)));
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
    for (Case told : firstOfLostCommits.values()) {
      for (Map.Entry<Long, Story.Cause> other : commits.allProven(told.difference()).entrySet()) {
        if (!toldCommits.contains(Map.entry(told.story.replica(), other.getKey()))) {
          Story story = new Story(told.story.replica(), told.story.support(), other.getValue());
          Explanation instead =
              new Explanation(
                  told.difference(),
                  told.explanation.stories().stream()
                      .map(
                          each ->
                              each == told.story
                                  ? story
                                  : MissedCommits.abortOffset(each.cause()) == other.getKey()
                                      ? told.story
                                      : each)
                      .toList(),
                  told.explanation.inSync());
          findings.accept(
              maker.finding(
                  story.cause(), List.of(told.difference()), readings.of(instead, story)));
        }
      }
    }
    return findings.toList();
  }

  /** The causes for which a key shares a finding with other keys. */
  static List<Object> sharedCauses(Explanation explanation) {
    return explanation.isDisputed()
        ? List.of()
        : explanation.told().stream().flatMap(story -> shared(story).stream()).toList();
  }

  /** Equal for the stories that make one finding; empty for one that has a finding to itself. */
  private static Optional<Object> shared(Story story) {
    Story.Cause cause = story.cause();
    if (cause instanceof Story.AbortMissed missed) {
      return Optional.of(List.of(story.replica(), missed.aborts().get(0).producerId()));
    }
    if (cause instanceof Story.CommitInSnapshot open) {
      return Optional.of(
          List.of(
              story.replica(), open.transaction().producerId(), open.transaction().firstOffset()));
    }
    if (cause instanceof Story.CommitOfData data) {
      return Optional.of(List.of(story.replica(), data.taken().part()));
    }
    return cause instanceof Story.CommitInIndex || cause instanceof Story.CommitBetweenIndexes
        ? Optional.of(cause)
        : Optional.empty();
  }

  private Finding finding(List<Case> cases, KeyFindings tombstones) throws IOException {
    Case first = cases.get(0);
    Story.Cause cause = first.story.cause();
    KeyEvaluation key = first.difference().key();
    KeyJudgement judgement = first.difference().judgement();
    if (cause instanceof Story.TombstoneAtRisk) {
      return tombstones.atRisk(key, judgement);
    }
    if (cause instanceof Story.CommitOfData data) {
      long tombstone =
          first.explanation.stories().stream()
              .map(Story::cause)
              .filter(Story.TombstoneSeen.class::isInstance)
              .mapToLong(seen -> ((Story.TombstoneSeen) seen).offset())
              .findFirst()
              .orElseThrow();
      return new TakenForAbortedFindings(context, transactions, notes)
          .finding(
              key,
              new KeyJudgement(
                  KeyCase.C,
                  judgement.replica(),
                  Integer.numberOfTrailingZeros(key.history.at(tombstone).mask()),
                  judgement.offset(),
                  tombstone),
              data.taken());
    }
    List<Reading> all =
        cases.stream()
            .flatMap(each -> readings.of(each.explanation, each.story).stream())
            .distinct()
            .toList();
    if (cause instanceof Story.TombstoneSeen seen) {
      return tombstones
          .observed(key, judgement, seen.offset(), seen.witness(), seen.inDeleted())
          .with(all);
    }
    if (cause instanceof Story.TombstoneGone gone) {
      return tombstones.inferred(key, judgement, gone).with(all);
    }
    if (cause instanceof Story.AbortMissed missed) {
      return new MisledCleanerFindings(context, transactions)
          .finding(cases, missed.aborts().get(0))
          .with(all);
    }
    if (cause instanceof Story.Loss) {
      return new LostValueFindings(context, transactions).finding(first).with(all);
    }
    firstOfLostCommits.putIfAbsent(first.story.replica(), first);
    toldCommits.add(Map.entry(first.story.replica(), MissedCommits.abortOffset(cause)));
    return new VanishedFindings(
            context, transactions, Case.keysOf(cases), commits.hasRival(first.difference(), cause))
        .finding(cause, cases.stream().map(Case::difference).toList(), all);
  }

  private static NotExamined.Cause causeOf(Story.Harmless why) {
    return switch (why) {
      case OUTCOME_OPEN -> NotExamined.Cause.UNKNOWN_OUTCOME;
      case MAY_BE_CUT_OFF -> NotExamined.Cause.TRUNCATED_RECORD;
      case MAY_BE_DELETED_LATER, MAY_BE_DELETED_EARLIER -> NotExamined.Cause.KEY_MAY_BE_DELETED;
      default -> NotExamined.Cause.OTHER;
    };
  }

  private void note(Explanation explanation, Story story, int keys) {
    if (story.cause() instanceof Story.Harmless why && LEFT_OPEN.containsKey(why)) {
      notes.add(
          new NotExamined(
                  context.name(story.replica()),
                  "the key at offset "
                      + explanation.difference().offset()
                      + (keys == 1 ? "" : ", and " + (keys - 1) + " more like it"),
                  LEFT_OPEN.get(why),
                  true)
              .withCause(causeOf(why)));
    }
  }
}
