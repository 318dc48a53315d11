package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;

/**
 * The part of a cluster's files that logdiff is given.
 *
 * @param brokers node ids
 */
record Given(List<Integer> brokers, boolean hasMetadata) {
  static final Given ALL = new Given(Cluster.BROKERS, true);

  /** All brokers and all but one, each with the metadata log and without. */
  static List<Given> variants(int leftOut) {
    List<Integer> pair = Cluster.BROKERS.stream().filter(node -> node != leftOut).toList();
    return List.of(
        ALL, new Given(Cluster.BROKERS, false), new Given(pair, true), new Given(pair, false));
  }

  /** The end of the name of an answer's file. */
  String suffix() {
    return "-of-" + brokers.size() + (hasMetadata ? "" : "-bare");
  }

  /** The folder with the log dirs: the given one, or a copy in scratch without the metadata log. */
  Path folder(Path copies, Path scratch) throws IOException {
    if (hasMetadata) {
      return copies;
    }
    Path bare = scratch.resolve(copies.getFileName() + "-bare");
    if (!Files.exists(bare)) {
      for (int broker : Cluster.BROKERS) {
        EvidenceCopy.copyTree(Questions.logDir(copies, broker), Questions.logDir(bare, broker));
        DataFiles.delete(Questions.logDir(bare, broker).resolve("__cluster_metadata-0"));
      }
    }
    return bare;
  }

  @Override
  public String toString() {
    return "%d log dirs %s the metadata log"
        .formatted(brokers.size(), hasMetadata ? "with" : "without");
  }
}
