package org.logdiff.analysis.diagnosis.check.core;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * What findings about one replica, or one log dir, speak of.
 *
 * @param name of the broker, to be shown
 * @param nodeId empty without meta.properties
 * @param partition as in {@code foo-0}; of a log dir its files as a whole
 * @param topicId null if unknown
 * @param replica null for a log dir
 * @param damagedFiles indexes, snapshots and checkpoints that contradict themselves
 */
public record CheckContext(
    String name,
    Optional<Integer> nodeId,
    String partition,
    String topicId,
    Replica replica,
    Set<Path> damagedFiles) {
  public CheckContext {
    damagedFiles = Set.copyOf(damagedFiles);
  }

  public static CheckContext of(
      Replica replica, String partition, String topicId, Set<Path> damagedFiles) {
    return new CheckContext(
        replica.name(), replica.nodeId(), partition, topicId, replica, damagedFiles);
  }

  public static CheckContext ofLogDir(String name, Optional<Integer> nodeId) {
    return new CheckContext(name, nodeId, "log dir", null, null, Set.of());
  }

  /** Whether a segment is the one that is appended to; of a part of a replica none need be. */
  public boolean isActive(int segment) {
    return replica.segments().get(segment).extent().nextBaseOffset() == Long.MAX_VALUE;
  }

  /** Whether a small file is damaged by itself; then its content is not held against the log. */
  public boolean isDamaged(Path file) {
    return damagedFiles.contains(file);
  }
}
