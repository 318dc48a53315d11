package org.logdiff.analysis.rescue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.logdiff.analysis.check.account.BrokerAccount;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.witness.ClusterMetadataLog;

/** The metadata, the settings and the brokers' accounts, read once for any number of partitions. */
final class GivenCluster {
  private final ClusterMetadataLog metadata;
  private final GivenConfig config;
  private final Map<List<Path>, BrokerAccount> accounts = new HashMap<>();

  /**
   * @param topics the names of those that will be asked for
   */
  GivenCluster(List<Path> logDirs, Predicate<String> topics, GivenConfig config) {
    this.config = config;
    metadata = ClusterMetadataLog.readMatching(logDirs, topics, config.isMigrating());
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
      accounts.put(logDirs, new BrokerAccount(logDirs, metadata, config));
    }
    return accounts.get(logDirs);
  }
}
