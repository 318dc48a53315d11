package org.logdiff.cli.output.text;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.report.FindingKind;

/** Whether a finding affects consumers now, from the surest yes to no. */
public enum Present {
  STUCK,
  AFFECTED,
  PROBABLY_AFFECTED,
  PERHAPS_AFFECTED,
  NOT_AFFECTED;

  /** The gravest of some findings of a comparison. */
  public static Present of(List<PlacedFinding> findings) {
    return findings.stream().map(Present::of).reduce(NOT_AFFECTED, Present::graver);
  }

  static Present of(PlacedFinding placed) {
    if (placed.finding().kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS) {
      return ofLossOnAll(placed);
    }
    Assessment partition = placed.assessment();
    if (partition.unseen().includeLeader() && !placed.isServedNow()) {
      return PERHAPS_AFFECTED;
    }
    if (partition.placement().isOffline() || KindMeaning.of(placed.finding()).isOfReplicaBehind()) {
      return NOT_AFFECTED;
    }
    if (!placed.isLoss()) {
      return PERHAPS_AFFECTED;
    }
    if (Symptom.of(placed) == Symptom.NONE_SEEN) {
      return NOT_AFFECTED;
    }
    if (placed.isServedNow()) {
      return Symptom.stuckAt(placed.finding()).isPresent() ? STUCK : whileServed(placed);
    }
    return isLeaderCompared(partition) && placed.isReadAsFollower() == FollowerReads.Answer.NO
        ? NOT_AFFECTED
        : PERHAPS_AFFECTED;
  }

  /** A marker can be missing for certain, and the replica still have the right outcome. */
  private static Present whileServed(PlacedFinding placed) {
    Assessment partition = placed.assessment();
    if (partition.disputes().keys().isEmpty() && Symptom.of(placed) == Symptom.WRONG_OUTCOME) {
      return PERHAPS_AFFECTED;
    }
    boolean isOutcomeOpen =
        partition.correct().isEmpty()
            && AffectedTransaction.of(placed.finding())
                .filter(each -> each.isCommitted().isEmpty())
                .isPresent();
    return isOutcomeOpen || placed.isEffectOnlyProbable() ? PROBABLY_AFFECTED : AFFECTED;
  }

  private static Present ofLossOnAll(PlacedFinding placed) {
    Symptom symptom = Symptom.of(placed.finding());
    if (symptom == Symptom.NONE_SEEN || placed.assessment().placement().isOffline()) {
      return NOT_AFFECTED;
    }
    if (symptom == Symptom.WRONG_OUTCOME || symptom.isPast() || !MarkersLostOnAll.isOnAll(placed)) {
      return PERHAPS_AFFECTED;
    }
    if (placed.finding().certainty() != FindingCertainty.PROVEN) {
      return PROBABLY_AFFECTED;
    }
    return Symptom.stuckAt(placed.finding()).isPresent() ? STUCK : AFFECTED;
  }

  static boolean isLeaderCompared(Assessment partition) {
    return partition.replicas().stream()
        .anyMatch(each -> partition.placement().isLeader(each.broker()));
  }

  Present graver(Present other) {
    return compareTo(other) <= 0 ? this : other;
  }

  /** The words with which every view begins to say it. */
  public String words() {
    return switch (this) {
      case STUCK, AFFECTED -> "Happening now";
      case PROBABLY_AFFECTED -> "Probably happening now";
      case PERHAPS_AFFECTED -> "Possibly happening now";
      case NOT_AFFECTED -> "Not happening now";
    };
  }
}
