package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.analysis.diagnosis.invariant.ForeignLogs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectoryName;

/** The metadata, the settings and the brokers' accounts, read once for any number of partitions. */
final class ClusterEvidence {
  private final ClusterMetadataLog metadata;
  private final GivenConfig config;
  private final List<Path> allLogDirs;
  private final ForeignLogs foreign;
  private final Supplier<BrokerCopies> readCopies;
  private BrokerCopies copies;
  private String witnessedTopic;
  private Witnesses witnesses;
  private final Map<List<Path>, BrokerAccount> accounts = new HashMap<>();

  /**
   * @param topics the names of those that will be asked for
   */
  ClusterEvidence(
      EvidenceView view, List<Path> logDirs, Predicate<String> topics, GivenConfig config) {
    this.config = config;
    metadata = ClusterMetadataLog.readMatching(view, logDirs, topics, config.isMigrating());
    allLogDirs = logDirs;
    foreign = new ForeignLogs(view, logDirs, metadata);
    readCopies = () -> new BrokerCopies(view, logDirs, () -> metadata);
  }

  /** Whoever opens the replicas in the other paths reports what is wrong with them. */
  static Stream<Path> logDirsOfSameCluster(FoundReplica found, List<List<Path>> others) {
    Optional<String> cluster =
        found.logDirs().stream()
            .findFirst()
            .flatMap(logDir -> LogDir.clusterIdIn(found.source().view(), logDir));
    return Intake.of(found.source().view(), others).brokers().stream()
        .flatMap(List::stream)
        .filter(path ->
            cluster.isPresent() && LogDir.clusterIdIn(found.source().view(), path).equals(cluster));
  }

  ClusterMetadataLog metadata() {
    return metadata;
  }

  List<Path> logDirs() {
    return allLogDirs;
  }

  /** The given brokers that have such a directory, and are known to be down. */
  List<Broker> stoppedBrokersWith(Predicate<PartitionDirectoryName> directory) {
    if (copies == null) {
      copies = readCopies.get();
    }
    return copies.nodesWith(directory).stream()
        .filter(node -> copies.of(node).presence() == BrokerCopy.Presence.DOWN)
        .map(node -> new Broker("broker " + node, node))
        .toList();
  }

  /** See {@link LongOutages#hadOne}. The metadata log is read again only after some outage. */
  boolean hadLongOutage(TopicPartition partition, Replica replica) {
    boolean wasAway =
        replica
            .nodeId()
            .filter(node ->
                metadata.partition(partition).stream()
                    .flatMap(history -> history.events().stream())
                    .anyMatch(
                        event -> event.replicas().contains(node) && !event.isr().contains(node)))
            .isPresent();
    return wasAway
        && LongOutages.hadOne(
            partition,
            witnessesOf(replica.view(), partition.topic()).clusterOf(partition, null),
            replica);
  }

  private Witnesses witnessesOf(EvidenceView view, String topic) {
    if (!topic.equals(witnessedTopic)) {
      Map<Path, String> unnamed = new LinkedHashMap<>();
      allLogDirs.forEach(logDir -> unnamed.put(logDir, ""));
      witnessedTopic = topic;
      witnesses =
          new Witnesses(
              view,
              unnamed,
              Map.of(),
              List.of(topic),
              Set.of(),
              config,
              new FetchedCluster(List.of()),
              1);
    }
    return witnesses;
  }

  GivenConfig config() {
    return config;
  }

  /**
   * @param logDirs of one broker
   */
  BrokerAccount accountOf(EvidenceView view, List<Path> logDirs) throws IOException {
    if (!accounts.containsKey(logDirs)) {
      accounts.put(
          logDirs, new BrokerAccount(view, logDirs, metadata, config).among(allLogDirs, foreign));
    }
    return accounts.get(logDirs);
  }
}
