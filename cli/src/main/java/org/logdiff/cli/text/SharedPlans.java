package org.logdiff.cli.text;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.analysis.report.PartitionReport;

/** Finds the plans that differ from an earlier one only in the names of partition and topic. */
public final class SharedPlans {
  private final Map<String, String> told = new HashMap<>();

  /** The partition that had the plan first; empty if this is the first. */
  public Optional<String> toldBefore(PartitionReport report, OverallRemedy remedy) {
    return Optional.ofNullable(told.putIfAbsent(pattern(report, remedy), report.partition()));
  }

  private static String pattern(PartitionReport report, OverallRemedy remedy) {
    return remedy.actions().stream()
        .flatMap(
            action ->
                Stream.concat(
                    Stream.of(action.title(), action.risk()),
                    action.steps().stream().map(step -> step.text() + step.command())))
        .collect(Collectors.joining(" ", "", " "))
        .replace(report.partition() + " ", "PARTITION ")
        .replace(" " + report.topic() + " ", " TOPIC ");
  }
}
