package org.logdiff.brokers.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.campaign.PartitionWriter.Kind;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** Topics with different settings and assignments, and a writer for each of their partitions. */
final class Workload implements AutoCloseable {
  static final long DELETE_RETENTION_MS = 1000;
  static final String GROUP = "readers";
  static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);

  /** The partitions of a topic take these in turn. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.ACKS_ALL,
          Kind.ACKS_ALL,
          Kind.ACKS_ALL,
          Kind.ACKS_ALL,
          Kind.ACKS_ALL,
          Kind.ACKS_ALL,
          Kind.ACKS_ONE,
          Kind.ACKS_ONE,
          Kind.TRANSACTIONS,
          Kind.TRANSACTIONS,
          Kind.TRANSACTIONS,
          Kind.TRANSACTIONS_WITH_OFFSETS,
          Kind.TRANSACTIONS_THAT_TIME_OUT);

  record Topic(boolean isCompacted, int replicas, int minIsr, boolean allowsUnclean) {
    String name() {
      return "%s.rf%d.min%d%s"
          .formatted(
              isCompacted ? "compact" : "delete",
              replicas,
              minIsr,
              allowsUnclean ? ".unclean" : "");
    }

    Map<String, String> settings() {
      Map<String, String> settings =
          new HashMap<>(
              Map.of(
                  "min.insync.replicas",
                  "" + minIsr,
                  "unclean.leader.election.enable",
                  "" + allowsUnclean));
      if (isCompacted) {
        settings.putAll(
            Map.of(
                "cleanup.policy",
                "compact",
                "segment.ms",
                "1000",
                "min.cleanable.dirty.ratio",
                "0.01",
                "delete.retention.ms",
                "" + DELETE_RETENTION_MS));
      }
      return settings;
    }
  }

  private final Site site;
  private final int scale;
  private final List<PartitionWriter> writers = new ArrayList<>();
  private final Map<Kind, KafkaProducer<String, String>> shared = new EnumMap<>(Kind.class);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ConsumerGroupMetadata group;

  /**
   * @param scale multiplies the number of partitions
   */
  Workload(Site site, Random random, int scale) throws Exception {
    this.scale = scale;
    this.site = site;
    List<NewTopic> topics = new ArrayList<>();
    for (boolean isCompacted : List.of(true, false)) {
      for (int replicas = 2; replicas <= 3; replicas++) {
        for (int minIsr = 1; minIsr <= 2; minIsr++) {
          topics.add(withWriters(new Topic(isCompacted, replicas, minIsr, false), random));
        }
      }
      topics.add(withWriters(new Topic(isCompacted, 3, 1 + random.nextInt(2), true), random));
    }
    site.admin().createTopics(topics).all().get();
    // These requests have Kafka create the coordinators' topics.
    site.admin().listConsumerGroupOffsets(GROUP).all().get();
    site.admin().fenceProducers(List.of("first")).all().get();
    site.settle();
    shared.put(Kind.ACKS_ALL, producer(Map.of("acks", "all", "linger.ms", 100)));
    shared.put(Kind.ACKS_ONE, producer(Map.of("acks", "1", "linger.ms", 100)));
    try (KafkaConsumer<String, String> consumer = Readers.consumer(site, "group.id", GROUP)) {
      group = consumer.groupMetadata();
    }
  }

  private NewTopic withWriters(Topic topic, Random random) {
    Map<Integer, List<Integer>> assignment = new TreeMap<>();
    for (int number = 0; number < KINDS.size() * scale; number++) {
      assignment.put(number, Outage.shuffled(Cluster.BROKERS, random).subList(0, topic.replicas));
      writers.add(
          new PartitionWriter(
              this, topic, number, KINDS.get(number % KINDS.size()), random.nextLong()));
    }
    return new NewTopic(topic.name(), assignment).configs(topic.settings());
  }

  KafkaProducer<String, String> producer(Map<String, Object> own) {
    Map<String, Object> settings =
        new HashMap<>(
            Map.of(
                "bootstrap.servers",
                site.cluster.bootstrapServers(),
                "max.block.ms",
                20_000,
                "request.timeout.ms",
                15_000,
                "delivery.timeout.ms",
                20_000,
                "reconnect.backoff.ms",
                1000,
                "retry.backoff.ms",
                300,
                "metadata.recovery.strategy",
                "rebootstrap",
                "enable.metrics.push",
                false,
                "metric.reporters",
                ""));
    settings.putAll(own);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  KafkaProducer<String, String> shared(Kind kind) {
    return shared.get(kind);
  }

  ConsumerGroupMetadata group() {
    return group;
  }

  boolean accepts(TopicPartition partition, int minIsr) {
    TopicPartitionInfo state = site.partitions().get(partition);
    return Site.hasLeader(state) && state.isr().size() >= minIsr;
  }

  boolean hasCoordinators() {
    return Stream.of("__transaction_state", "__consumer_offsets")
        .allMatch(topic -> accepts(new TopicPartition(topic, 0), 1));
  }

  List<TopicPartition> partitions() {
    return writers.stream().map(writer -> writer.partition).toList();
  }

  /** All writers take one step at the same time. */
  void round() throws Exception {
    inAll(PartitionWriter::step);
  }

  private void inAll(Consumer<PartitionWriter> action) throws Exception {
    for (Future<Object> done :
        threads.invokeAll(
            writers.stream()
                .map(writer -> Executors.callable(() -> action.accept(writer)))
                .toList())) {
      done.get();
    }
  }

  /** Afterwards the coordinator has completed every transaction, so no consumer should be stuck. */
  void finish() throws Exception {
    inAll(PartitionWriter::endTransaction);
    Waiting.until(
        "all transactions have ended",
        Server.WAIT_MS,
        () -> {
          Thread.sleep(DELETE_RETENTION_MS);
          List<String> open =
              site.admin().listTransactions().all().get().stream()
                  .filter(each ->
                      !Set.of(
                              TransactionState.EMPTY,
                              TransactionState.COMPLETE_COMMIT,
                              TransactionState.COMPLETE_ABORT)
                          .contains(each.state()))
                  .map(TransactionListing::transactionalId)
                  .toList();
          site.admin().fenceProducers(open).all().get();
          return open.isEmpty();
        });
  }

  /** By the name of the partition. */
  Map<String, List<Recording.Write>> writes() {
    Map<String, List<Recording.Write>> writes = new TreeMap<>();
    writers.forEach(writer -> writes.put(writer.partition.toString(), writer.writes));
    writes.put(
        OFFSETS.toString(),
        writers.stream().flatMap(writer -> writer.offsetCommits.stream()).toList());
    return writes;
  }

  @Override
  public void close() {
    threads.shutdownNow();
    writers.forEach(PartitionWriter::crash);
    shared.values().forEach(producer -> producer.close(Duration.ZERO));
  }
}
