package org.logdiff.analysis.rescue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.check.account.BrokerAccount;
import org.logdiff.analysis.check.account.ForeignLogs;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.intake.Intake;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.checkpoint.MetaProperties;

/** The metadata, the settings and the brokers' accounts, read once for any number of partitions. */
final class GivenCluster {
  private final ClusterMetadataLog metadata;
  private final GivenConfig config;
  private final List<Path> allLogDirs;
  private final ForeignLogs foreign;
  private final Map<List<Path>, BrokerAccount> accounts = new HashMap<>();

  /**
   * @param topics the names of those that will be asked for
   */
  GivenCluster(List<Path> logDirs, Predicate<String> topics, GivenConfig config) {
    this.config = config;
    metadata = ClusterMetadataLog.readMatching(logDirs, topics, config.isMigrating());
    allLogDirs = logDirs;
    foreign = new ForeignLogs(logDirs, metadata);
  }

  /** Whoever opens the replicas in the other paths reports what is wrong with them. */
  static Stream<Path> logDirsOfSameCluster(FoundReplica found, List<List<Path>> others) {
    Optional<String> cluster =
        found.logDirs().stream().findFirst().flatMap(GivenCluster::clusterOf);
    return Intake.of(others).brokers().stream()
        .flatMap(List::stream)
        .filter(path -> cluster.isPresent() && clusterOf(path).equals(cluster));
  }

  private static Optional<String> clusterOf(Path logDir) {
    try {
      return MetaProperties.read(logDir.resolve(MetaProperties.FILE_NAME))
          .value()
          .flatMap(MetaProperties::clusterId);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  ClusterMetadataLog metadata() {
    return metadata;
  }

  GivenConfig config() {
    return config;
  }

  /**
   * @param logDirs of one broker
   */
  BrokerAccount accountOf(List<Path> logDirs) throws IOException {
    if (!accounts.containsKey(logDirs)) {
      accounts.put(
          logDirs, new BrokerAccount(logDirs, metadata, config).among(allLogDirs, foreign));
    }
    return accounts.get(logDirs);
  }
}
