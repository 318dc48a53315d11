package org.logdiff.brokers.trial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;

/**
 * An outage in which broker 2 misses an ABORT in both partitions of {@code ledger}, and a tombstone
 * in {@code accounts}. It knows what consumers should get.
 */
final class LedgerLosses {
  static final TopicPartition ACCOUNTS = new TopicPartition("accounts", 0);
  static final List<TopicPartition> LEDGER =
      List.of(new TopicPartition("ledger", 0), new TopicPartition("ledger", 1));

  private final Stage stage;
  private final Map<TopicPartition, Map<String, String>> truth = new LinkedHashMap<>();

  LedgerLosses(Stage stage) throws Exception {
    this.stage = stage;
    stage.createTopic("ledger", LEDGER.size(), settings());
    stage.createTopic(ACCOUNTS.topic(), 1, settings());
    LEDGER.forEach(partition -> truth.put(partition, new HashMap<>()));
    truth.put(ACCOUNTS, new HashMap<>());
  }

  static Map<String, String> settings() {
    Map<String, String> settings = Stage.compacted();
    settings.remove("min.insync.replicas");
    return settings;
  }

  List<TopicPartition> partitions() {
    return List.copyOf(truth.keySet());
  }

  HarmJudge harmJudge() throws Exception {
    return new HarmJudge(stage, partitions(), (partition, key) -> truth.get(partition).get(key));
  }

  void beforeOutage() throws Exception {
    for (TopicPartition partition : partitions()) {
      write(partition, "balance", "100");
    }
    write(ACCOUNTS, "closed", "anna@example.org");
    begin("ghost", "999");
  }

  void duringOutage() throws Exception {
    payments().abortTransaction();
    write(ACCOUNTS, "closed", null);
  }

  /** Broker 2 takes the next COMMIT for that of the aborted transaction. */
  void afterOutage() throws Exception {
    begin("order", "paid");
    payments().commitTransaction();
    LEDGER.forEach(partition -> truth.get(partition).put("order", "paid"));
  }

  /** Gives a rebuild of {@link #ACCOUNTS} something to copy. */
  void writeMegabytes(int count) throws Exception {
    for (int i = 0; i < 10 * count; i++) {
      write(ACCOUNTS, "statement-" + i, "x".repeat(100_000));
    }
  }

  /** Makes a broker the leader, and returns the partitions that consumers then read wrongly. */
  List<TopicPartition> wrongWithLeader(int broker, CheckedLoad load) throws Exception {
    List<TopicPartition> wrong = new ArrayList<>();
    for (TopicPartition partition : partitions()) {
      stage.lead(partition, broker);
      Set<String> written = Set.copyOf(load.keysOf(partition));
      Map<String, String> state = stage.readCommitted(partition, broker).finalState();
      boolean hasLoad = state.keySet().containsAll(written);
      state.keySet().removeIf(key -> key.startsWith(CheckedLoad.KEY));
      if (!hasLoad || !state.equals(truth.get(partition))) {
        wrong.add(partition);
      }
    }
    return wrong;
  }

  private void write(TopicPartition partition, String key, String value) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, value)));
    truth.get(partition).compute(key, (same, old) -> value);
  }

  private void begin(String key, String value) throws Exception {
    payments().beginTransaction();
    for (TopicPartition each : LEDGER) {
      payments().send(new ProducerRecord<>(each.topic(), each.partition(), key, value)).get();
    }
  }

  private KafkaProducer<String, String> payments() {
    return stage
        .writer("payments", Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "payments"))
        .producer();
  }
}
