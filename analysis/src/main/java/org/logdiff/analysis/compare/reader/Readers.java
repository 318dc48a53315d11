package org.logdiff.analysis.compare.reader;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.logdiff.analysis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.witness.GroupLogs;
import org.logdiff.analysis.witness.PartitionEvent;

/** Adds the groups to the reports of a run, with one pass over their logs. */
public final class Readers {
  /** Larger logs of groups are read only if some partition has a finding. */
  private static final long ALWAYS_READ_BYTES = 16 << 20;

  private Readers() {}

  /**
   * @param events of a partition, by the cluster's metadata
   */
  public static List<PartitionReport> addedTo(
      List<PartitionReport> reports,
      GroupLogs logs,
      Function<PartitionReport, List<PartitionEvent>> events,
      ExhibitReader exhibits) {
    if (logs.isEmpty()) {
      return reports;
    }
    if (logs.sizeBytes() > ALWAYS_READ_BYTES
        && reports.stream().allMatch(report -> report.findings().isEmpty())) {
      logs.skip(
          "their logs are larger than 16 MiB and are only read when a partition has a finding,"
              + " so a group that committed beyond a log end offset is not detected");
      return reports;
    }
    Map<String, PartitionReaders> readers = new HashMap<>();
    for (PartitionReport report : reports) {
      if (!report.replicas().isEmpty()) {
        PartitionReaders ofPartition = new PartitionReaders(report, events.apply(report));
        readers.put(report.partition(), ofPartition);
        readers.put(report.topicId() + ":" + report.number(), ofPartition);
      }
    }
    logs.read(Map.copyOf(readers));
    return reports.stream()
        .map(
            report ->
                report.replicas().isEmpty()
                    ? report
                    : readers.get(report.partition()).result(exhibits))
        .toList();
  }
}
