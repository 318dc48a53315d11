package org.logdiff.brokers.stage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * A transactional producer of another library than this program's, in a process of its own.
 *
 * <p>The process first says which library it is. Then it answers each line with one: {@code begin},
 * {@code commit} and {@code abort} when they are done, and {@code send TOPIC PARTITION TIMESTAMP
 * KEY [VALUE]} with the record's offset.
 */
public final class ForeignWriter implements TransactionalWriter {
  /** Both speak the transaction protocol before KIP-890, whatever the brokers offer. */
  public enum Library {
    JAVA_3_9,
    LIBRDKAFKA;

    private List<String> command() {
      if (this == JAVA_3_9) {
        return ClientProcess.java(KafkaRelease.old("3.9.1"), LineProducer.class);
      }
      String python = System.getProperty("logdiff.python");
      if (python == null) {
        throw new IllegalStateException(
            "no Python with librdkafka: install python3-confluent-kafka, and run tools/capture-samples");
      }
      return List.of(python, "verification/brokers/src/main/python/librdkafka_producer.py");
    }
  }

  private final Truth truth;
  private final String transactionalId;
  private final ClientProcess process;
  private String transaction;

  ForeignWriter(Stage stage, Library library, String transactionalId, int timeoutMs, Path log)
      throws IOException {
    this.truth = stage.truth();
    this.transactionalId = transactionalId;
    List<String> command = new ArrayList<>(library.command());
    command.addAll(List.of(stage.bootstrapServers(), transactionalId, Integer.toString(timeoutMs)));
    process = new ClientProcess(command, log);
    truth.event(
        "producer %s started: %s, transaction.timeout.ms=%d"
            .formatted(transactionalId, process.answer(), timeoutMs));
  }

  @Override
  public String transactionalId() {
    return transactionalId;
  }

  @Override
  public void begin(String name) throws IOException {
    transaction = name;
    process.ask("begin");
  }

  @Override
  public List<Long> write(TopicPartition partition, List<KeyValue> records) throws IOException {
    List<Long> offsets = new ArrayList<>();
    for (KeyValue record : records) {
      long timestampMs = System.currentTimeMillis();
      long offset =
          Long.parseLong(
              process.ask(
                  "send",
                  partition.topic(),
                  Integer.toString(partition.partition()),
                  Long.toString(timestampMs),
                  record.value() == null ? record.key() : record.key() + "\t" + record.value()));
      offsets.add(offset);
      truth.produced(
          new Truth.Produced(
              partition.toString(),
              offset,
              timestampMs,
              record.key(),
              record.value(),
              transaction));
    }
    return offsets;
  }

  @Override
  public void commit() throws IOException {
    process.ask("commit");
  }

  @Override
  public void abort() throws IOException {
    process.ask("abort");
  }

  @Override
  public void abandon() {
    process.close();
  }
}
