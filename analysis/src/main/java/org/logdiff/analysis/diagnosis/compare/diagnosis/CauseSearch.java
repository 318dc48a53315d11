package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;

/**
 * Tries each {@link Cause} of a list on each difference, and keeps those that the evidence does not
 * rule out.
 */
public final class CauseSearch {
  private static final int KEPT_SAMPLES = 2048;

  private final CauseEvidence evidence;
  private final List<Cause> causes;
  private final List<CauseAcrossKeys> acrossKeys;

  /** The explanations of the first samples, before any {@link CauseAcrossKeys} revises them. */
  private final Map<Integer, List<PossibleCauses>> kept = new HashMap<>();

  /** The samples that differ under the assumed outcomes of the transactions. */
  private final List<KeyEvaluation> differing;

  /** The numbers of the other samples. */
  private final BitSet withoutDifference = new BitSet();

  CauseSearch(CauseEvidence evidence, List<Cause> causes) {
    this.evidence = evidence;
    this.causes = causes;
    acrossKeys =
        causes.stream()
            .filter(CauseAcrossKeys.class::isInstance)
            .map(CauseAcrossKeys.class::cast)
            .toList();
    differing =
        LazyList.filter(
            evidence.details().keys(),
            key -> {
              withoutDifference.set(
                  key.history.number, CertainJudgements.of(key, evidence.decisions()).isEmpty());
              return !withoutDifference.get(key.history.number);
            });
  }

  /** The possible causes of one difference, without regard to other keys. */
  public PossibleCauses explain(Difference difference) throws IOException {
    Inquiry inquiry = new Inquiry(difference, evidence.elections());
    int holderInSync = evidence.tombstones().holderInSync(difference);
    Tombstone tombstone = evidence.tombstones().find(inquiry, holderInSync >= 0);
    if (tombstone instanceof Tombstone.Undetermined open) {
      if (open.doubt() == Doubt.NEEDS_SHORT_RETENTION) {
        inquiry.addForLosers(Support.ORDINARY, open.doubt());
      } else if (open.doubt() == Doubt.IN_TAIL) {
        inquiry.addForHolder(Support.ORDINARY, open.doubt());
      } else {
        inquiry.add(difference.judgement().replica(), Support.ORDINARY, open.doubt());
      }
    }
    for (Cause cause : causes) {
      tombstone.presentTo(cause, inquiry);
    }
    if (inquiry.found().isEmpty()) {
      inquiry.addForHolder(Support.ORDINARY, Doubt.NO_KNOWN_CAUSE);
      inquiry.addForLosers(Support.ORDINARY, Doubt.NO_KNOWN_CAUSE);
    } else if (inquiry.isInDoubt()) {
      for (Cause cause : causes) {
        cause.ifInDoubt(inquiry);
      }
    }
    List<PossibleCause> found = new ArrayList<>(inquiry.found());
    if (tombstone instanceof Tombstone.NoneFits) {
      // Of equally supported causes, those that need no tombstone come first.
      found.sort(Comparator.comparing(cause -> !cause.isLoss()));
    }
    return new PossibleCauses(difference, tombstone, found, holderInSync);
  }

  /**
   * Explains a suspicious key, once for each replica whose last record of the key needs a cause.
   */
  public List<PossibleCauses> of(int key) throws IOException {
    return new Keys(acrossKeys).explain(key);
  }

  /** Explains the samples of all groups of keys. Call this once, before {@link #of}. */
  void explainSamples(KeyProgress progress, Consumer<PossibleCauses> into) throws IOException {
    for (KeyEvaluation key : differing) {
      List<PossibleCauses> own = byItself(key);
      if (kept.size() < KEPT_SAMPLES) {
        kept.put(key.history.number, own);
      }
      for (CauseAcrossKeys cause : acrossKeys) {
        cause.noteSample(key.history.number, own);
      }
      progress.advance(key.weight);
    }

    for (int i = 0; i < acrossKeys.size(); i++) {
      acrossKeys.get(i).survey(new Keys(acrossKeys.subList(0, i)));
    }
    for (KeyEvaluation key : differing) {
      of(key.history.number).forEach(into);
    }
  }

  /** The cause that has found an event, for a finding that needs more of that cause's evidence. */
  public <T extends Cause> T cause(Class<T> type) {
    return causes.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
  }

  private List<PossibleCauses> byItself(KeyEvaluation key) throws IOException {
    if (kept.containsKey(key.history.number)) {
      return kept.get(key.history.number);
    }
    List<PossibleCauses> all = new ArrayList<>(1);
    for (KeyJudgement judgement : CertainJudgements.of(key, evidence.decisions())) {
      all.add(explain(Difference.of(key, judgement, evidence.decisions().assumed())));
    }
    return all;
  }

  /** The suspicious keys, as the causes up to some point of the list explain them. */
  public final class Keys {
    private final List<CauseAcrossKeys> revising;

    private Keys(List<CauseAcrossKeys> revising) {
      this.revising = revising;
    }

    public List<PossibleCauses> explain(int key) throws IOException {
      if (withoutDifference.get(key)) {
        return List.of();
      }
      List<PossibleCauses> explanations = byItself(evidence.details().evaluation().apply(key));
      for (CauseAcrossKeys cause : revising) {
        explanations = cause.revise(key, explanations, CauseSearch.this);
      }
      return explanations;
    }
  }
}
