package org.logdiff.analysis.evidence.replica.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.PartitionDirectoryName;

/** Explains a name that matches only {@code -delete} directories, whose records are soon gone. */
public final class DeletedReplicas {
  private static final String ADVICE =
      ": only -delete directories are left, which a running broker erases after"
          + " file.delete.delay.ms, a minute by default. If the topic was deleted by mistake, copy them"
          + " out of the log dirs at once, and then run logdiff export";

  private final List<TopicPartition> partitions = new ArrayList<>();

  /** Ignores a directory in another state. */
  public void add(PartitionDirectoryName name) {
    if (name.state() == PartitionDirectoryName.State.DELETE) {
      partitions.add(name.partition());
    }
  }

  /** The words that follow the partition's name. */
  public Optional<String> ofPartition(String name) {
    return TopicPartition.parse(name).filter(partitions::contains).map(any -> ADVICE);
  }

  /** The words that follow the topic's name or pattern. */
  public Optional<String> ofTopics(Pattern glob) {
    return partitions.stream()
        .filter(partition -> glob.matcher(partition.topic()).matches())
        .findAny()
        .map(any -> ADVICE);
  }
}
