package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.QuorumNode;
import org.logdiff.analysis.diagnosis.check.start.RaftLog;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/** Loads the metadata log of each node that was given, for the {@link Quorum}. */
final class QuorumNodes {
  private QuorumNodes() {}

  /**
   * @param beside those whose own start is not told
   * @param notes takes the nodes that cannot be placed
   */
  static List<QuorumNode> of(
      EvidenceView view,
      List<BrokerLogDirs> all,
      List<BrokerLogDirs> beside,
      ClusterMetadataLog metadata,
      GivenConfig given,
      List<NotExamined> notes)
      throws IOException {
    boolean liesWithTheData =
        all.stream()
            .anyMatch(node -> node.withMetadata().filter(BrokerLogDirs::hasData).isPresent());
    List<QuorumNode> nodes = new ArrayList<>();
    for (BrokerLogDirs node : all) {
      Path logDir = node.withMetadata().map(LogDirectory::path).orElse(node.first());
      // What was fetched says nothing of a node's own metadata log.
      if (metadata.isOnZooKeeper(node.meta(logDir)) || FetchManifest.isIn(view, logDir)) {
        continue;
      }
      Optional<RaftLog> log = Optional.of(RaftLog.EMPTY);
      if (node.withMetadata().isPresent()) {
        Optional<LoadedLog> loaded =
            PartitionStart.metadataLog(view, logDir, node.meta(logDir), metadata);
        log = loaded.map(LoadedLog::raft);
        if (beside.contains(node) && (log.isEmpty() || !loaded.get().hazards().isEmpty())) {
          notes.add(unfit(node.name(), loaded));
        }
      } else if (given.quorumVoters().isEmpty()
          ? node.hasData() && !liesWithTheData
          : node.listings().size() < given.directoryCount(node.nodeId())) {
        continue; // its metadata log may be in a directory that was not given
      }
      log.map(raft -> raft.orStaticVoters(given.quorumVoters()))
          .flatMap(raft ->
              QuorumNode.of(
                  node.name(), node.meta(logDir), logDir, node.hasData() && node.wasClean(), raft))
          .ifPresent(nodes::add);
    }
    return nodes;
  }

  private static NotExamined unfit(String name, Optional<LoadedLog> log) {
    Optional<Hazard> hazard = log.flatMap(loaded -> loaded.hazards().stream().findFirst());
    return new NotExamined(
        name,
        "its role in the quorum",
        hazard
            .map(first ->
                (first.cause() == Hazard.Cause.METADATA_OF_LATER_RELEASE
                        ? "its metadata log was written by a newer Kafka (%s: %s)"
                        : "its metadata log is damaged (%s: %s); run logdiff start for that node too")
                    .formatted(Shown.fileName(first.path()), first.seen()))
            .orElse(
                "its metadata log changed while it was read, or its slim copy lacks the details"),
        hazard.isPresent());
  }
}
