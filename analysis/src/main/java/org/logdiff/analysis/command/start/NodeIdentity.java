package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.BrokerTexts;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.Quorum;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * Whether the {@code meta.properties} of a node agree with each other, and with what the cluster
 * knows of these directories. Source: {@code MetaPropertiesEnsemble.verify}, {@code
 * ClusterControlManager.registerBroker}, Kafka 4.4.0.
 */
record NodeIdentity(BrokerLogDirs own, ClusterMetadataLog metadata, Quorum quorum) {

  /** Those among the node's own directories. */
  List<Hazard> disagreements() {
    List<Hazard> hazards = new ArrayList<>();
    Map<KafkaUuid, Path> byId = new HashMap<>();
    Path first = null;
    // Of two that disagree, the one that holds less is more likely the newcomer.
    for (Path logDir : fullestFirst()) {
      MetaProperties meta = own.meta(logDir).orElse(null);
      if (meta == null) {
        continue;
      }
      first = first == null ? logDir : first;
      MetaProperties expected = own.meta(first).orElseThrow();
      Path same = meta.directoryId().map(id -> byId.putIfAbsent(id, logDir)).orElse(null);
      if (!meta.nodeId().equals(expected.nodeId())
          || !meta.clusterId().equals(expected.clusterId())) {
        hazards.add(
            new Hazard(
                Hazard.Cause.META_PROPERTIES,
                fileOf(logDir),
                "%s has %s, but %s has %s"
                    .formatted(Shown.path(logDir), ids(meta), Shown.path(first), ids(expected))));
      } else if (same != null) {
        hazards.add(
            new Hazard(
                Hazard.Cause.DUPLICATE_DIRECTORY_ID,
                fileOf(logDir),
                "%s and %s have the same directory.id"
                    .formatted(Shown.path(same), Shown.path(logDir))));
      }
    }
    return hazards;
  }

  /** Empty unless the cluster knows one of the directories under another node id. */
  Optional<Hazard> ofOtherNode() {
    for (Path logDir : own.paths()) {
      Optional<MetaProperties> meta = own.meta(logDir).filter(each -> each.nodeId().isPresent());
      Optional<KafkaUuid> id = meta.flatMap(MetaProperties::directoryId);
      Optional<Integer> owner =
          id.flatMap(each -> metadata.brokerOf(each).or(() -> quorum.voterWith(each)))
              .filter(node -> node != meta.get().nodeId().getAsInt());
      if (owner.isPresent()) {
        return Optional.of(
            new Hazard(
                    Hazard.Cause.DIRECTORY_OF_OTHER_NODE,
                    fileOf(logDir),
                    "it says node.id=%d, but the metadata log has the directory.id of %s for node %d"
                        .formatted(meta.get().nodeId().getAsInt(), Shown.path(logDir), owner.get()))
                .withSettings("node.id=" + owner.get()));
      }
    }
    return Optional.empty();
  }

  /** Before metadata.version 3.7-IV2, and after a reformat, no directory id shows a changed id. */
  Optional<NotExamined> doubt(EvidenceView view) throws IOException {
    int node = own.nodeId().orElse(-1);
    if (node < 0
        || !metadata.isReadToTheEnd()
        || metadata.isOnZooKeeper(own.meta(own.first()))
        || !metadata.brokerEvents(node).isEmpty()
        || !metadata.assignedTo(node).isEmpty()) {
      return Optional.empty();
    }
    for (TopicPartition partition : own.partitions()) {
      Optional<Path> directory = own.inUse(partition);
      if (directory.isPresent()
          && !metadata.replicas(partition).isEmpty()
          && BrokerTexts.topicIdIfAny(view, directory.get()).flatMap(metadata::topic).isPresent()) {
        return Optional.of(
            new NotExamined(
                own.name(),
                "whether node.id=" + node + " is right",
                "no broker %d is registered, and the metadata log assigns %s to %s. If the id was changed, put the old one back in meta.properties and the properties file; otherwise the start renames every partition to -stray"
                    .formatted(node, Shown.partition(partition), metadata.replicas(partition)),
                true));
      }
    }
    return Optional.empty();
  }

  private List<Path> fullestFirst() {
    return own.listings().stream()
        .sorted(
            Comparator.comparing(
                    (LogDirectory listing) -> listing.partitions(PartitionStart.METADATA).isEmpty())
                .thenComparing(listing -> -listing.partitions().size()))
        .map(LogDirectory::path)
        .toList();
  }

  private static String ids(MetaProperties meta) {
    return "node id %s and cluster id %s"
        .formatted(
            meta.nodeId().isPresent() ? meta.nodeId().getAsInt() : "(none)",
            meta.clusterId().orElse("(none)"));
  }

  private static Path fileOf(Path logDir) {
    return logDir.resolve(MetaProperties.FILE_NAME);
  }
}
