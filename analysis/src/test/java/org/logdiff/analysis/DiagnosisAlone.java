package org.logdiff.analysis;

import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Silence;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.PartitionReport;

/** For tests of the diagnosis, whose mistakes the question after a {@link Silence} would hide. */
final class DiagnosisAlone {
  private DiagnosisAlone() {}

  static Assessment of(PartitionReport report) {
    PartitionFacts facts = PartitionFacts.of(report);
    PartitionFacts.OfComparison of = facts.comparison();
    DifferingKeys keys = of.differingKeys();
    Disputes all = keys.disputes();
    Disputes explained =
        new Disputes(
            all.keys(),
            all.highestOffset(),
            all.endOffset(),
            all.stuck(),
            Silence.NONE,
            all.unexpired(),
            all.assumedRetention(),
            all.mayHaveLed(),
            all.downstream());
    return Assessment.of(
        new PartitionFacts(
            facts.partition(),
            facts.topicId(),
            facts.replicas(),
            facts.placement(),
            facts.findings(),
            facts.knownFindings(),
            facts.verdict(),
            new PartitionFacts.OfComparison(
                of.clusterId(),
                of.hasUnlistedFindings(),
                of.notExamined(),
                of.coverage(),
                of.settings(),
                of.premises(),
                of.impacts(),
                new DifferingKeys(
                    keys.listed(), keys.notListed(), keys.hasUnreadableRecords(), explained)),
            facts.command(),
            facts.copies()));
  }
}
