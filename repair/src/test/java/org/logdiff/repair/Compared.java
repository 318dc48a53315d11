package org.logdiff.repair;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.Reports;
import org.logdiff.cli.compare.script.ScriptOrigin;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;

/** Comparisons of a {@link ModelCluster}. */
final class Compared {
  private static final ToolJson TOOL = ToolJson.of("1.0", null, List.of());
  private static final RunJson RUN = RunJson.since(Instant.now(), null);

  private Compared() {}

  static ScriptOrigin origin(Optional<Path> stateFile) {
    return new ScriptOrigin(TOOL, RUN, stateFile, List.of(), GivenInputs.UNKNOWN);
  }

  static PartitionReport lostTombstone(String topic) {
    return of(topic, 9, 0, List.of(Reports.lostTombstone().withCauses(List.of())));
  }

  static PartitionReport of(String topic, long end, long notListed, List<Finding> findings) {
    return of(topic, end, notListed, findings, id -> true);
  }

  static PartitionReport of(
      String topic, long end, long notListed, List<Finding> findings, IntPredicate isIdKnown) {
    List<ReplicaSummary> replicas = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      replicas.add(
          new ReplicaSummary(
              "kafka" + id,
              Path.of("copy"),
              isIdKnown.test(id) ? id : null,
              0L,
              end,
              end,
              end,
              0L,
              1,
              3 << 20,
              0,
              null,
              null));
    }
    return new PartitionReport(
        topic + "-0",
        "id-of-" + topic,
        Verdict.INCONSISTENT,
        replicas,
        findings,
        notListed,
        0,
        new OffsetRange(0, end),
        List.of(),
        List.of(),
        TouchedTransactions.NONE,
        null,
        new PartitionBackground(
            List.of(),
            null,
            ModelCluster.ID,
            List.of(),
            List.of(),
            Coverage.NONE,
            Premises.NONE,
            Placement.UNKNOWN,
            List.of(),
            DifferingKeys.NONE));
  }
}
