package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.logdiff.brokers.campaign.Questions;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.KraftNode;

/** What logdiff is given. */
enum Evidence {
  ALL_LOG_DIRS,
  WITH_TEXT_LOGS,
  /** The victim's and the partner's, which has a replica of every coordinator's log. */
  TWO_LOG_DIRS,
  ONE_LOG_DIR,
  NO_METADATA_LOG,
  PARTITION_DIRS,
  RUNNING_CLUSTER;

  /** The commands that are asked about a copy. */
  List<String> commands() {
    return switch (this) {
      case ALL_LOG_DIRS -> List.of("compare", "check", "txns");
      case WITH_TEXT_LOGS, TWO_LOG_DIRS, NO_METADATA_LOG, PARTITION_DIRS -> List.of("compare");
      case ONE_LOG_DIR -> List.of("check", "txns");
      case RUNNING_CLUSTER -> List.of();
    };
  }

  boolean withholdsMetadata() {
    return this == NO_METADATA_LOG || this == PARTITION_DIRS;
  }

  boolean hasAllCoordinators() {
    return this != ONE_LOG_DIR && this != PARTITION_DIRS;
  }

  /**
   * @param scratch a new folder, for log dirs from which something is withheld
   */
  List<Object> arguments(Path copy, Path scratch) throws IOException {
    List<Object> words = new ArrayList<>();
    for (Path logDir : logDirs(copy)) {
      words.add(withholdsMetadata() ? reduced(logDir, scratch) : logDir);
    }
    if (this == WITH_TEXT_LOGS) {
      words.addAll(List.of("--broker-logs", Copy.textLogs(copy)));
    }
    return words;
  }

  private List<Path> logDirs(Path copy) throws IOException {
    Path victim = Questions.logDir(copy, Variety.VICTIM);
    return switch (this) {
      case ALL_LOG_DIRS, WITH_TEXT_LOGS ->
          DataFiles.list(copy).stream().filter(each -> !each.equals(Copy.textLogs(copy))).toList();
      case TWO_LOG_DIRS -> List.of(Questions.logDir(copy, Variety.PARTNER), victim);
      case ONE_LOG_DIR -> List.of(victim);
      case NO_METADATA_LOG, PARTITION_DIRS ->
          Cluster.BROKERS.stream().map(id -> Questions.logDir(copy, id)).toList();
      case RUNNING_CLUSTER -> List.of();
    };
  }

  private Path reduced(Path logDir, Path scratch) throws IOException {
    Path target = Files.createDirectories(scratch.resolve(logDir.getFileName()));
    for (Path entry :
        this == PARTITION_DIRS
            ? DataFiles.partitions(logDir, Set.copyOf(Variety.TOPICS))
            : DataFiles.list(logDir)) {
      if (!entry.endsWith(KraftNode.METADATA)) {
        EvidenceCopy.copyTree(entry, target.resolve(entry.getFileName()));
      }
    }
    return target;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
