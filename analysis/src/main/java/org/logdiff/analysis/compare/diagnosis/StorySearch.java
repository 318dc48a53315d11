package org.logdiff.analysis.compare.diagnosis;

import static org.logdiff.analysis.compare.diagnosis.Story.Support.ORDINARY;
import static org.logdiff.analysis.compare.diagnosis.Story.Support.POSSIBLE;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.KeyProgress;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.report.FindingKind;

/**
 * Tries every event of the table on each difference, and keeps the stories that no trace rules out
 * (docs/internals/semantics.md, section 5).
 */
public final class StorySearch {
  private static final int KEPT_SAMPLES = 2048;

  private final PartitionContext context;

  private final PartitionEvidence.Details details;
  private final OutcomeDecisions decisions;
  private final MissingStretches stretches;
  private final MissedTombstones tombstones;
  private final TombstoneCount count;
  private final MissedCommits commits;
  private final MissedAborts aborts;
  private final CutOffTails tails;
  private final OutcomeReadings outcomes;
  private final RivalOutcomes rivals;
  private final SharedFaults shared;
  private final OpenOutcomes open;
  private final LostValues lostValues;

  /** The explanations of the first samples, before {@link MissingStretches} weighs them. */
  private final Map<Integer, List<Explanation>> kept = new HashMap<>();

  /** The samples that differ under the outcomes that were taken. */
  private final List<KeyEvaluation> differing;

  /** The numbers of the other samples. */
  private final BitSet withoutDifference = new BitSet();

  private boolean needsEachKey;

  StorySearch(
      PartitionEvidence evidence,
      OutcomeDecisions decisions,
      CutOffTails tails,
      TombstoneGaps gaps) {
    context = evidence.context();
    PartitionTransactions transactions = evidence.transactions();
    details = evidence.details().orElseThrow();
    this.decisions = decisions;
    stretches = new MissingStretches(context);
    differing =
        LazyList.filter(
            details.keys(),
            key -> {
              withoutDifference.set(
                  key.history.number, CertainJudgements.of(key, decisions).isEmpty());
              return !withoutDifference.get(key.history.number);
            });
    tombstones = new MissedTombstones(context, details, gaps, decisions);
    count = new TombstoneCount(evidence);
    commits = new MissedCommits(context, transactions, details.vanished());
    aborts = new MissedAborts(evidence, decisions.reading(), decisions::undecidedFor);
    this.tails = tails;
    outcomes = new OutcomeReadings(context, transactions, decisions);
    rivals = new RivalOutcomes(evidence, decisions);
    shared = new SharedFaults(context, transactions, decisions, details.outages());
    open = new OpenOutcomes(evidence, decisions, tails, aborts);
    lostValues = new LostValues(evidence, tombstones, aborts, tails, outcomes, rivals);
  }

  /** Explains the samples of all groups. Call it once, before any other key is explained. */
  void explainSamples(KeyProgress progress, Consumer<Explanation> into) throws IOException {
    for (KeyEvaluation key : differing) {
      List<Explanation> own = byItself(key);
      if (kept.size() < KEPT_SAMPLES) {
        kept.put(key.history.number, own);
      }
      stretches.noteLosses(own);
      count.noteSample(key.history.number, own);
      progress.advance(key.weight);
    }
    int keys = details.groups().histories().suspects().size();
    needsEachKey = keys > details.keys().size() && stretches.dependOnEachOther();
    for (int key = 0; needsEachKey && key < keys; key++) {
      stretches.noteLosses(byItself(details.evaluation().apply(key)));
    }
    for (KeyEvaluation key :
        needsEachKey ? LazyList.of(keys, details.evaluation()::apply) : differing) {
      stretches.noteMissedOthers(byItself(key));
    }
    for (KeyEvaluation key : differing) {
      stretches.count(byItself(key));
    }
    count.count(this::uncounted, needsEachKey);
    for (KeyEvaluation key : differing) {
      of(key.history.number).forEach(into);
    }
  }

  /** See {@link OpenOutcomes#doubts}. */
  List<Explanation> doubts(Set<Integer> certain) throws IOException {
    return open.doubts(certain);
  }

  /**
   * One explanation for each replica that the sieve has something to say of, for any suspicious
   * key.
   */
  public List<Explanation> of(int key) throws IOException {
    return count.weigh(key, uncounted(key));
  }

  private List<Explanation> uncounted(int key) throws IOException {
    return withoutDifference.get(key)
        ? List.of()
        : stretches.weigh(byItself(details.evaluation().apply(key)), this::explain);
  }

