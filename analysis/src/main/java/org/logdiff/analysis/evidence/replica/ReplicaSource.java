package org.logdiff.analysis.evidence.replica;

import java.nio.file.Path;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Where a replica is to be read from.
 *
 * @param name to be shown
 * @param directory the partition's directory
 */
public record ReplicaSource(String name, LogDir logDir, Path directory, TopicPartition partition) {
  /** The view in which the replica is read. */
  public EvidenceView view() {
    return logDir.view();
  }

  /**
   * A directory is one source; what its log dir holds need not be gone through to tell them apart.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof ReplicaSource that && directory.equals(that.directory);
  }

  @Override
  public int hashCode() {
    return directory.hashCode();
  }
}
