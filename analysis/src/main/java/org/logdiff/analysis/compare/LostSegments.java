package org.logdiff.analysis.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.align.BatchLocator;
import org.logdiff.analysis.key.KeyCase;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * Weighs deletions that only a stretch without any batch shows: a segment may be lost there, and
 * then nothing that is missing with it proves a deletion, and whoever has it is not to blame.
 */
final class LostSegments {
  /**
   * So many keys that two replicas have and the third lacks in one stretch are rather lost there
   * than deleted without either of the two having received any of it.
   */
  private static final int LOST_TOGETHER = 3;

  private final PartitionContext context;
  private final KeyFindings keyFindings;
  private final LostValueFindings lostValues;
  private final OutcomeReading reading;
  private final BatchLocator locator = new BatchLocator();

  /** For each stretch from which a record is missing that no cleaner can have removed: that one. */
  private final Map<Stretch, Long> lossIn = new HashMap<>();

  LostSegments(
      PartitionContext context,
      KeyFindings keyFindings,
      LostValueFindings lostValues,
      OutcomeReading reading) {
    this.context = context;
    this.keyFindings = keyFindings;
    this.lostValues = lostValues;
    this.reading = reading;
  }

  /** A finding, and the judgement that it tells. */
  record Told(KeyEvaluation key, KeyJudgement judgement, Finding finding) {

    /** Whether it says that a value is deleted because another replica does not have it. */
    boolean isInferredDeletion() {
      return judgement.row() == KeyCase.D
          && finding.kind() != FindingKind.UNEXPLAINED_LOSS
          && finding.confidence() != Confidence.OBSERVED;
    }
  }

  /**
   * A stretch without any batch, known by where the log goes on.
   *
   * @param isBetweenSegments whether a segment ends and the next begins in it, above the offset
   *     that was asked for
   */
  private record Stretch(int replica, long goesOnAt, boolean isBetweenSegments) {}

  /** The findings as they are to be told, in the order given. */
  List<Finding> weighed(List<Told> told) throws IOException {
    for (Told each : told) {
      if (each.finding().kind() == FindingKind.UNEXPLAINED_LOSS) {
        addLoss(each.finding());
      }
    }
    Map<Told, Stretch> alone = shownAlone(told);
    List<Finding> findings = new ArrayList<>();
    for (Told each : told) {
      if (alone.containsKey(each)) {
        findings.add(inDoubt(each, alone));
      } else if (each.isInferredDeletion()) {
        byCredibleWitness(each).ifPresent(findings::add);
      } else {
        findings.add(each.finding());
      }
    }
    return findings;
  }

  private void addLoss(Finding finding) throws IOException {
    for (int r = 0; r < context.replicas().size(); r++) {
      if (context.name(r).equals(finding.replica())) {
        stretch(r, finding.offset()).ifPresent(at -> lossIn.putIfAbsent(at, finding.offset()));
      }
    }
  }

  /**
   * The stretch around an offset, up to the log's end if nothing follows; empty if a batch covers
   * it.
   */
  private Optional<Stretch> stretch(int replica, long offset) throws IOException {
    Replica log = context.replicas().get(replica);
    if (locator.holding(log, offset).isPresent()) {
      return Optional.empty();
    }
    Optional<BatchLocator.Located> next = locator.firstAbove(log, offset);
    long goesOnAt = next.map(batch -> batch.header().baseOffset()).orElse(log.logEndOffset());
    long segment =
        next.map(BatchLocator.Located::segment)
            .orElse(log.segments().get(log.segments().size() - 1))
            .baseOffset();
    return Optional.of(new Stretch(replica, goesOnAt, segment > offset));
  }

  private Optional<Long> lossBeside(int replica, long offset) throws IOException {
    Optional<Stretch> stretch = stretch(replica, offset);
    return stretch.flatMap(
        at ->
            lossIn.entrySet().stream()
                .filter(loss -> loss.getKey().replica() == replica)
                .filter(loss -> loss.getKey().goesOnAt() == at.goesOnAt())
                .map(Map.Entry::getValue)
                .findFirst());
  }

