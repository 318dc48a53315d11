package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Broker;

/**
 * Where exported or salvaged records are from, as far as that decides how they get back.
 *
 * @param isSetAside whether they are from a directory that a broker has renamed
 * @param isInDeleteDirectory whether that is a {@code -delete} directory, which the broker erases
 * @param hasDeletedRecords whether retention or DeleteRecords had removed some of them
 * @param assignment the replicas that the topic had, by partition; empty if they are unknown
 * @param topicConfig the topic's own settings
 * @param stopped the given brokers that have such directories, and are known to be down
 */
public record Origin(
    Replacement.Topic topic,
    boolean isSetAside,
    boolean isInDeleteDirectory,
    boolean hasDeletedRecords,
    List<List<Integer>> assignment,
    Map<String, String> topicConfig,
    boolean isShownUncompacted,
    List<Broker> stopped) {

  /** Whether the records are all in the live log of a partition that still exists. */
  public boolean isServed() {
    return topic == Replacement.Topic.SAME && !isSetAside && !hasDeletedRecords;
  }

  /** Whether the directories of a deleted topic have to be moved before a broker erases them. */
  public boolean needsSaving() {
    return isInDeleteDirectory && topic != Replacement.Topic.SAME;
  }
}
