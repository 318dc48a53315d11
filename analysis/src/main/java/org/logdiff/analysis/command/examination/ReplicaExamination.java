package org.logdiff.analysis.command.examination;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * The parts of an examination that read every record.
 *
 * @param request names the replicas, the settings and the brokers
 * @param streamed the comparison, if it was made while the replicas were fetched
 */
public record ReplicaExamination(
    EvidenceView view, ComparisonRequest request, Optional<ComparisonReport> streamed) {

  private static final long MEMORY_BYTES = 512 << 20;
  private static final int LISTED_FINDINGS = 1000;

  /**
   * @param replicas for each, its broker's log dirs or its own directory
   */
  public static ReplicaExamination ofPartition(
      EvidenceView view,
      List<List<Path>> replicas,
      TopicPartition partition,
      GivenConfig config,
      BrokerNames names) {
    return new ReplicaExamination(
        view,
        ComparisonRequest.builder()
            .brokers(replicas)
            .partition(partition.toString())
            .threads(1)
            .memoryBytes(MEMORY_BYTES)
            .listedFindings(LISTED_FINDINGS)
            .config(config)
            .build()
            .withBrokerNames(names)
            .withLosses(LossOptions.DEFAULT.storingFindings(false)),
        Optional.empty());
  }

  /** Compares the replicas of all given brokers, of which there must be several. */
  public ComparisonReport compare(Progress progress) {
    return streamed.orElseGet(() -> Comparison.result(view, request, progress).report());
  }

  /**
   * Checks the records and indexes of one broker's logs, as {@code check} does.
   *
   * @param logDirs of all stopped brokers, in which the transaction coordinators' logs are sought
   * @return by partition directory
   */
  public Map<Path, CheckedLog> read(
      List<Path> logDirs,
      List<ReplicaSource> logs,
      ClusterMetadataLog metadata,
      Progress progress) {
    return Checkup.ofLogsToServe(
        view, logDirs, logs, metadata, request.config(), request.brokerNames(), progress);
  }
}
