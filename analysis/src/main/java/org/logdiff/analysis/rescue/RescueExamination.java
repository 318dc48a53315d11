package org.logdiff.analysis.rescue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.check.start.Examination;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * The examination that {@code start} makes, for one partition.
 *
 * @param replicas for each, its broker's log dirs or its own directory
 */
record RescueExamination(
    EvidenceView view,
    List<List<Path>> replicas,
    TopicPartition partition,
    GivenConfig config,
    BrokerNames names,
    Progress progress)
    implements Examination {

  private static final long MEMORY_BYTES = 512 << 20;
  private static final int LISTED_FINDINGS = 1000;

  @Override
  public ComparisonReport compare() {
    return Comparison.run(
        view,
        new ComparisonRequest(
                replicas,
                List.of(partition.toString()),
                List.of(),
                1,
                MEMORY_BYTES,
                LISTED_FINDINGS)
            .with(config, false)
            .withBrokerNames(names),
        progress);
  }

  @Override
  public Map<Path, CheckedLog> read(
      List<Path> logDirs, List<ReplicaSource> logs, ClusterMetadataLog metadata) {
    return Checkup.ofLogsToServe(view, logDirs, logs, metadata, config, names, progress);
  }
}
