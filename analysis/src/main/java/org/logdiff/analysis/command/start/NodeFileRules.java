package org.logdiff.analysis.command.start;

import static org.logdiff.analysis.evidence.config.NodeFile.BOOTSTRAP_SERVERS;
import static org.logdiff.analysis.evidence.config.NodeFile.BROKER_ID;
import static org.logdiff.analysis.evidence.config.NodeFile.CORDONED_LOG_DIRS;
import static org.logdiff.analysis.evidence.config.NodeFile.NODE_ID;
import static org.logdiff.analysis.evidence.config.NodeFile.ROLES;
import static org.logdiff.analysis.evidence.config.NodeFile.VOTERS;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.config.NodeFile;

/**
 * Why Kafka rejects a properties file, whatever the directories hold. Source: {@code
 * KafkaConfig.validateValues} of Kafka 3.9.1 and 4.4.0, and {@code MetaPropertiesEnsemble.verify}.
 */
record NodeFileRules(NodeFile file, MetadataVersions release) {

  /** The first reason; empty if the settings that logdiff reads are valid. */
  Optional<String> rejection() {
    return ofIds().or(this::ofMode).or(this::ofVoters).or(this::ofLogDirs);
  }

  private Optional<String> ofIds() {
    for (String name : List.of(NODE_ID, BROKER_ID)) {
      if (file.value(name).filter(id -> !id.matches("[-+]?\\d{1,10}")).isPresent()) {
        return Optional.of(name + " is not a number");
      }
    }
    Optional<Long> node = file.value(NODE_ID).map(Long::valueOf);
    Optional<Long> broker = file.value(BROKER_ID).map(Long::valueOf);
    if (node.isPresent() && broker.isPresent() && !node.equals(broker)) {
      return Optional.of("node.id=%d and broker.id=%d differ".formatted(node.get(), broker.get()));
    }
    boolean isMissing = file.isComplete() && !file.sets(NODE_ID) && !file.sets(BROKER_ID);
    return when(
        file.sets(ROLES) && (isMissing || node.or(() -> broker).orElse(0L) < 0),
        "it sets process.roles, but no node.id");
  }

  private Optional<String> ofMode() {
    List<String> roles = file.list(ROLES);
    if (!Set.of("broker", "controller").containsAll(roles)) {
      return Optional.of("process.roles may name only broker and controller");
    }
    return file.isOfZooKeeperMode()
        ? when(
            release.isKRaftOnly(),
            "it has no process.roles, and Kafka " + release.release() + " has no ZooKeeper mode")
        : when(file.isComplete() && !file.sets(ROLES), "it has no process.roles");
  }

  private Optional<String> ofVoters() {
    if (file.list(ROLES).isEmpty()) {
      return Optional.empty();
    }
    if (!file.sets(VOTERS)) {
      return when(
          file.isComplete() && !file.sets(BOOTSTRAP_SERVERS),
          "it has neither " + VOTERS + " nor " + BOOTSTRAP_SERVERS);
    }
    if (file.list(VOTERS).stream().anyMatch(voter -> !voter.matches("\\d{1,9}@.+:\\d+"))) {
      return Optional.of("an entry of " + VOTERS + " is not of the form ID@HOST:PORT");
    }
    Set<Integer> voters = file.voters();
    return file.nodeId()
        .filter(id -> !voters.isEmpty() && voters.contains(id) != file.isController())
        .map(id ->
            (file.isController()
                    ? "node %d is a controller, but is not in %s"
                    : "node %d is in %s, but process.roles lacks controller")
                .formatted(id, VOTERS));
  }

  private Optional<String> ofLogDirs() {
    if (!file.isOfZooKeeperMode()
        && file.metadataDirectory().filter(file.logDirs()::contains).isPresent()
        && !file.logDirsAsWritten().containsAll(file.list(NodeFile.METADATA_LOG_DIR))) {
      return Optional.of(
          "metadata.log.dir differs from an entry of log.dirs only in a final slash, which makes them two directories with one directory.id");
    }
    List<String> cordoned = file.list(CORDONED_LOG_DIRS);
    return when(
        release.knowsCordonedLogDirs()
            && file.showsDirectories()
            && !cordoned.equals(List.of("*"))
            && !file.logDirsAsWritten().containsAll(cordoned),
        CORDONED_LOG_DIRS + " names a directory that is not in log.dirs");
  }

  private static Optional<String> when(boolean holds, String reason) {
    return holds ? Optional.of(reason) : Optional.empty();
  }
}
