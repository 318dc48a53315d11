package org.logdiff.live;

import java.util.List;
import org.logdiff.analysis.evidence.replica.select.ExcludedTopics;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/**
 * The partitions of a running cluster that one run is about.
 *
 * @param excludedGlobs the topics of {@code --exclude-topic}
 */
public record Scope(PartitionSelection selection, List<String> excludedGlobs) {
  public static final Scope ALL = new Scope(PartitionSelection.ALL, List.of());

  public Scope {
    excludedGlobs = List.copyOf(excludedGlobs);
  }

  public boolean takes(TopicPartition partition) {
    return selection.takes(partition) && !excludes(partition);
  }

  /** Whether the partition is selected by name, so that its topic need not be compacted. */
  public boolean names(TopicPartition partition) {
    return !selection.takesAll() && takes(partition);
  }

  public boolean excludes(TopicPartition partition) {
    return new ExcludedTopics(excludedGlobs).has(partition);
  }
}
