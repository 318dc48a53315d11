package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.checkpoint.MetaProperties;

/**
 * A broker or controller as the other nodes of the quorum see it.
 *
 * @param logDir the one with the metadata log, or where it would be
 * @param directoryId of that log dir; empty if it has none yet
 * @param wasClean whether it is a broker that was stopped cleanly, and so no copy of a running one
 */
public record QuorumNode(
    String name,
    int id,
    String clusterId,
    String directoryId,
    Path logDir,
    boolean wasClean,
    RaftLog log) {

  /** Empty if {@code meta.properties} does not say who it is. */
  public static Optional<QuorumNode> of(
      String name, Optional<MetaProperties> meta, Path logDir, boolean wasClean, RaftLog log) {
    return meta.filter(own -> own.nodeId().isPresent() && own.clusterId().isPresent())
        .map(own ->
            new QuorumNode(
                name,
                own.nodeId().getAsInt(),
                own.clusterId().get(),
                own.directoryId().map(KafkaUuid::toString).orElse(""),
                logDir,
                wasClean,
                log));
  }

  Path metadata() {
    return logDir.resolve(PartitionStart.METADATA.toString());
  }

  Path metaProperties() {
    return logDir.resolve(MetaProperties.FILE_NAME);
  }

  boolean isOfClusterOf(QuorumNode other) {
    return clusterId.equals(other.clusterId);
  }

  /** Source: {@code VoterSet.VoterNode.isVoter}, Kafka 4.0.2. */
  boolean isIn(Map<Integer, String> voters) {
    String voter = voters.get(id);
    return voter != null
        && (voter.isEmpty()
            || voter.equals(KafkaUuid.ZERO.toString())
            || voter.equals(directoryId));
  }
}
