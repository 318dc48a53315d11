package org.logdiff.repair.run;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What the runs of one plan have done: steps by their numbers, rebuilt replicas as STEP TOPIC
 * PARTITION BROKER, and words such as {@code route} with a partition and more fields.
 */
public record PlanNotes(State state, String planId, boolean acts) {
  public boolean isDone(String what) {
    return state.done.lines().contains(Notes.Line.of(planId, what));
  }

  /** A dry run does nothing, and so marks nothing. */
  public void markDone(String what) throws IOException {
    if (acts && !isDone(what)) {
      state.done.add(List.of(Notes.Line.of(planId, what)));
    }
  }

  /** A dry run notes these too, in its copy of the state. */
  public void note(String word, Collection<Notes.Line> rows) throws IOException {
    state.done.add(rows.stream().map(row -> Notes.Line.of(planId, word, row.text())).toList());
  }

  public void notePartitions(String word, Collection<TopicPartition> partitions)
      throws IOException {
    note(word, partitions.stream().map(Notes.Line::of).toList());
  }

  /** For a rebuild that any plan has begun; each row begins with that plan's id. */
  public void addRows(Collection<Notes.Line> rows) throws IOException {
    state.done.add(rows);
  }

  public List<Notes.Line> noted(String word) {
    return own().filter(line -> line.field(0).equals(word)).map(line -> line.from(1)).toList();
  }

  public List<TopicPartition> notedPartitions(String word) {
    return noted(word).stream().map(Notes.Line::partition).distinct().toList();
  }

  /** By partition, the brokers that are rebuilt. */
  public Map<TopicPartition, Set<Integer>> rebuilt() {
    Map<TopicPartition, Set<Integer>> brokers = new HashMap<>();
    own()
        .filter(line -> line.text().matches("\\d\\w* \\S+ \\d+ \\d+"))
        .forEach(line ->
            brokers
                .computeIfAbsent(line.from(1).partition(), any -> new TreeSet<>())
                .addAll(line.ids(3)));
    return brokers;
  }

  private Stream<Notes.Line> own() {
    return state.done.lines().stream()
        .filter(line -> line.text().startsWith(planId + " "))
        .map(line -> line.from(1));
  }
}
