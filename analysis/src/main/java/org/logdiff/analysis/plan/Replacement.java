package org.logdiff.analysis.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.format.TopicPartition;

/**
 * A salvaged partition directory, and what decides how it gets in place.
 *
 * @param directory an absolute path
 * @param hasTopicId whether it has the {@code partition.metadata} that the broker expects
 * @param wasSetAside whether it is made of a directory that a broker has renamed
 * @param brokers that get it, the one that it is from first
 * @param nodesNotGiven others that hold the partition and would need it; empty if that is unknown
 * @param objections why it must not be put in place, each a sentence
 * @param resetsCleaner whether a broker's cleaner may have gone further than that of its batches
 * @param expires whether retention would delete records at once
 * @param assignment of the deleted topic, by partition; empty if it is unknown
 * @param topicConfig that the deleted topic had
 */
public record Replacement(
    TopicPartition partition,
    Path directory,
    Topic topic,
    boolean hasTopicId,
    boolean wasSetAside,
    List<Broker> brokers,
    Optional<List<Integer>> nodesNotGiven,
    List<String> objections,
    boolean resetsCleaner,
    boolean expires,
    List<List<Integer>> assignment,
    Map<String, String> topicConfig) {

  /** What has become of the topic that the records were written to. */
  public enum Topic {
    SAME,
    DELETED,
    CREATED_AGAIN
  }

  /**
   * @param logBytes that its {@code .log} files must have, or records would be replaced unseen
   */
  public record Broker(String name, long logBytes) {}
}
