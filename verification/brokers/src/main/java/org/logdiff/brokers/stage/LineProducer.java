package org.logdiff.brokers.stage;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Java client behind a {@link ForeignWriter}, run with the jars of an earlier release. */
final class LineProducer {
  private LineProducer() {}

  /** Takes the bootstrap servers, the transactional id and the transaction timeout in ms. */
  public static void main(String[] arguments) throws Exception {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers", arguments[0],
            "transactional.id", arguments[1],
            "transaction.timeout.ms", arguments[2],
            // The default since 4.0. Without it, a client waits for the broker that stopped last.
            "metadata.recovery.strategy", "rebootstrap",
            "max.block.ms", 240_000);
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      System.out.println("the Java client " + version());
      BufferedReader in =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        System.out.println(run(producer, line.split("\t", -1)));
      }
    }
  }

  /** The class that knows it is not in the same package in all releases. */
  private static String version() throws IOException {
    Properties release = new Properties();
    try (InputStream in =
        KafkaProducer.class.getResourceAsStream("/kafka/kafka-version.properties")) {
      release.load(in);
    }
    return release.getProperty("version");
  }

  private static String run(KafkaProducer<String, String> producer, String[] fields)
      throws Exception {
    switch (fields[0]) {
      case "begin" -> producer.beginTransaction();
      case "commit" -> producer.commitTransaction();
      case "abort" -> producer.abortTransaction();
      case "send" -> {
        ProducerRecord<String, String> record =
            new ProducerRecord<>(
                fields[1],
                Integer.valueOf(fields[2]),
                Long.valueOf(fields[3]),
                fields[4],
                fields.length > 5 ? fields[5] : null);
        return Long.toString(producer.send(record).get().offset());
      }
      default -> throw new IllegalArgumentException("no command " + fields[0]);
    }
    return "done";
  }
}
