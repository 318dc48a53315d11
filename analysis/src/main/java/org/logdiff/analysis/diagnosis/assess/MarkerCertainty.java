package org.logdiff.analysis.diagnosis.assess;

import static org.logdiff.analysis.diagnosis.assess.FindingCertainty.PROBABLE;
import static org.logdiff.analysis.diagnosis.assess.FindingCertainty.PROVEN;
import static org.logdiff.analysis.diagnosis.assess.FindingCertainty.UNDECIDED;

import java.util.Comparator;
import java.util.function.BinaryOperator;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.report.Finding;

/**
 * How certain each statement about a lost marker is. A log can prove that a marker is missing, and
 * leave its type and its offset open.
 *
 * @param replica that the named replica lacks a marker of this transaction
 * @param type whether that is a COMMIT or an ABORT
 * @param offset undecided also for a marker that no replica got, which has none
 */
public record MarkerCertainty(
    FindingCertainty replica, FindingCertainty type, FindingCertainty offset) {

  /** The type of a marker that all replicas lack is as certain as its loss, or is not named. */
  public static MarkerCertainty onAllReplicas(Lack marker, boolean isOnlyLikely) {
    FindingCertainty loss = isOnlyLikely ? PROBABLE : PROVEN;
    return new MarkerCertainty(loss, marker.isKnownMarker() ? loss : UNDECIDED, UNDECIDED);
  }

  static MarkerCertainty of(Finding finding, Lack marker) {
    if (finding.replica() == null) {
      return onAllReplicas(marker, finding.detail().open().isOnlyLikely());
    }
    boolean isMissing =
        finding.certainty() == PROVEN
            && (finding.detail().blame() == Blame.EVERY_CAUSE
                || !MissedKinds.mayBeTombstone(finding));
    boolean hasOneType = isMissing && MissedKinds.choice(finding).isEmpty();
    boolean hasOneOffset =
        isMissing
            && LossDetail.Offsets.possibleFor(finding)
                .filter(all -> all.span().count() == 1)
                .isPresent();
    return new MarkerCertainty(
        isMissing ? PROVEN : PROBABLE,
        !marker.isKnownMarker() ? UNDECIDED : hasOneType ? PROVEN : PROBABLE,
        hasOneOffset ? PROVEN : finding.offset() != null ? PROBABLE : UNDECIDED);
  }

  /** The lesser certainty of each statement. */
  public MarkerCertainty and(MarkerCertainty other) {
    BinaryOperator<FindingCertainty> lesser = BinaryOperator.maxBy(Comparator.naturalOrder());
    return new MarkerCertainty(
        lesser.apply(replica, other.replica),
        lesser.apply(type, other.type),
        lesser.apply(offset, other.offset));
  }

  MarkerCertainty withoutType() {
    return new MarkerCertainty(replica, UNDECIDED, offset);
  }
}
