package org.logdiff.repair.writer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.cluster.Clients;

/** The leaders of a running cluster. Each client is created when it is first needed. */
public final class KafkaLeaders implements Leaders {
  private static final Duration POLL = Duration.ofMillis(100);

  private final Clients clients;
  private final Duration readTimeout;
  private final Map<IsolationLevel, KafkaConsumer<byte[], byte[]>> consumers =
      new EnumMap<>(IsolationLevel.class);
  private final Producers producers;
  private final Map<String, TopicRules> described = new HashMap<>();

  public KafkaLeaders(Clients clients, Duration readTimeout) {
    this(
        clients,
        readTimeout,
        settings ->
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
  }

  KafkaLeaders(
      Clients clients,
      Duration readTimeout,
      Function<Map<String, Object>, Producer<byte[], byte[]>> newProducer) {
    producers = new Producers(clients, newProducer);
    this.clients = clients;
    this.readTimeout = readTimeout;
  }

  @Override
  public Optional<TopicRules> describe(String topic) throws IOException {
    try {
      described.put(topic, ask(topic));
      return Optional.of(described.get(topic));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return Optional.empty();
      }
      throw new IOException("topic " + topic + " cannot be described", e.getCause());
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private TopicRules ask(String topic) throws ExecutionException, InterruptedException {
    TopicDescription description =
        clients
            .admin()
            .describeTopics(
                List.of(topic), new DescribeTopicsOptions().includeAuthorizedOperations(true))
            .allTopicNames()
            .get()
            .get(topic);
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    Map<String, String> settings = new HashMap<>();
    clients
        .admin()
        .describeConfigs(List.of(resource))
        .all()
        .get()
        .get(resource)
        .entries()
        .forEach(entry -> settings.put(entry.name(), entry.value()));
    // A broker that lists the operations at all lists Describe.
    Set<AclOperation> allowed = description.authorizedOperations();
    return new TopicRules(
        String.valueOf(description.topicId()),
        allowed == null || allowed.isEmpty() || allowed.contains(AclOperation.WRITE),
        settings);
  }

  private KafkaConsumer<byte[], byte[]> consumer(
      TopicPartition partition, IsolationLevel isolation) {
    KafkaConsumer<byte[], byte[]> consumer =
        consumers.computeIfAbsent(
            isolation, any -> clients.create(settings -> newConsumer(settings, isolation)));
    if (!consumer.assignment().contains(partition)) {
      consumer.assign(List.of(partition));
    }
    return consumer;
  }

  private KafkaConsumer<byte[], byte[]> newConsumer(
      Map<String, Object> settings, IsolationLevel isolation) {
    settings.remove("client.rack"); // a follower may be the wrong replica
    settings.put("client.id", settings.get("client.id") + "-" + isolation.id());
    settings.put("isolation.level", isolation.name().toLowerCase(Locale.ROOT));
    settings.put("enable.auto.commit", "false");
    settings.put("allow.auto.create.topics", "false");
    settings.put("auto.offset.reset", "none");
    // The next request on a connection waits for the fetch that the consumer has sent ahead.
    settings.put("fetch.max.wait.ms", "5");
    return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  @Override
  public long logStartOffset(TopicPartition partition) {
    return consumer(partition, IsolationLevel.READ_UNCOMMITTED)
        .beginningOffsets(List.of(partition))
        .get(partition);
  }

  @Override
  public OptionalLong offsetAt(TopicPartition partition, long timestampMs) {
    OffsetAndTimestamp found =
        consumer(partition, IsolationLevel.READ_UNCOMMITTED)
            .offsetsForTimes(Map.of(partition, timestampMs))
            .get(partition);
    return found == null ? OptionalLong.empty() : OptionalLong.of(found.offset());
  }

  @Override
  public long endOffset(TopicPartition partition, IsolationLevel isolation) {
    return consumer(partition, isolation).endOffsets(List.of(partition)).get(partition);
  }

  @Override
  public boolean awaitStable(TopicPartition partition, long offset, Duration patience)
      throws IOException {
    long startNanos = System.nanoTime();
    while (endOffset(partition, IsolationLevel.READ_COMMITTED) < offset) {
      if (System.nanoTime() - startNanos >= patience.toNanos()) {
        return false;
      }
      try {
        Thread.sleep(POLL.toMillis());
      } catch (InterruptedException e) {
        throw interrupted();
      }
    }
    return true;
  }

  @Override
  public void readAll(
      TopicPartition partition, IsolationLevel isolation, long from, long to, Consumer<Stored> into)
      throws IOException {
    if (from >= to) {
      return;
    }
    KafkaConsumer<byte[], byte[]> consumer = consumer(partition, isolation);
    consumer.seek(partition, from);
    long position = from;
    long movedNanos = System.nanoTime();
    while (position < to) {
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
        if (record.offset() < to) {
          into.accept(
              new Stored(
                  record.offset(),
                  record.leaderEpoch().orElse(0),
                  new Message(
                      record.key() == null ? null : Escaped.of(record.key()),
                      record.value(),
                      List.of(record.headers().toArray()),
                      record.timestamp())));
        }
      }
      if (consumer.position(partition) > position) {
        position = consumer.position(partition);
        movedNanos = System.nanoTime();
      } else if (System.nanoTime() - movedNanos > readTimeout.toNanos()) {
        throw new IOException(
            "%s could not be read up to offset %s. If the cluster is slow, set READ_TIMEOUT_MS above %s"
                .formatted(partition, to - 1, readTimeout.toMillis()));
      }
    }
  }

  @Override
  public Sent send(TopicPartition partition, List<Message> messages) throws IOException {
    return producers.send(
        partition, described.getOrDefault(partition.topic(), TopicRules.UNKNOWN), messages);
  }

  static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("the writer was interrupted");
  }

  @Override
  public void close() {
    producers.close();
    consumers.values().forEach(KafkaConsumer::close);
  }
}
