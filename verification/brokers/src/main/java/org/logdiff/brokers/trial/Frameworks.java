package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.logdiff.brokers.application.ConnectWorker;
import org.logdiff.brokers.application.OrderStreams;
import org.logdiff.brokers.application.Orders;
import org.logdiff.brokers.application.ThreeLines;
import org.logdiff.brokers.stage.ClientProcess;
import org.logdiff.brokers.stage.Stage;

/** The running Streams applications and the Connect worker, and what is wrong in them. */
final class Frameworks implements AutoCloseable {
  final Orders orders;
  final ConnectWorker worker;

  private final Stage stage;
  private final ClientProcess streams;
  private final KafkaConsumer<String, String> reader;
  private final Map<String, String> results = new HashMap<>();
  private final Set<StreamsPast> running = EnumSet.noneOf(StreamsPast.class);
  private final ObjectMapper json = new ObjectMapper();

  /**
   * @param java the command that starts a JVM with RocksDB and the connector
   */
  Frameworks(Stage stage, List<String> java) throws IOException {
    this.stage = stage;
    orders = new Orders(stage.bootstrapServers());
    worker = new ConnectWorker(java, stage.bootstrapServers(), stage.aside());
    streams =
        new ClientProcess(
            Stream.concat(
                    java.stream(),
                    Stream.of(
                        "-Xmx768m",
                        OrderStreams.class.getName(),
                        stage.bootstrapServers(),
                        stage.aside().toString()))
                .toList(),
            stage.aside().resolve("streams.out"));
    reader =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest"),
            new StringDeserializer(),
            new StringDeserializer());
    reader.assign(List.of(new TopicPartition(Orders.RESULTS, 0)));
  }

  void stop(StreamsPast... applications) throws IOException {
    for (StreamsPast each : applications) {
      if (running.remove(each)) {
        streams.ask("stop", each.id());
      }
    }
  }

  /** Stops all instances that run, and starts them with empty state directories. */
  void restore(StreamsPast... applications) throws IOException {
    stop(applications);
    for (StreamsPast each : applications) {
      running.add(each);
      streams.ask(
          "start",
          each.id(),
          Integer.toString(each.instances),
          each.input(),
          each.isOptimized() ? "all" : "none");
    }
  }

  /** Once all input is processed, the entries that differ from the model, with what they have. */
  Map<String, String> wrongInStreams() throws Exception {
    Map<String, String> wrong = new TreeMap<>();
    for (StreamsPast each : running) {
      Map<String, String> truth = orders.truth(each.roles());
      ProductionCluster.await(
          each.id() + " has processed its input",
          () -> {
            Map<String, String> content = contentOf(each);
            Set<String> entries = new HashSet<>(truth.keySet());
            entries.addAll(content.keySet());
            entries.removeIf(entry -> Objects.equals(truth.get(entry), content.get(entry)));
            if (entries.stream()
                .anyMatch(entry ->
                    orders.isOfLastRound(entry)
                        || (entry.startsWith("finals/") && !content.containsKey(entry)))) {
              return false;
            }
            entries.forEach(entry -> wrong.put(each.id() + "/" + entry, content.get(entry)));
            return true;
          });
    }
    return wrong;
  }

  /** A window has one final result, so a second one is kept beside the first. */
  private Map<String, String> contentOf(StreamsPast application) throws IOException {
    Map<String, String> content =
        json.readerForMapOf(String.class).readValue(streams.ask("stores", application.id()));
    reader
        .poll(Duration.ofMillis(100))
        .forEach(record ->
            results.merge(
                record.key(),
                record.value(),
                (earlier, later) ->
                    record.key().contains("/finals/") ? earlier + "," + later : later));
    String prefix = application.id() + "/";
    results.keySet().stream()
        .filter(key -> key.startsWith(prefix))
        .forEach(key -> content.put(key.substring(prefix.length()), results.get(key)));
    return content;
  }

  /** Of three connectors, "dropped" was deleted, and "reset" was stopped and lost its offsets. */
  Map<String, String> wrongInConnect() throws Exception {
    Map<String, String> wrong = new TreeMap<>();
    String connectors = worker.ask("GET", "connectors", "");
    for (String name : FrameworksTrial.CONNECTORS) {
      if (connectors.contains(name) == name.equals("dropped")) {
        wrong.put("connect/connectors/" + name, connectors);
      } else if (connectors.contains(name)) {
        String offsets = worker.ask("GET", "connectors/" + name + "/offsets", "");
        if (offsets.contains("position") == name.equals("reset")) {
          wrong.put("connect/offsets/" + name, offsets);
        }
      }
    }
    long lines = stage.leaderLog(new TopicPartition(ThreeLines.TOPIC, 0)).logEndOffset();
    if (lines != (long) ThreeLines.COUNT * FrameworksTrial.CONNECTORS.size()) {
      wrong.put("connect/output/lines", Long.toString(lines));
    }
    return wrong;
  }

  void kill() {
    worker.close();
    streams.close();
  }

  @Override
  public void close() {
    kill();
    orders.close();
    reader.close();
  }
}
