package org.logdiff.analysis.evidence.replica.select;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/** Partitions by name and topics by {@link Glob}; with neither, all partitions. */
public record PartitionSelection(List<String> partitions, List<String> topicGlobs) {
  public static final PartitionSelection ALL = new PartitionSelection(List.of(), List.of());

  public PartitionSelection {
    partitions = List.copyOf(partitions);
    topicGlobs = List.copyOf(topicGlobs);
  }

  public boolean takesAll() {
    return partitions.isEmpty() && topicGlobs.isEmpty();
  }

  public boolean takes(TopicPartition partition) {
    return takesWhole(partition.topic()) || partitions.contains(partition.toString());
  }

  public boolean takesAnyOf(String topic) {
    return takesWhole(topic)
        || partitions.stream()
            .anyMatch(name -> name.lastIndexOf('-') == topic.length() && name.startsWith(topic));
  }

  /** The names and the patterns that match none of some partitions. */
  public List<String> unmatchedAmong(List<TopicPartition> existing) {
    return Stream.concat(
            partitions.stream().map(name -> new PartitionSelection(List.of(name), List.of())),
            topicGlobs.stream().map(glob -> new PartitionSelection(List.of(), List.of(glob))))
        .filter(one -> existing.stream().noneMatch(one::takes))
        .map(PartitionSelection::toString)
        .toList();
  }

  private boolean takesWhole(String topic) {
    return takesAll()
        || topicGlobs.stream().anyMatch(glob -> Glob.pattern(glob).matcher(topic).matches());
  }

  /** For a sentence of a report. */
  public String inWords() {
    return takesAll()
        ? "all partitions"
        : Stream.concat(
                partitions.stream().map(Shown::partition), topicGlobs.stream().map(Shown::topic))
            .collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return takesAll()
        ? "all partitions"
        : Stream.concat(partitions.stream(), topicGlobs.stream()).collect(Collectors.joining(", "));
  }
}