  public MissedCommits commits() {
    return commits;
  }

  /** Whether a key can have another cause than two keys of its group that lie around it. */
  public boolean needsEachKey() {
    return needsEachKey;
  }

  private List<Difference> differences(KeyEvaluation key) {
    return CertainJudgements.of(key, decisions).stream()
        .map(judgement -> Difference.of(key, judgement, decisions.reading()))
        .toList();
  }

  private List<Explanation> byItself(KeyEvaluation key) throws IOException {
    if (kept.containsKey(key.history.number)) {
      return kept.get(key.history.number);
    }
    List<Explanation> all = new ArrayList<>(1);
    for (Difference difference : differences(key)) {
      all.add(explain(difference));
    }
    return all;
  }

  private Explanation explain(Difference difference) throws IOException {
    int inSync =
        difference.holders().filter(r -> wouldHaveTombstone(r, difference)).findFirst().orElse(-1);
    // Beside an overlap, the value's own offset can be the damaged one.
    boolean isUnsure =
        difference
            .holders()
            .allMatch(
                r -> context.ranges().get(r).mayHide(difference.offset(), difference.offset()));
    List<Story> stories =
        switch (isUnsure ? KeyCase.Q : difference.judgement().row()) {
          case Q -> Story.only(difference, Story.Harmless.HIDDEN_BY_DAMAGE);
          case E_AT_RISK -> Story.only(difference, new Story.TombstoneAtRisk());
          case G -> lostValues.of(difference, tails.sign(difference), inSync >= 0);
          case C, D ->
              ofVanishedKey(difference, inSync >= 0 && difference.judgement().row() == KeyCase.D);
        };
    if (stories.stream().allMatch(story -> story.cause() instanceof Story.Lost)
        && isOnlyInDamagedSegments(difference)) {
      stories =
          difference.losers().stream()
              .map(loser -> new Story(loser, ORDINARY, Story.Harmless.ONLY_IN_DAMAGED_SEGMENT))
              .toList();
    }
    return new Explanation(difference, withDoubtedLosers(difference, stories), inSync);
  }

  /**
   * A segment file that was copied from another log can have batches that fit between its
   * neighbours. Its other batches then lie outside its offsets, or overlap the next segment.
   */
  private boolean isOnlyInDamagedSegments(Difference difference) {
    return difference.holders().allMatch(r -> isInDamagedSegment(r, difference.offset()));
  }

  private boolean isInDamagedSegment(int holder, long offset) {
    Replica replica = context.replicas().get(holder);
    int segment = replica.segmentOf(offset);
    long nextBaseOffset =
        segment + 1 < replica.segments().size()
            ? replica.segments().get(segment + 1).baseOffset()
            : replica.logEndOffset();
    return context
        .ranges()
        .get(holder)
        .mayHide(replica.segments().get(segment).baseOffset(), nextBaseOffset);
  }

  /**
   * Where it stays open whether the value should be there, one that lacks it after an unclean
   * election is in doubt too.
   */
  private List<Story> withDoubtedLosers(Difference difference, List<Story> stories)
      throws IOException {
    if (!(stories.get(0).cause() instanceof Story.Harmless why)
        || why == Story.Harmless.CATCHES_UP) {
      return stories;
    }
    List<Story> all = new ArrayList<>(stories);
    tails
        .likelyAmong(difference)
        .forEach(loser -> all.add(new Story(loser, POSSIBLE, Story.Harmless.MAY_BE_CUT_OFF)));
    return all;
  }

  /**
   * Whether there is a place for a tombstone, and a replica would have received and would show it.
   */
  private boolean wouldHaveTombstone(int replica, Difference difference) {
    long offset = difference.offset();
    return details.outages().isInSync(replica, offset)
        && !difference.key().mayBeHiddenAbove(replica, offset)
        && (details.unseen().hasLostWithin(replica, offset)
            || (!context.isBehind(replica)
                && !MissedTombstones.unprovenTombstones(difference.key(), difference.judgement())
                    .isEmpty()));
  }

