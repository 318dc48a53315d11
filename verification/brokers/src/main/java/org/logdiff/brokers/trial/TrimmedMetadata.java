package org.logdiff.brokers.trial;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/**
 * Brokers that trim their metadata logs after seconds, as those of an old cluster do after days.
 */
final class TrimmedMetadata {
  static final String DIRECTORY = "__cluster_metadata-0";

  private TrimmedMetadata() {}

  /** The controller keeps its whole metadata log. */
  static ClusterSettings settings() {
    return settings(Cluster.BROKERS);
  }

  static ClusterSettings settings(List<Integer> brokers) {
    ClusterSettings settings = ClusterSettings.standard().forApplications();
    for (int broker : brokers) {
      settings =
          settings
              .withBroker(broker, "metadata.log.segment.ms", "5000")
              .withBroker(broker, "metadata.log.max.snapshot.interval.ms", "5000")
              .withBroker(broker, "metadata.max.retention.ms", "1000");
    }
    return settings;
  }

  /** Waits until no broker has a record of what has happened so far. */
  static void await(Cluster cluster) throws Exception {
    List<Path> trimmed = new ArrayList<>();
    for (Server broker : cluster.brokers()) {
      try (Stream<Path> files = Files.list(broker.home().resolve(DIRECTORY))) {
        trimmed.add(
            files
                .filter(file -> file.toString().endsWith(".log"))
                .max(Path::compareTo)
                .orElseThrow());
      }
    }
    Waiting.until(
        "the brokers have trimmed their metadata logs",
        Server.WAIT_MS,
        () -> trimmed.stream().noneMatch(Files::exists));
  }
}
