package org.logdiff.analysis.compare.finding;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Trust;

/**
 * Observations may choose among the causes that the logs allow. If they leave none, something has
 * happened that they cannot show, such as a restore from a backup, and they are not used.
 */
public final class ObservationCheck {
  private ObservationCheck() {}

  /**
   * @param unaided the findings by the logs alone
   * @param aided the findings with the observations
   * @param evidence gathered with the observations
   */
  public static boolean fit(
      List<Finding> unaided, List<Finding> aided, PartitionEvidence evidence) {
    Set<String> before = FurtherKeys.alsoIn(aided, unaided);
    return unaided.stream().noneMatch(finding -> isOlder(finding, evidence.context()))
        && aided.stream().anyMatch(Trust::isShakenBy)
        && aided.stream()
            .noneMatch(
                finding ->
                    (finding.kind() == FindingKind.UNEXPLAINED_LOSS
                            && !before.contains(finding.fingerprint()))
                        || (Trust.needsHealing(finding) && blamesOneInSync(finding, evidence)));
  }

  /** Whether the logs show the offset of a missed record that is older than the observations. */
  private static boolean isOlder(Finding finding, PartitionContext context) {
    List<OffsetRange> places = finding.candidateOffsets();
    return Trust.needsHealing(finding)
        && !places.isEmpty()
        && context.observations().beginAfter(places.get(places.size() - 1).last());
  }

  private static boolean blamesOneInSync(Finding finding, PartitionEvidence evidence) {
    PartitionContext context = evidence.context();
    return evidence.details().stream()
        .map(details -> details.outages().above(FindingOffsets.of(finding)))
        .anyMatch(
            miss ->
                IntStream.range(0, context.replicas().size())
                    .anyMatch(
                        r -> context.name(r).equals(finding.replica()) && miss.isSeenInSync(r)));
  }
}
