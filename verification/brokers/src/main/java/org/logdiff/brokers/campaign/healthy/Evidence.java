package org.logdiff.brokers.campaign.healthy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.brokers.cluster.DataFiles;

/**
 * What is true of the files or the cluster that logdiff is asked about.
 *
 * @param way how the evidence was taken, which is its row in the table
 * @param stopped the broker that had been stopped cleanly, or {@link #NONE}
 */
record Evidence(String name, String way, Truth truth, int stopped) {
  static final int NONE = 0;
  static final String TAR = "tar, ";

  enum Truth {
    HEALTHY,
    /** The cluster is healthy, and a broker was starting while its files were copied. */
    STARTING,
    /** The cluster is healthy, but the evidence lacks a replica or some of its files. */
    INCOMPLETE,
    /** The retention was raised, and the evidence has no history to tell that from a purge. */
    UNRECORDED_CHANGE,
    /** All replicas of a partition have lost committed records, or will in an election. */
    LOSS
  }

  static List<Evidence> keptIn(Path copies) throws IOException {
    List<Evidence> kept = new ArrayList<>();
    for (Path file : DataFiles.list(copies)) {
      if (file.toString().endsWith(".json")) {
        kept.add(new ObjectMapper().readValue(file.toFile(), Evidence.class));
      }
    }
    return kept;
  }

  boolean isByTar() {
    return way.startsWith(TAR);
  }

  /** Describes the folder of the same name. */
  void keepIn(Path copies) throws IOException {
    new ObjectMapper().writeValue(copies.resolve(name + ".json").toFile(), this);
  }
}
