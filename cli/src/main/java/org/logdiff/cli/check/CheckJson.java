package org.logdiff.cli.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.FindingJson;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.ReplicaJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/** A check as data for programs. */
public record CheckJson(
    String schema,
    ToolJson tool,
    String level,
    List<LogDirJson> logDirs,
    List<CheckedPartitionJson> partitions,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-check/1";

  /** No check is about a key. */
  private static final KeyDisclosure NO_KEYS = KeyDisclosure.of(false);

  public static CheckJson of(Result<CheckReport> result, ToolJson tool, GivenInputs inputs) {
    CheckReport report = result.report();
    Remedies remedies = new Remedies(result);
    return new CheckJson(
        SCHEMA,
        tool,
        /* level= */ report.level().name().toLowerCase(Locale.ROOT),
        /* logDirs= */ report.logDirs().stream()
            .map(each -> LogDirJson.of(each, remedies))
            .toList(),
        /* partitions= */ report.partitions().stream()
            .map(each -> CheckedPartitionJson.of(each, remedies))
            .toList(),
        /* plan= */ PlanJson.of(result.plan(), NO_KEYS, inputs),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  /** The files of a log dir that belong to no partition. */
  record LogDirJson(@BrokerName String name, String path, List<FindingJson> findings) {
    static LogDirJson of(CheckedLogDir logDir, Remedies remedies) {
      return new LogDirJson(
          logDir.name(),
          /* path= */ logDir.path().toString(),
          /* findings= */ logDir.findings().stream()
              .map(f -> FindingJson.of(f, remedies.of(f), NO_KEYS))
              .toList());
    }
  }

  /** One replica. */
  record CheckedPartitionJson(
      String partition,
      String topicId,
      ReplicaJson replica,
      List<FindingJson> findings,
      long findingsNotListed,
      List<NotExaminedJson> notExamined) {
    static CheckedPartitionJson of(CheckedPartition checked, Remedies remedies) {
      return new CheckedPartitionJson(
          checked.partition(),
          checked.topicId(),
          /* replica= */ Optional.ofNullable(checked.replica())
              .map(replica -> ReplicaJson.of(replica, Optional.empty()))
              .orElse(null),
          /* findings= */ checked.findings().stream()
              .map(f -> FindingJson.of(f, remedies.of(f), NO_KEYS))
              .toList(),
          checked.findingsNotListed(),
          /* notExamined= */ checked.notExamined().stream().map(NotExaminedJson::of).toList());
    }
  }
}
