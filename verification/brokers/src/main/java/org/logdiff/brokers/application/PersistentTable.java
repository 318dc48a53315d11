package org.logdiff.brokers.application;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.Stage;

/**
 * A Kafka Streams application that keeps topic foo as a table in RocksDB. It answers each key on
 * standard input with that key's value in the store, and closes in order after an empty line.
 */
public final class PersistentTable {
  private static final long WAIT_MS = 240_000;

  private PersistentTable() {}

  /** Takes the bootstrap servers and the state directory. */
  public static void main(String[] arguments) throws Exception {
    Properties config = new Properties();
    config.put(StreamsConfig.APPLICATION_ID_CONFIG, StreamsApplication.ID);
    config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
    config.put(StreamsConfig.STATE_DIR_CONFIG, arguments[1]);
    config.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 200);
    // A restarted instance then need not wait for the session of its former self to end.
    config.put(StreamsConfig.mainConsumerPrefix("group.instance.id"), "only");
    StreamsBuilder builder = new StreamsBuilder();
    builder.table(
        Stage.FOO_0.topic(),
        Consumed.with(Serdes.String(), Serdes.String()),
        Materialized.as(StreamsApplication.STORE));
    try (KafkaStreams streams = new KafkaStreams(builder.build(), config)) {
      streams.start();
      BufferedReader in =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String key = in.readLine(); key != null && !key.isEmpty(); key = in.readLine()) {
        Waiting.until("Streams runs", WAIT_MS, () -> streams.state() == KafkaStreams.State.RUNNING);
        System.out.println(
            streams
                .store(
                    StoreQueryParameters.fromNameAndType(
                        StreamsApplication.STORE,
                        QueryableStoreTypes.<String, String>keyValueStore()))
                .get(key));
      }
    }
    System.out.println("closed");
  }
}
