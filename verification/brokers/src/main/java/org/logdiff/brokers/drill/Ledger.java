package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Every record that a drill has written, and what may become of it. Keys never repeat. */
final class Ledger {
  static final Comparator<TopicPartition> BY_NAME =
      Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition);

  /** What a drill demands of a record in the end. */
  enum Fate {
    /** It is still in some file, so it must be served. */
    SERVED,
    /** A mishap has destroyed it, or it was never replicated. It may go if logdiff says so. */
    LOST,
    /** It is beyond the retention that its topic was meant to have, and may go. */
    EXPIRED,
    /** It was aborted, or its key was deleted, so it must not be served. */
    HIDDEN
  }

  record Entry(String topic, int partition, long offset, String key, String value, Fate fate) {
    TopicPartition topicPartition() {
      return new TopicPartition(topic, partition);
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  static Ledger read(Path file) throws IOException {
    Ledger ledger = new Ledger();
    ledger.entries.addAll(List.of(new ObjectMapper().readValue(file.toFile(), Entry[].class)));
    return ledger;
  }

  void write(Path file) throws IOException {
    new ObjectMapper().writeValue(file.toFile(), entries);
  }

  void add(Entry entry) {
    entries.add(entry);
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  List<Entry> of(TopicPartition partition) {
    return entries.stream().filter(entry -> entry.topicPartition().equals(partition)).toList();
  }

  List<TopicPartition> partitionsOf(String topic) {
    return entries.stream()
        .filter(entry -> entry.topic.equals(topic))
        .map(Entry::topicPartition)
        .distinct()
        .toList();
  }

  /** Changes the fate of those records that were to be served. */
  void decide(Fate fate, Predicate<Entry> which) {
    entries.replaceAll(old ->
        old.fate == Fate.SERVED && which.test(old)
            ? new Entry(old.topic, old.partition, old.offset, old.key, old.value, fate)
            : old);
  }

  /** Notes that no file has these offsets, both inclusive, any more. */
  void destroy(TopicPartition partition, long first, long last) {
    decide(
        Fate.LOST,
        entry ->
            entry.topicPartition().equals(partition)
                && entry.offset >= first
                && entry.offset <= last);
  }
}
