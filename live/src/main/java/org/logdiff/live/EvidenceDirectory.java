package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;

/** Where the evidence is written: one directory for each node, laid out as a log dir. */
record EvidenceDirectory(Path root) {
  Path broker(int node) {
    return root.resolve("broker-" + node);
  }

  Path controller(int node) {
    return root.resolve("controller-" + node);
  }

  Path replica(int node, TopicPartition partition) {
    return broker(node).resolve(partition.toString());
  }

  static int nodeOf(Path directory) {
    return Integer.parseInt(directory.getFileName().toString().replaceFirst("^[a-z]+-", ""));
  }

  List<Path> nodes() throws IOException {
    try (Stream<Path> all = Files.list(root)) {
      return all.sorted().toList();
    }
  }

  /** Only a KRaft cluster has a metadata.version; a broker on ZooKeeper writes version 0. */
  static void describe(Path directory, FetchManifest manifest) throws IOException {
    Files.createDirectories(directory);
    String clusterId = manifest.clusterId();
    Files.writeString(
        directory.resolve(MetaProperties.FILE_NAME),
        (manifest.features().containsKey("metadata.version")
                ? "version=1\nnode.id="
                : "version=0\nbroker.id=")
            + manifest.nodeId()
            + (clusterId != null && clusterId.matches("[\\w.-]+")
                ? "\ncluster.id=" + clusterId
                : "")
            + "\n");
    Files.write(directory.resolve(FetchManifest.FILE_NAME), manifest.toJson());
  }

  static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> all = Files.walk(directory)) {
        for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
  }
}
