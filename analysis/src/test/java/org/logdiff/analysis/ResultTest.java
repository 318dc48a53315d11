package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

/** A partition is assessed and planned once, and again only if its report has changed. */
class ResultTest {
  private static final Result<ComparisonReport> COMPARED =
      Comparison.result(EvidenceView.shared().newRun(), request(), Progress.NONE);

  private static ComparisonRequest request() {
    ComparisonRequest.Builder request = ComparisonRequest.builder();
    Samples.named("two-late-replicas").brokers().forEach(request::broker);
    return request.build();
  }

  @Test
  void thePlanOfAComparisonIsMadeOfItsPartitionsResults() {
    assertPlannedOnce(COMPARED);
  }

  @Test
  void thePlanOfRiskIsMadeOfItsPartitionsResults() {
    assertPlannedOnce(
        RiskAssessment.result(
            EvidenceView.shared().newRun(), RiskRequest.of(request()), Progress.NONE));
  }

  @Test
  void anUnchangedReportIsNotAssessedAgain() {
    ComparisonReport same = COMPARED.report().without(Set.of("0123456789abcdef01234567"));
    assertSame(
        COMPARED,
        Results.revised(COMPARED, same, each -> Comparison.resultOf(EvidenceView.shared(), each)));
  }

  @Test
  void knownFindingsGetNoStepInTheRevisedPlan() {
    Set<String> all =
        COMPARED.report().partitions().stream()
            .flatMap(partition -> partition.findings().stream())
            .map(Finding::fingerprint)
            .collect(Collectors.toSet());
    Result<ComparisonReport> revised =
        Results.revised(
            COMPARED,
            COMPARED.report().without(all),
            each -> Comparison.resultOf(EvidenceView.shared(), each));
    assertEquals(List.of(), revised.plan().steps());
    assertEquals(
        COMPARED.partition("foo-0").assessment().correctNames(),
        revised.partition("foo-0").assessment().correctNames());
  }

  /** The library's users ask a report again, and must get the answers that the program prints. */
  @Test
  void trustAgreesWithTheResult() {
    for (PartitionReport report : COMPARED.report().partitions()) {
      PartitionResult result = COMPARED.partition(report.partition());
      assertEquals(result.assessment().correctNames(), Trust.of(report).right());
    }
  }

  /** A second assessment would be another object. */
  private static void assertPlannedOnce(Result<?> result) {
    assertFalse(result.plan().steps().isEmpty());
    for (Assessment planned : result.plan().assessments()) {
      assertSame(result.partition(planned.partition()).assessment(), planned);
    }
  }
}
