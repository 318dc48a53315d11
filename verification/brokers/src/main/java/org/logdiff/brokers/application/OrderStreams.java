package org.logdiff.brokers.application;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/**
 * Runs instances of Streams applications, exactly once and with one standby. Each sums a table of
 * {@link Orders} by region, and counts clicks in sessions and in suppressed time windows.
 *
 * <p>It takes the lines {@code start ID INSTANCES TOPIC OPTIMIZATION}, {@code stop ID} and {@code
 * stores ID}, with tabs between the fields, and answers each with one line of JSON.
 */
public final class OrderStreams {
  public static final List<String> STORES =
      List.of("orders", "sums", "visits", "windows", "final-store");

  private final String bootstrapServers;
  private final Path directory;
  private final Map<String, List<KafkaStreams>> running = new HashMap<>();
  private int starts;

  private OrderStreams(String bootstrapServers, Path directory) {
    this.bootstrapServers = bootstrapServers;
    this.directory = directory;
  }

  /** Takes the bootstrap servers, and the parent of the state directories. */
  public static void main(String[] arguments) throws IOException {
    OrderStreams host = new OrderStreams(arguments[0], Path.of(arguments[1]));
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ObjectMapper json = new ObjectMapper();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split("\t", -1);
      Map<String, String> answer = new TreeMap<>();
      switch (words[0]) {
        case "start" -> host.start(words[1], Integer.parseInt(words[2]), words[3], words[4]);
        case "stop" -> host.running.remove(words[1]).forEach(KafkaStreams::close);
        default -> host.running.get(words[1]).forEach(instance -> readStores(instance, answer));
      }
      System.out.println(json.writeValueAsString(answer));
    }
    Runtime.getRuntime().halt(0);
  }

  /** Each start has empty state directories, and so restores all stores. */
  private void start(String id, int instances, String topic, String optimization) {
    for (int i = 0; i < instances; i++) {
      Properties config = new Properties();
      config.put("application.id", id);
      config.put("bootstrap.servers", bootstrapServers);
      config.put("state.dir", directory.resolve("start-" + ++starts).toString());
      config.put("topology.optimization", optimization);
      config.put("processing.guarantee", "exactly_once_v2");
      config.put("num.standby.replicas", instances - 1);
      config.put("statestore.cache.max.bytes", 0);
      config.put("commit.interval.ms", 2000);
      config.put("poll.ms", 1000);
      config.put("consumer.fetch.max.wait.ms", 2000);
      config.put("producer.transaction.timeout.ms", 120_000);
      config.put("enable.metrics.push", false);
      config.put("metric.reporters", "");
      config.put("main.consumer.session.timeout.ms", 20_000);
      config.put("default.key.serde", Serdes.StringSerde.class);
      config.put("default.value.serde", Serdes.StringSerde.class);
      KafkaStreams instance = new KafkaStreams(topology(id, topic, config), config);
      instance.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.REPLACE_THREAD);
      running.computeIfAbsent(id, any -> new ArrayList<>()).add(instance);
      instance.start();
    }
  }

  private static Topology topology(String id, String topic, Properties config) {
    StreamsBuilder builder = new StreamsBuilder();
    builder
        .<String, String>table(topic, Materialized.as("orders"))
        .groupBy(
            (key, order) -> KeyValue.pair(Orders.regionOf(order), order), Grouped.as("regions"))
        .aggregate(
            () -> "0",
            (region, order, sum) -> Long.toString(Long.parseLong(sum) + Orders.amountOf(order)),
            (region, order, sum) -> Long.toString(Long.parseLong(sum) - Orders.amountOf(order)),
            Materialized.as("sums"))
        .toStream()
        .selectKey((region, sum) -> id + "/totals/" + region)
        .to(Orders.RESULTS);
    KGroupedStream<String, String> clicks =
        builder.<String, String>stream(Orders.CLICKS)
            .groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
    clicks
        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofHours(2)))
        .count(Materialized.as("visits"));
    clicks
        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(Orders.WINDOW_MS)))
        .count(Materialized.as("windows"))
        .suppress(
            Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()).withName("final"))
        .toStream()
        .map((window, count) ->
            KeyValue.pair(
                id + "/finals/" + window.key() + "@" + window.window().start(), count.toString()))
        .to(Orders.RESULTS);
    return builder.build(config);
  }

  /** Adds entries such as {@code standby/sums/north}, or nothing while tasks move or restore. */
  private static void readStores(KafkaStreams instance, Map<String, String> into) {
    Map<String, String> entries = new HashMap<>();
    try {
      for (ThreadMetadata thread : instance.metadataForLocalThreads()) {
        thread.activeTasks().forEach(task -> readStore(instance, task, "active", entries));
        thread.standbyTasks().forEach(task -> readStore(instance, task, "standby", entries));
      }
    } catch (InvalidStateStoreException e) {
      return;
    }
    if (instance.state() == KafkaStreams.State.RUNNING) {
      into.putAll(entries);
    }
  }

  private static void readStore(
      KafkaStreams instance, TaskMetadata task, String role, Map<String, String> into) {
    String input = task.topicPartitions().iterator().next().topic();
    if (input.equals(Orders.CLICKS)) {
      try (var all =
          store(instance, "visits", QueryableStoreTypes.<String, Long>sessionStore())
              .fetch(null, null)) {
        all.forEachRemaining(each ->
            into.merge(
                role + "/visits/" + each.key.key(),
                each.value.toString(),
                (one, other) -> one + "," + other));
      }
      return;
    }
    String name = input.endsWith("-repartition") ? "sums" : "orders";
    try (var all =
        store(instance, name, QueryableStoreTypes.<String, String>keyValueStore()).all()) {
      all.forEachRemaining(each -> into.put(role + "/" + name + "/" + each.key, each.value));
    }
  }

  private static <T> T store(KafkaStreams instance, String name, QueryableStoreType<T> type) {
    return instance.store(StoreQueryParameters.fromNameAndType(name, type).enableStaleStores());
  }
}
