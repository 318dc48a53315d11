package org.logdiff.repair.writer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.logdiff.analysis.command.usage.DirectoryUsage.Records;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.cluster.Clients;

/** The leaders of a running cluster. Each client is created when it is first needed. */
public final class KafkaLeaders implements Leaders {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final String LARGEST_RECORD_BYTES = Integer.toString(32 << 20);

  /** A large value may have been within max.message.bytes only with the codec of its producer. */
  private static final List<String> CODECS = List.of("gzip", "zstd", "lz4", "snappy", "none");

  private final Clients clients;
  private final Duration readTimeout;
  private final Map<IsolationLevel, KafkaConsumer<byte[], byte[]>> consumers =
      new EnumMap<>(IsolationLevel.class);
  private final Function<Map<String, Object>, Producer<byte[], byte[]>> newProducer;
  private final Map<String, Producer<byte[], byte[]>> producersByCodec = new HashMap<>();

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
    this.newProducer = newProducer;
    this.clients = clients;
    this.readTimeout = readTimeout;
  }

  @Override
  public Optional<TopicRules> describe(String topic) throws IOException {
    try {
      return Optional.of(ask(topic));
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
  public void read(
      TopicPartition partition, IsolationLevel isolation, long from, long to, Records into)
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
        if (record.offset() < to && record.key() != null) {
          into.accept(
              record.offset(),
              new Message(
                  Escaped.of(record.key()),
                  record.value(),
                  List.of(record.headers().toArray()),
                  record.timestamp()));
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
    String usualCodec = clients.setting("compression.type").orElse(CODECS.getFirst());
    Sent first = send(partition, messages, usualCodec);
    List<Long> offsets = new ArrayList<>(first.offsets());
    Optional<String> failure = first.failure();
    for (int i = 0; i < messages.size() && failure.isEmpty(); i++) {
      for (String codec : CODECS) {
        if (offsets.get(i) == REJECTED && failure.isEmpty() && !codec.equals(usualCodec)) {
          Sent again = send(partition, List.of(messages.get(i)), codec);
          offsets.set(i, again.offsets().get(0));
          failure = again.failure();
        }
      }
    }
    if (failure.isEmpty() && offsets.contains(REJECTED)) {
      failure =
          Optional.of(
              "the record of key %s is too large with every codec. Raise the topic's max.message.bytes, or have the application send that key"
                  .formatted(messages.get(offsets.indexOf(REJECTED)).key()));
    }
    return new Sent(offsets, failure);
  }

  /** A record that is too large is {@link #REJECTED}, and is no failure. */
  private Sent send(TopicPartition partition, List<Message> messages, String codec)
      throws IOException {
    Producer<byte[], byte[]> producer =
        producersByCodec.computeIfAbsent(
            codec,
            any ->
                clients.create(settings -> newProducer.apply(producerSettings(settings, codec))));
    List<Future<RecordMetadata>> answers = new ArrayList<>();
    AtomicReference<String> failure = new AtomicReference<>();
    for (int i = 0; i < messages.size() && failure.get() == null; i++) {
      Message message = messages.get(i);
      try {
        answers.add(
            producer.send(
                new ProducerRecord<>(
                    partition.topic(),
                    partition.partition(),
                    message.timestampMs(),
                    Escaped.bytes(message.key()),
                    message.value(),
                    message.headers()),
                (written, problem) -> note(problem, message, failure)));
      } catch (KafkaException e) {
        note(e, message, failure);
      }
    }
    producer.flush();
    List<Long> offsets = new ArrayList<>(Collections.nCopies(messages.size(), REJECTED));
    for (int i = 0; i < answers.size(); i++) {
      try {
        offsets.set(i, answers.get(i).get().offset());
      } catch (ExecutionException e) {
        offsets.set(i, e.getCause() instanceof RecordTooLargeException ? REJECTED : UNACKNOWLEDGED);
        note(e.getCause(), messages.get(i), failure);
      } catch (InterruptedException e) {
        throw interrupted();
      }
    }
    return new Sent(offsets, Optional.ofNullable(failure.get()));
  }

  private static void note(Throwable problem, Message message, AtomicReference<String> failure) {
    if (problem != null && !(problem instanceof RecordTooLargeException)) {
      failure.compareAndSet(null, "key " + message.key() + " has failed with " + problem);
    }
  }

  private Map<String, Object> producerSettings(Map<String, Object> settings, String codec) {
    settings.put("acks", "all");
    // A duplicate of a record would be taken for a producer's.
    if (clients.setting("enable.idempotence").orElse("").equalsIgnoreCase("false")) {
      settings.put("retries", "0");
    } else {
      settings.put("enable.idempotence", "true");
      settings.remove("retries");
      settings.remove("max.in.flight.requests.per.connection");
    }
    settings.put("compression.type", codec);
    settings.put(
        "client.id", settings.get("client.id") + (producersByCodec.isEmpty() ? "" : "-" + codec));
    settings.putIfAbsent("max.request.size", LARGEST_RECORD_BYTES);
    settings.putIfAbsent("linger.ms", "50");
    return settings;
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("the writer was interrupted");
  }

  @Override
  public void close() {
    producersByCodec.values().forEach(Producer::close);
    consumers.values().forEach(KafkaConsumer::close);
  }
}
