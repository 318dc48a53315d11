package org.logdiff.brokers.trial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.ConsumerGroups;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;

/**
 * One outage in which broker 2 misses tombstones, an ABORT, a COMMIT that an ABORT follows and a
 * COMMIT that nothing follows: each in several partitions, and all in {@code __consumer_offsets}.
 * It knows what consumers should get.
 */
final class ManyLosses {
  static final String KEY = "user-17";

  /** With one partition, whose key {@link #KEY} is deleted. */
  static final List<String> SMALL_TOPICS = List.of("foo", "single", "stale", "stopped");

  /** With three partitions, no load, and a COMMIT at the end of each. */
  static final String IDLE = "pay.in";

  private static final List<String> WIDE_TOPICS =
      List.of("deleted", "aborted", "committed", "stuck", "pasted");
  private static final List<String> IDLE_KEYS =
      List.of("a|b", "NULL", "it's $(here)", "schön 中", "", " ", "k1", "k2", "k3", "k4");
  private static final long WAIT_MS = 600_000;

  private final Stage stage;
  private final ConsumerGroups groups;
  private final Map<TopicPartition, Map<String, String>> truth = new LinkedHashMap<>();
  private final Map<String, String> groupOffsets = new TreeMap<>();

  ManyLosses(Stage stage, ConsumerGroups groups) {
    this.stage = stage;
    this.groups = groups;
  }

  static ClusterSettings settings(ClusterSettings release) {
    return release
        .forApplications()
        .with("min.insync.replicas", "2")
        .with("log.cleaner.backoff.ms", "1000")
        .with("producer.id.expiration.ms", "3000")
        .with("producer.id.expiration.check.interval.ms", "500");
  }

  /** Returns the partitions that are to be under load. */
  List<TopicPartition> createTopics() throws Exception {
    for (String topic : SMALL_TOPICS) {
      create(topic, 1);
    }
    for (String topic : WIDE_TOPICS) {
      create(topic, 2);
    }
    List<TopicPartition> loaded =
        truth.keySet().stream().filter(partition -> !partition.topic().equals("stale")).toList();
    create(IDLE, 3);
    // The name pay.in, taken for a regular expression, matches this one too.
    stage.createTopic("pay-in", 1, Map.of());
    return loaded;
  }

  private void create(String topic, int partitions) throws Exception {
    Map<String, String> config = Stage.compacted();
    config.remove("min.insync.replicas");
    if (topic.equals("aborted")) {
      config.put("max.compaction.lag.ms", "86400000");
    }
    stage.createTopic(topic, partitions, config);
    for (int partition = 0; partition < partitions; partition++) {
      truth.put(new TopicPartition(topic, partition), new HashMap<>());
    }
  }

  void provoke() throws Exception {
    for (TopicPartition partition : truth.keySet()) {
      write(partition, "kept", "1");
    }
    for (TopicPartition partition : deleting()) {
      write(partition, KEY, "anna@example.org");
    }
    for (String key : IDLE_KEYS) {
      int partition =
          stage
              .writer("plain", Map.of())
              .producer()
              .send(new ProducerRecord<>(IDLE, key, "old"))
              .get()
              .partition();
      // A run of deleted values looks like a lost segment, and would get the plan's question.
      write(new TopicPartition(IDLE, partition), "kept-" + IDLE_KEYS.indexOf(key), "1");
    }
    for (TopicPartition partition : of("committed", "stuck")) {
      write(partition, "session", "open");
    }
    for (String group : List.of("deleted", "aborted", "committed", "stuck")) {
      commit(group, 1);
    }
    stage.lead(ConsumerGroups.OFFSETS, 1);
    begin("aborted", of("aborted", "pasted"), "ghost", "999", "aborted", 999);
    begin("committed", of("committed"), "session", null, "committed", 2);
    begin("stuck", of("stuck"), "session", null, "stuck", 2);
    stage.stop(2);
    endAllWhileAway();
    cleanAway();
    stage.start(2);
    for (TopicPartition partition : all()) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    begin("aborted", of("aborted", "pasted"), "order", "paid", "next", 7);
    producer("aborted").commitTransaction();
    of("aborted", "pasted").forEach(partition -> truth.get(partition).put("order", "paid"));
    groupOffsets.put("next", "7");
    begin("committed", of("committed"), "ghost", "999", "next", 999);
    producer("committed").abortTransaction();
  }

  private void endAllWhileAway() throws Exception {
    for (TopicPartition partition : all()) {
      stage.awaitIsr(partition, 1, 3);
    }
    producer("aborted").abortTransaction();
    producer("committed").commitTransaction();
    producer("stuck").commitTransaction();
    of("committed", "stuck").forEach(partition -> truth.get(partition).remove("session"));
    for (TopicPartition partition : deleting()) {
      write(partition, KEY, null);
    }
    for (String key : IDLE_KEYS) {
      stage.writer("plain", Map.of()).producer().send(new ProducerRecord<>(IDLE, key, null)).get();
    }
    groups.delete("deleted");
    groupOffsets.put("deleted", "none");
    // A COMMIT is removed only once no record of its transaction is left.
    commit("committed", 3);
    commit("stuck", 3);
  }

