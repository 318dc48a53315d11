package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/**
 * The evidence file.
 *
 * @param isRedacted whether hashes need a salt to be checked
 * @param request null for a report that no command has made
 * @param failures what was asked for and could not be done
 * @param state what a state file adds; else left out
 * @param session what somebody has seen and noted in a shell; else left out
 */
record EvidenceJson(
    String schema,
    ToolJson tool,
    RunJson run,
    @JsonInclude(JsonInclude.Include.NON_NULL) RequestJson request,
    @JsonProperty("isRedacted") boolean isRedacted,
    String verdict,
    String verdictWithKnown,
    long replicasNotCompared,
    MetadataVersionJson metadataVersion,
    List<TopicJson> topics,
    List<PartitionJson> partitions,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined,
    @JsonInclude(JsonInclude.Include.NON_NULL) SessionJson session,
    @JsonInclude(JsonInclude.Include.NON_NULL) StateSummaryJson state) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  static final String SCHEMA = "logdiff-evidence/1";

  private static final String WRITING = "writing the JSON";

  static EvidenceJson of(
      Result<ComparisonReport> result,
      ToolJson tool,
      RunJson run,
      RequestJson request,
      KeyDisclosure keys,
      GivenInputs inputs,
      int mostKeys,
      SessionJson session,
      StateSummaryJson state,
      Progress progress) {
    ComparisonReport report = result.report();
    long findings = JsonSize.listedFindings(report, mostKeys);
    Runnable partitions = progress.counter(WRITING, report.partitions().size(), "partitions");
    boolean hasLosses = findings > report.partitions().size();
    Runnable ofFinding = hasLosses ? progress.counter(WRITING, findings, "findings") : () -> {};
    Remedies remedies = new Remedies(result);
    return new EvidenceJson(
        SCHEMA,
        tool,
        run,
        request,
        /* isRedacted= */ keys.salt().isPresent(),
        /* verdict= */ Names.of(report.verdict()),
        /* verdictWithKnown= */ Names.of(
            report.partitions().stream()
                .map(PartitionReport::verdictWithKnown)
                .reduce(
                    report.verdict(),
                    (a, b) -> a == Verdict.INCONSISTENT || b == Verdict.CONSISTENT ? a : b)),
        report.replicasNotCompared(),
        /* metadataVersion= */ MetadataVersionJson.of(report),
        /* topics= */ TopicJson.of(report.partitions()),
        /* partitions= */ LazyList.map(
            report.partitions(),
            p -> {
              if (!hasLosses) {
                partitions.run();
              }
              return PartitionJson.of(
                  p, result.partition(p.partition()), remedies, keys, inputs, mostKeys, ofFinding);
            }),
        /* plan= */ PlanJson.of(result.plan(), keys, inputs),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList(),
        session,
        state);
  }
}