  /**
   * The deletions that a single replica shows by a stretch between two of its segments, where
   * nothing else says that the one with the value has missed a tombstone.
   */
  private Map<Told, Stretch> shownAlone(List<Told> told) throws IOException {
    Map<Told, Stretch> alone = new HashMap<>();
    Set<Integer> missedOthers = new HashSet<>();
    for (Told each : told) {
      if (each.finding().kind() == FindingKind.UNEXPLAINED_LOSS) {
        continue;
      }
      Optional<Stretch> stretch = Optional.empty();
      if (each.isInferredDeletion()
          && each.key().witnesses(each.judgement().offset(), reading).size() == 1) {
        int witness = each.judgement().witness();
        stretch = stretch(witness, each.judgement().offset()).filter(Stretch::isBetweenSegments);
        if (lossBeside(witness, each.judgement().offset()).isPresent()) {
          continue;
        }
      }
      if (stretch.isPresent()) {
        alone.put(each, stretch.get());
      } else {
        missedOthers.add(each.judgement().replica());
      }
    }
    alone.keySet().removeIf(each -> missedOthers.contains(each.judgement().replica()));
    return alone;
  }

  private Finding inDoubt(Told told, Map<Told, Stretch> alone) throws IOException {
    Stretch stretch = alone.get(told);
    Set<Object> keys = new HashSet<>();
    Set<Integer> holders = new HashSet<>();
    alone.forEach(
        (other, at) -> {
          if (at.replica() == stretch.replica() && at.goesOnAt() == stretch.goesOnAt()) {
            keys.add(other.key().history.hash);
            holders.add(other.judgement().replica());
          }
        });
    if (keys.size() >= LOST_TOGETHER && holders.size() > 1) {
      return lost(
          told,
          List.of(
              new Step(
                  Confidence.OBSERVED,
                  context.name(stretch.replica())
                      + " has no batch from there to "
                      + (stretch.goesOnAt() - 1)
                      + ", where one of its segments ends and another begins",
                  null),
              new Step(
                  Confidence.INFERRED,
                  keys.size()
                      + " keys that "
                      + holders.size()
                      + " others have are missing there: one lost segment explains them all",
                  "5.1 g")));
    }
    String witness = context.name(stretch.replica());
    Reading notCopied =
        new Reading(
            FindingKind.MISSING_SEGMENT,
            witness,
            List.of(
                witness
                    + " has no batch from there to "
                    + (stretch.goesOnAt() - 1)
                    + ", where one of its segments ends and another begins: was this copied whole?"));
    List<Reading> readings = new ArrayList<>(told.finding().readings());
    if (readings.isEmpty()) {
      readings.add(
          new Reading(
              told.finding().kind(), List.of("a later tombstone has removed the value elsewhere")));
    }
    readings.add(0, notCopied);
    return told.finding().with(readings);
  }

  /** The finding by a witness that has not lost other records beside the value, if there is one. */
  private Optional<Finding> byCredibleWitness(Told told) throws IOException {
    KeyJudgement judgement = told.judgement();
    Optional<Long> lost = lossBeside(judgement.witness(), judgement.offset());
    if (lost.isEmpty()) {
      return Optional.of(told.finding());
    }
    for (int other : told.key().witnesses(judgement.offset(), reading)) {
      if (lossBeside(other, judgement.offset()).isEmpty()) {
        KeyJudgement credible =
            new KeyJudgement(
                judgement.row(),
                judgement.replica(),
                other,
                judgement.offset(),
                judgement.tombstoneOffset());
        return keyFindings.finding(told.key(), credible, reading);
      }
    }
    return Optional.of(
        lost(
            told,
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    context.name(judgement.witness())
                        + " has no batch from there to the record at "
                        + lost.get()
                        + " and on",
                    null),
                new Step(
                    Confidence.DERIVED,
                    "that record is missing for no cleaner's reason, so what else is missing there"
                        + " proves no deletion",
                    "law V, 5.1 g"))));
  }

  private Finding lost(Told told, List<Step> reasons) throws IOException {
    KeyJudgement judgement = told.judgement();
    String loser = context.name(judgement.witness());
    String holder = context.name(judgement.replica());
    return lostValues
        .finding(told.key(), judgement, judgement.witness(), judgement.replica(), reasons)
        .with(
            List.of(
                new Reading(
                    FindingKind.MISSING_SEGMENT,
                    List.of(
                        "a segment was left out of the copy of "
                            + loser
                            + ": was this copied whole?")),
                new Reading(
                    FindingKind.UNEXPLAINED_LOSS,
                    List.of("what is missing there was lost together, as with a segment")),
                new Reading(
                    told.finding().kind(),
                    holder,
                    List.of(
                        loser
                            + " received a tombstone of the key that "
                            + holder
                            + " never did"))));
  }
}