  /** The losers have no value of the key at all. */
  private List<Story> ofVanishedKey(Difference difference, boolean isHolderInSync)
      throws IOException {
    Optional<Story.TombstoneSeen> seen = tombstones.inLogs(difference);
    if (seen.isPresent()) {
      return tails.mayBeOfTail(
              difference.key().history.at(seen.get().offset()), List.of(difference.holder()))
          ? Story.only(difference, Story.Harmless.BEYOND_PARTING)
          : ofSeenTombstone(difference, seen.get());
    }
    CutOffTails.Sign cut = tails.sign(difference);
    if (isHolderInSync || cut == CutOffTails.Sign.ONLY_EXPLANATION) {
      return withoutFittingCause(difference, lostValues.of(difference, cut, true));
    }
    // A segment that awaits deletion may hold the very tail that was cut off.
    seen =
        cut == CutOffTails.Sign.AS_LIKELY
            ? Optional.empty()
            : tombstones.inDeletedSegments(difference);
    if (seen.isPresent()) {
      return ofSeenTombstone(difference, seen.get());
    }
    List<Story> stories = new ArrayList<>(commits.traced(difference));
    Story.Cause missed = tombstones.gone(difference).orElse(null);
    if (missed instanceof Story.TombstoneGone gone) {
      stories.add(new Story(difference.holder(), ORDINARY, gone));
      stories.addAll(outcomes.of(difference.key(), difference.judgement(), gone.kind()));
      stories.addAll(rivals.of(difference, difference.holder()));
      stories.addAll(shared.of(difference));
      stories.addAll(commits.beside(difference, gone));
      stories.addAll(aborts.ofOpenTransaction(difference, gone.place()));
      if (gone.witnessHas() >= 0 && gone.witnessHas() < difference.offset()) {
        stories.add(new Story(gone.witness(), POSSIBLE, new Story.Lost()));
      }
    } else if (stories.isEmpty()) {
      return missed == null
          ? lostValues.of(difference, cut, false)
          : Story.only(difference, missed);
    }
    stories.addAll(
        aborts.inPlaceOfDeletion(
            difference,
            stories.stream().anyMatch(story -> story.support() == Story.Support.TRACED)));
    if (cut != CutOffTails.Sign.NONE) {
      difference
          .losers()
          .forEach(
              loser ->
                  stories.add(
                      new Story(
                          loser,
                          cut == CutOffTails.Sign.AS_LIKELY ? ORDINARY : POSSIBLE,
                          new Story.TailCutOff())));
    } else if (stories.stream().noneMatch(story -> story.support() == Story.Support.TRACED)) {
      stories.addAll(byOldCleaner(difference));
    }
    return stories;
  }

  /**
   * The files fit a missed tombstone, the history of the ISR rules that out, and no other known
   * cause is left. Either witness may then be the one that misleads, so neither side is cleared. An
   * operator's statement with that effect is rejected instead ({@code StatementCheck}). {@code
   * ObservationCheck} handles the observations of a state file.
   */
  private List<Story> withoutFittingCause(Difference difference, List<Story> losses)
      throws IOException {
    if (!losses.stream().allMatch(story -> story.cause() instanceof Story.Lost)
        || difference
            .holders()
            .noneMatch(details.outages().above(difference.offset())::isShownInSync)
        || aborts.mayBeUnseen(difference)
        || isOnlyInDamagedSegments(difference)
        || tombstones.gone(difference).filter(Story.TombstoneGone.class::isInstance).isEmpty()) {
      return losses;
    }
    List<Story> stories = new ArrayList<>(byOldCleaner(difference));
    stories.addAll(losses);
    stories.add(new Story(difference.holder(), ORDINARY, new Story.TombstoneAgainstHistory()));
    return stories;
  }

  private List<Story> byOldCleaner(Difference difference) throws IOException {
    return tails.mayHaveCleanedPastHighWatermark(difference)
        ? difference.losers().stream()
            .map(loser -> new Story(loser, ORDINARY, new Story.CleanedPastHighWatermark()))
            .toList()
        : List.of();
  }

  /** A tombstone that counts rules out that the key lives. */
  private List<Story> ofSeenTombstone(Difference difference, Story.TombstoneSeen seen) {
    List<Story> stories = new ArrayList<>(commits.traced(difference));
    stories.add(new Story(difference.holder(), ORDINARY, seen));
    if (seen.inDeleted() == null) {
      Optional<Story> taken = commits.ofTombstone(difference, seen.offset());
      stories.addAll(
          taken
              .map(List::of)
              .orElseGet(
                  () ->
                      outcomes.of(
                          difference.key(),
                          new KeyJudgement(
                              KeyCase.C,
                              difference.holder(),
                              seen.witness(),
                              difference.offset(),
                              seen.offset()),
                          FindingKind.LOST_TOMBSTONE)));
    }
    return stories;
  }
}
