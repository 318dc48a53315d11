package org.logdiff.analysis.config;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings of a node that say where its metadata log is, who votes, and whether it runs in
 * KRaft mode. Source: {@code QuorumConfig.parseVoterConnections}, {@code
 * KafkaConfig.metadataLogDir}, Kafka 4.0.2.
 */
final class NodeSettings {
  static final String VOTERS = "controller.quorum.voters";
  static final String ROLES = "process.roles";
  private static final String METADATA_LOG_DIR = "metadata.log.dir";
  private static final String LOG_DIRS = "log.dirs";
  private static final String LOG_DIR = "log.dir";
  static final Set<String> NAMES = Set.of(VOTERS, ROLES, METADATA_LOG_DIR, LOG_DIRS, LOG_DIR);

  private NodeSettings() {}

  /** None unless each is {@code ID@HOST:PORT}, as a template's placeholder is not. */
  static Set<Integer> voters(String value) {
    Set<Integer> ids = new TreeSet<>();
    for (String voter : items(value).toList()) {
      if (!voter.matches("\\d{1,9}@.+")) {
        return Set.of();
      }
      ids.add(Integer.valueOf(voter.substring(0, voter.indexOf('@'))));
    }
    return ids;
  }

  static int directoryCount(Map<String, String> settings) {
    String logDirs = settings.getOrDefault(LOG_DIRS, settings.getOrDefault(LOG_DIR, "default"));
    return (int)
        items(logDirs + "," + settings.getOrDefault(METADATA_LOG_DIR, ""))
            .map(path -> path.replaceFirst("/+$", ""))
            .distinct()
            .count();
  }

  private static Stream<String> items(String list) {
    return Arrays.stream(list.split(",")).map(GivenValue::plain).filter(item -> !item.isEmpty());
  }
}