  private void cleanAway() throws Exception {
    stage.cleanEagerly(ConsumerGroups.OFFSETS.topic());
    cleanAway(
        stage,
        all(),
        () -> {
          groups.commit("clock", System.currentTimeMillis());
          for (TopicPartition partition : of(IDLE, "stale")) {
            stage.fill(partition);
          }
        });
  }

  /** Writes to the partitions that have no load, so that their segments roll. */
  interface Filler {
    void fill() throws Exception;
  }

  /** Lets brokers 1 and 3 compact until they have no tombstone and no marker left. */
  static void cleanAway(Stage stage, List<TopicPartition> partitions, Filler filler)
      throws Exception {
    List<String> topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
    for (String topic : topics) {
      stage.rollQuickly(topic, true);
    }
    Waiting.until(
        "brokers 1 and 3 have no tombstone and no marker left",
        WAIT_MS,
        () -> {
          filler.fill();
          Thread.sleep(1000);
          for (TopicPartition partition : partitions) {
            if (!isCleaned(stage.log(partition, 1)) || !isCleaned(stage.log(partition, 3))) {
              return false;
            }
          }
          return true;
        });
    for (String topic : topics) {
      stage.rollQuickly(topic, false);
    }
    // As by default, so that the repair itself loses nothing if it is slow.
    for (String topic : topics) {
      stage.setTopic(topic, "delete.retention.ms", "86400000");
    }
  }

  private static boolean isCleaned(ReplicaLog log) {
    return log.batches().stream()
        .allMatch(batch ->
            !batch.transactional()
                && batch.records().stream().allMatch(record -> record.value() != null));
  }

  /** Commits a transaction in each partition of {@link #IDLE}. */
  void writeToIdleTopic() throws Exception {
    // As by default. The script takes no offset for a marker whose producer is forgotten.
    stage.control().setBrokers("producer.id.expiration.ms", "86400000");
    begin("idle", of(IDLE), "late", "1", "next", 7);
    producer("idle").commitTransaction();
    of(IDLE).forEach(partition -> truth.get(partition).put("late", "1"));
  }

  HarmJudge harmJudge() throws Exception {
    return new HarmJudge(stage, truth.keySet(), (partition, key) -> truth.get(partition).get(key));
  }

  /** Leaves a topic out from here on. */
  void forget(String topic) {
    truth.keySet().removeAll(of(topic));
  }

  /** With {@code __consumer_offsets}. */
  List<TopicPartition> all() {
    List<TopicPartition> all = new ArrayList<>(truth.keySet());
    all.add(ConsumerGroups.OFFSETS);
    return all;
  }

  /**
   * Makes a broker the leader of everything.
   *
   * @return the partitions of which consumers then do not get the truth
   */
  List<TopicPartition> wrongWithLeader(int broker, CheckedLoad load) throws Exception {
    List<TopicPartition> wrong = new ArrayList<>();
    for (TopicPartition partition : truth.keySet()) {
      stage.lead(partition, broker);
      Set<String> written = Set.copyOf(load.keysOf(partition));
      Map<String, String> state = stage.readCommitted(partition, broker).finalState();
      boolean hasLoad = state.keySet().containsAll(written);
      state.keySet().removeIf(key -> key.startsWith(CheckedLoad.KEY));
      if (!hasLoad || !state.equals(truth.get(partition))) {
        wrong.add(partition);
      }
    }
    stage.lead(ConsumerGroups.OFFSETS, broker);
    Map<String, String> told = new TreeMap<>();
    groupOffsets.keySet().forEach(group -> told.put(group, groups.committed(group)));
    if (!told.equals(groupOffsets)) {
      System.out.println("coordinator " + broker + " tells " + told + ", not " + groupOffsets);
      wrong.add(ConsumerGroups.OFFSETS);
    }
    return wrong;
  }

  private List<TopicPartition> deleting() {
    List<TopicPartition> partitions = new ArrayList<>(of("deleted"));
    SMALL_TOPICS.forEach(topic -> partitions.addAll(of(topic)));
    return partitions;
  }

  List<TopicPartition> of(String... topics) {
    return truth.keySet().stream().filter(each -> List.of(topics).contains(each.topic())).toList();
  }

  private void write(TopicPartition partition, String key, String value) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, value)));
    truth.get(partition).compute(key, (same, old) -> value);
  }

  private void commit(String group, long offset) throws Exception {
    groups.commit(group, offset);
    groupOffsets.put(group, Long.toString(offset));
  }

  /** There is no other way to name a group that nobody is in than the deprecated constructor. */
  @SuppressWarnings("removal")
  private void begin(
      String id, List<TopicPartition> partitions, String key, String value, String group, long at)
      throws Exception {
    KafkaProducer<String, String> producer = producer(id);
    producer.beginTransaction();
    for (TopicPartition each : partitions) {
      producer.send(new ProducerRecord<>(each.topic(), each.partition(), key, value)).get();
    }
    producer.sendOffsetsToTransaction(
        Map.of(Stage.FOO_0, new OffsetAndMetadata(at)), new ConsumerGroupMetadata(group));
  }

  private KafkaProducer<String, String> producer(String id) {
    return stage.writer(id, Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id)).producer();
  }
}
