package org.logdiff.analysis.compare.cluster;

import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.replica.PartitionCopy;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.format.TopicPartition;

/** How far each broker's own copy of the metadata log goes: what it knew when it was copied. */
final class MetadataEnds {
  private static final TopicPartition METADATA = new TopicPartition("__cluster_metadata", 0);

  private final Map<Path, String> logDirs;
  private final Map<String, OptionalLong> byBroker = new ConcurrentHashMap<>();

  /**
   * @param logDirs the brokers' names by log dir
   */
  MetadataEnds(Map<Path, String> logDirs) {
    this.logDirs = logDirs;
  }

  /** The log end offset of the copy on a replica's broker; empty if none can be read. */
  OptionalLong of(Replica replica) {
    return byBroker.computeIfAbsent(
        replica.name(),
        name ->
            logDirs.keySet().stream()
                .filter(logDir -> logDirs.get(logDir).equals(name))
                .mapToLong(
                    logDir ->
                        PartitionCopy.of(
                                replica.view(), logDir.resolve(METADATA.toString()), METADATA)
                            .logEndOffset())
                .filter(end -> end >= 0)
                .max());
  }
}
