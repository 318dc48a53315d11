package org.logdiff.analysis.diagnosis.assess;

import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** Whether the evidence proves a finding. Every format states a finding with this certainty. */
public enum FindingCertainty {
  /** Every possible cause blames the replica that the finding names. */
  PROVEN,
  /** The finding states the most likely cause, but its replica may not be at fault. */
  PROBABLE,
  /** The finding blames no replica, because none of several causes is the most likely. */
  UNDECIDED;

  public static FindingCertainty of(Finding finding) {
    if (finding.detail().open().isOnlyLikely()) {
      return PROBABLE;
    }
    if (finding.replica() == null) {
      return finding.readings().size() > 1 ? UNDECIDED : PROVEN;
    }
    return ReplicaStates.isOnlyProbable(finding)
            || finding.mayBeOfIncompleteCopy()
            || finding.detail().divergence().is(DivergenceFacts.Type.ALTERED_RECORD)
            || (finding.kind() == FindingKind.POSSIBLY_MISSING_BEGINNING
                && KindTable.lacksBeginning(finding))
        ? PROBABLE
        : PROVEN;
  }

  /** The least certainty of some findings. */
  public static FindingCertainty of(List<Finding> findings) {
    return findings.stream()
        .map(FindingCertainty::of)
        .max(Comparator.naturalOrder())
        .orElse(PROVEN);
  }

  /**
   * Whether a loss is inferred, and an outage, an election or a torn copy that no file shows would
   * explain the same files without it.
   */
  public static boolean isOnlyMostLikely(Finding finding) {
    FindingDetail detail = finding.detail();
    // No other replica's past makes up for a marker that the replica's own log shows to be missing.
    boolean isShownByOwnLog =
        detail.blame() == FindingDetail.Blame.EVERY_CAUSE
            || (KindTable.of(finding).lack().isMarker()
                && !detail.marker().isTransactionGone()
                && !MissedKinds.mayBeTombstone(finding));
    boolean isAssumed =
        isShownByOwnLog
            ? detail.assumes(FindingDetail.Assumption.ONE_PASS_DURING_COPY)
            : detail.assumesNoUnrecordedEvent();
    return isAssumed && finding.confidence() == Confidence.INFERRED && of(finding) == PROVEN;
  }

  /** A finding's summary with its certainty, which is known only after the summary is written. */
  public static String summaryOf(Finding finding) {
    if (finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY)) {
      return finding.summary()
          + (finding.detail().open().isOnlyLikely() ? ", or" : ", unless")
          + " the log changed while its files were copied";
    }
    return of(finding) == PROBABLE && ReplicaStates.isOnlyProbable(finding)
        ? "probably, " + finding.summary()
        : isOnlyMostLikely(finding) && MissedKinds.choice(finding).isEmpty()
            ? "most likely, " + finding.summary()
            : finding.summary();
  }
}
