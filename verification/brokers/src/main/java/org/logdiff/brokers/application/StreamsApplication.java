package org.logdiff.brokers.application;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.state.Stores;
import org.logdiff.brokers.stage.Stage;

/**
 * A Kafka Streams application that keeps topic foo as a table, exactly once. After a line on
 * standard input it stands still before its next commit, when the transaction has the changelog's
 * records and the group's offsets, so that it can be killed there.
 */
public final class StreamsApplication {
  public static final String ID = "carts";
  public static final String STORE = "items";

  private static volatile boolean standsStill;

  private StreamsApplication() {}

  /** Takes the bootstrap servers and the state directory. */
  public static void main(String[] arguments) throws IOException {
    Properties config = new Properties();
    config.put(StreamsConfig.APPLICATION_ID_CONFIG, ID);
    config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
    config.put(StreamsConfig.STATE_DIR_CONFIG, arguments[1]);
    config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
    config.put(StreamsConfig.producerPrefix("transaction.timeout.ms"), 40_000);
    config.put(StreamsConfig.consumerPrefix("session.timeout.ms"), 30_000);
    StreamsBuilder builder = new StreamsBuilder();
    builder.table(
        Stage.FOO_0.topic(),
        Consumed.with(Serdes.String(), Serdes.String()),
        Materialized.as(Stores.inMemoryKeyValueStore(STORE)));
    try (KafkaStreams streams = new KafkaStreams(builder.build(), config, new Clients())) {
      streams.start();
      BufferedReader in =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      while (in.readLine() != null) {
        standsStill = true;
        System.out.println("will stand still");
      }
      // A thread that stands still would keep an orderly close waiting.
      Runtime.getRuntime().halt(0);
    }
  }

  private static final class Clients extends DefaultKafkaClientSupplier {
    @Override
    public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
      return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()) {
        @Override
        public void commitTransaction() {
          if (standsStill) {
            System.out.println(config.get("transactional.id"));
            while (true) {
              LockSupport.park();
            }
          }
          super.commitTransaction();
        }
      };
    }
  }
}
