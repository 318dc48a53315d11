package org.logdiff.brokers.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.drill.Ledger.Fate;

/** Writes records in batches of five, and enters each into the ledger. */
final class Application implements AutoCloseable {
  private static final int BATCH_RECORDS = 5;
  static final int SUPERSEDED = 50;

  private final Ledger ledger;
  private final KafkaProducer<String, String> producer;

  Application(Site cluster, Ledger ledger) {
    this(cluster, ledger, Map.of());
  }

  Application(Site cluster, Ledger ledger, Map<String, Object> further) {
    this.ledger = ledger;
    Map<String, Object> settings = new HashMap<>(further);
    settings.put("bootstrap.servers", cluster.bootstrapServers());
    settings.put("linger.ms", 10_000);
    settings.put("max.block.ms", Site.WAIT_MS);
    settings.put("delivery.timeout.ms", (int) Site.WAIT_MS);
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  void write(TopicPartition partition, int records) throws Exception {
    write(partition, records, Duration.ZERO, Fate.SERVED);
  }

  /**
   * @param age how far back their timestamps lie
   */
  void write(TopicPartition partition, int records, Duration age, Fate fate) throws Exception {
    for (int written = 0; written < records; written += BATCH_RECORDS) {
      int firstNumber = ledger.of(partition).size();
      List<String> keys = new ArrayList<>();
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (int i = 0; i < Math.min(BATCH_RECORDS, records - written); i++) {
        keys.add(partition + "/" + (firstNumber + i));
        sent.add(send(partition, age, keys.get(i), valueOf(keys.get(i))));
      }
      producer.flush();
      for (int i = 0; i < keys.size(); i++) {
        long offset = sent.get(i).get().offset();
        String key = keys.get(i);
        ledger.add(
            new Ledger.Entry(
                partition.topic(),
                partition.partition(),
                offset,
                key,
                content(valueOf(key), headers(partition)),
                fate));
      }
    }
  }

  /**
   * Writes 50 keys twice, and enough other records to close their segments. Until the cleaner has
   * removed the first 50 offsets, the judge finds those records twice.
   */
  void writeTwice(TopicPartition partition, Duration age) throws Exception {
    for (int i = 0; i < SUPERSEDED; i++) {
      writeOldValue(partition, i, age);
    }
    write(partition, SUPERSEDED + 30, age, Fate.SERVED);
  }

  /** Writes a value that the ledger does not have, for a key that is written again later. */
  void writeOldValue(TopicPartition partition, int key, Duration age) throws Exception {
    Future<RecordMetadata> sent = send(partition, age, partition + "/" + key, "x".repeat(80));
    producer.flush();
    sent.get();
  }

  /** Every third transaction is aborted. The producer must have a transactional id. */
  void writeTransactions(TopicPartition partition, int transactions) throws Exception {
    writeTransactions(
        partition, IntStream.range(0, transactions).mapToObj(i -> i % 3 != 1).toList());
  }

  /**
   * @param outcomes for each transaction, whether it is committed
   */
  void writeTransactions(TopicPartition partition, List<Boolean> outcomes) throws Exception {
    producer.initTransactions();
    for (boolean commits : outcomes) {
      producer.beginTransaction();
      write(partition, BATCH_RECORDS, Duration.ZERO, commits ? Fate.SERVED : Fate.HIDDEN);
      if (commits) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }
  }

  /** The producer must have a transactional id. */
  void leaveTransactionOpen(TopicPartition partition) throws Exception {
    producer.initTransactions();
    producer.beginTransaction();
    write(partition, BATCH_RECORDS, Duration.ZERO, Fate.HIDDEN);
  }

  /** Aborts the open transaction, and leaves the next one open. */
  void abortAndBeginAgain(TopicPartition partition) throws Exception {
    producer.abortTransaction();
    producer.beginTransaction();
    write(partition, BATCH_RECORDS, Duration.ZERO, Fate.HIDDEN);
  }

  /** Writes a tombstone for the key of a record. */
  void delete(Ledger.Entry entry) throws Exception {
    Future<RecordMetadata> sent = send(entry.topicPartition(), Duration.ZERO, entry.key(), null);
    producer.flush();
    sent.get();
    ledger.decide(Fate.HIDDEN, entry::equals);
  }

  /** Writes a record again, or a tombstone if the record must not be served. */
  void writeAgain(Ledger.Entry entry) throws Exception {
    String value = entry.fate() == Fate.HIDDEN ? null : valueOf(entry.key());
    Future<RecordMetadata> sent = send(entry.topicPartition(), Duration.ZERO, entry.key(), value);
    producer.flush();
    sent.get();
  }

  private Future<RecordMetadata> send(
      TopicPartition partition, Duration age, String key, String value) {
    long timestamp = System.currentTimeMillis() - age.toMillis();
    return producer.send(
        new ProducerRecord<>(
            partition.topic(), partition.partition(), timestamp, key, value, headers(partition)));
  }

  /** With what a form of export could take for a separator. */
  private static String valueOf(String key) {
    int padding = key.startsWith(PreparedClusters.IMAGES) ? 150_000 : 48;
    return "value of " + key + " a<|>b\t\u20ac\\ " + "x".repeat(padding);
  }

  private static List<Header> headers(TopicPartition partition) {
    return partition.topic().equals(PreparedClusters.ORDERS.topic())
        ? List.of(new RecordHeader("a:b", "1,2".getBytes(UTF_8)), new RecordHeader("none", null))
        : List.of();
  }

  /** What the ledger has as the value of a record; null for a tombstone. */
  static String content(String value, Iterable<Header> headers) {
    if (value == null) {
      return null;
    }
    StringBuilder content = new StringBuilder(value);
    headers.forEach(
        header -> content.append(' ').append(header.key()).append(Arrays.toString(header.value())));
    return content.toString();
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
