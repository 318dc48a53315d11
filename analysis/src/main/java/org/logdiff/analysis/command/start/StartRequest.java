package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;

/**
 * Whose start to replay.
 *
 * @param brokers one element per argument: a broker's log dirs
 * @param beside likewise, of brokers that are only asked what they have; may be empty
 * @param atMs when it starts; milliseconds since 1970
 * @param release what the Kafka that is to be started can read
 * @param namesNodes whether brokers are called by their node ids, not after their directories
 */
public record StartRequest(
    List<List<Path>> brokers,
    List<List<Path>> beside,
    GivenConfig config,
    long atMs,
    MetadataVersions release,
    boolean namesNodes,
    BrokerNames brokerNames) {
  public StartRequest {
    brokers = brokers.stream().map(List::copyOf).toList();
    beside = beside.stream().map(List::copyOf).toList();
  }

  public StartRequest with(GivenConfig other) {
    return new StartRequest(brokers, beside, other, atMs, release, namesNodes, brokerNames);
  }

  /** Whether the release or the node's properties file rules out ZooKeeper mode. */
  boolean startsInKRaftMode(Optional<Integer> nodeId) {
    return release.isKRaftOnly() || config.isKRaftBroker(nodeId);
  }
}
