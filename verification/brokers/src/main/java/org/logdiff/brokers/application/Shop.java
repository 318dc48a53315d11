package org.logdiff.brokers.application;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.Entities.Change;

/** An application with one producer for each topic, and a model of all that it has committed. */
public final class Shop implements AutoCloseable {
  /** The partition for which all groups commit offsets. */
  public static final TopicPartition INPUT = new TopicPartition("events", 0);

  /** How the application writes a topic. */
  public enum Mode {
    PLAIN,
    BINARY_KEYS,
    TRANSACTIONS,
    TRANSACTIONS_WITH_OFFSETS
  }

  public record Topic(String name, int replicationFactor, Mode mode) {}

  private final String bootstrapServers;
  private final List<Topic> topics;
  private final List<Entities> model;
  private final Map<String, EntityProducer> producers = new HashMap<>();
  private final Map<String, String> transactionalIds = new HashMap<>();
  private final Random random = new Random(1);
  private final Set<String> valuesSent = new HashSet<>();
  private int recordsSent;

  public Shop(String bootstrapServers, List<Topic> topics, List<Entities> model) {
    this.bootstrapServers = bootstrapServers;
    this.topics = topics;
    this.model = model;
  }

  public List<Entities> model() {
    return model;
  }

  /** The keys that exist now, with their values. */
  public synchronized Map<TopicPartition, Map<String, String>> truth() {
    return model.stream().collect(Collectors.toMap(Entities::partition, Entities::byKey));
  }

  public synchronized int recordsSent() {
    return recordsSent;
  }

  /** Whether this process has sent a value. */
  public synchronized boolean hasSent(String value) {
    return valuesSent.contains(value);
  }

  /** One round of ordinary traffic in all topics, in which one transaction in eight aborts. */
  public synchronized void round() throws Exception {
    for (Topic topic : topics) {
      if (isTransactional(topic) && random.nextInt(8) == 0) {
        begin(topic.name(), entities -> entities.round(random)).end(false);
      }
      begin(topic.name(), entities -> entities.round(random)).end(true);
    }
  }

  /** Commits changes in all topics. */
  public synchronized void write(Function<Entities, List<Change>> changes) throws Exception {
    for (Topic topic : topics) {
      begin(topic.name(), changes).end(true);
    }
  }

  /** Sends changes to each partition of a topic, and returns the producer that has to end them. */
  public synchronized EntityProducer begin(String name, Function<Entities, List<Change>> changes)
      throws Exception {
    Topic topic = topics.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
    EntityProducer producer =
        producers.computeIfAbsent(
            name,
            any ->
                new EntityProducer(
                    bootstrapServers, isTransactional(topic) ? transactionalId(name) : null));
    List<Change> all =
        model.stream()
            .filter(each -> each.topic().equals(name))
            .flatMap(each -> changes.apply(each).stream())
            .toList();
    all.forEach(change -> valuesSent.add(change.value()));
    producer.begin(all);
    recordsSent += all.size();
    if (topic.mode() == Mode.TRANSACTIONS_WITH_OFFSETS) {
      producer.addOffset(name + "-app", INPUT);
    }
    return producer;
  }

  public synchronized String transactionalId(String topic) {
    return transactionalIds.getOrDefault(topic, topic + "-writer");
  }

  /** From now on, a producer with this id writes the topic. */
  public synchronized void useTransactionalId(String topic, String id) {
    Optional.ofNullable(producers.remove(topic)).ifPresent(EntityProducer::close);
    transactionalIds.put(topic, id);
  }

  private static boolean isTransactional(Topic topic) {
    return topic.mode() == Mode.TRANSACTIONS || topic.mode() == Mode.TRANSACTIONS_WITH_OFFSETS;
  }

  /** Closes the producers. A later write starts new ones with the same transactional ids. */
  @Override
  public synchronized void close() {
    producers.values().forEach(EntityProducer::close);
    producers.clear();
  }
}
