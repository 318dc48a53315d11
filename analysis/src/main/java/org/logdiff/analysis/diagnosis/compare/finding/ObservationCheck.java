package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Observations may choose among the causes that the logs allow. If they leave none, something has
 * happened that they cannot show, such as a restore from a backup, and no replica is called
 * correct.
 *
 * <p>The same holds if the remaining finding blames a replica that they show in sync. The findings
 * by the files then keep their severity, and say that no known cause fits all the evidence.
 */
public final class ObservationCheck {
  private ObservationCheck() {}

  /**
   * Whether there are observations that may decide an open partition, or that speak against a
   * finding.
   */
  public static boolean matter(PartitionDraft unaided, PartitionEvidence evidence) {
    List<Finding> findings = unaided.findings();
    return (OpenQuestion.isOpen(unaided)
            || findings.stream()
                .anyMatch(finding ->
                    finding.confidence() != Confidence.OBSERVED
                        && blamesOneInSync(finding, evidence)))
        && evidence.context().observations().history().isPresent()
        && findings.stream().noneMatch(finding -> isOlder(finding, evidence.context()));
  }

  /**
   * Says in a finding by the files alone that the observations contradict it. Its severity stays.
   */
  static Finding contradicted(Finding finding) {
    return finding
        .withSummary(
            finding.summary()
                + "; but the ISRs in the state file allow no such loss, so no known cause fits all the evidence")
        .withDetail(finding.detail().with(it -> it.blame = Blame.NO_CAUSE_FITS));
  }

  /**
   * @param unaided the findings by the logs alone
   * @param aided the findings with the observations
   * @param evidence gathered with the observations
   */
  public static boolean fit(
      List<Finding> unaided, List<Finding> aided, PartitionEvidence evidence) {
    Set<String> before = FurtherKeys.alsoIn(aided, unaided);
    return aided.stream().anyMatch(KindMeaning::asksWhoIsCorrect)
        && aided.stream()
            .noneMatch(finding ->
                (finding.kind() == FindingKind.UNEXPLAINED_LOSS
                        && !before.contains(finding.fingerprint()))
                    || blamesOneInSync(finding, evidence));
  }

  /** Whether the logs show the offset of a missed record that is older than the observations. */
  private static boolean isOlder(Finding finding, PartitionContext context) {
    List<OffsetRange> places = finding.candidateOffsets();
    return KindMeaning.of(finding).isLack()
        && !places.isEmpty()
        && context.observations().beginAfter(places.get(places.size() - 1).last());
  }

  private static boolean blamesOneInSync(Finding finding, PartitionEvidence evidence) {
    PartitionContext context = evidence.context();
    return KindMeaning.of(finding).isLack()
        && StatementCheck.isOfOutage(finding)
        && evidence.details().stream()
            .map(details -> details.outages().above(FindingOffsets.of(finding)))
            .anyMatch(miss ->
                IntStream.range(0, context.replicas().size())
                    .anyMatch(
                        r -> context.name(r).equals(finding.replica()) && miss.isSeenInSync(r)));
  }
}
