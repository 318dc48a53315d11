package org.logdiff.brokers.trial;

import static org.logdiff.brokers.stage.Stage.FOO_0;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.scenario.SkippedMarkers;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Stops all brokers while transactions are open and one broker alone has records with acks=1, and
 * starts them as {@code logdiff start} says. The stops are those of {@link SkippedMarkers}, whose
 * starts in another order lose the markers.
 *
 * <pre>StartOrderTrial EMPTY_DIRECTORY</pre>
 */
public final class StartOrderTrial {
  private static final TopicPartition COORDINATOR = new TopicPartition("__transaction_state", 0);
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final Pattern ORDER = Pattern.compile("Bring up (.*?) before any other broker");

  private final Path work;
  private final Cluster cluster;
  private final Stage stage;

  private StartOrderTrial(Path work, Cluster cluster, Stage stage) {
    this.work = work;
    this.cluster = cluster;
    this.stage = stage;
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    try (Cluster cluster = new Cluster(work, new SkippedMarkers().settings())) {
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        stage.createTopic(FOO_0.topic(), 1, Map.of());
        stage.createTopic(CLICKS.topic(), 1, Map.of("min.insync.replicas", "2"));
        StartOrderTrial trial = new StartOrderTrial(work, cluster, stage);
        trial.afterCleanShutdown();
        trial.afterKill();
      }
    }
    System.out.println(
        "PASSED: the order keeps the markers and the tail; after a kill, the copy has the tail");
  }

  private void afterCleanShutdown() throws Exception {
    stage.writer("careful", Map.of()).write(CLICKS, List.of(KeyValue.of("k", "replicated")));
    OpenTransaction committed = stage.begin("TX1", "invoices");
    committed.write("a", "committed");
    OpenTransaction aborted = stage.begin("TX2", "refunds");
    aborted.write("b", "aborted");
    writeOnlyToBroker3("kept");
    stage.stop(3);

    LogdiffRun answer = askStart("clean");
    Matcher advised = ORDER.matcher(answer.json().toString());
    expect(true, advised.find(), "whether there is an order in " + answer.text());
    List<Integer> order =
        Stream.concat(
                Stream.of(advised.group(1).split(", then "))
                    .map(each -> Integer.valueOf(each.replace("broker ", ""))),
                Cluster.BROKERS.stream())
            .distinct()
            .toList();
    stage.start(order.get(0));
    stage.awaitIsr(COORDINATOR, order.get(0));
    stage.start(order.get(1));
    // This is the first moment at which the coordinator has its minimum ISR.
    stage.awaitIsr(COORDINATOR, order.get(0), order.get(1));
    committed.commit();
    aborted.abort();
    stage.write("c", "later");
    stage.start(order.get(2));
    expectOnEachBroker(FOO_0, "committed", "later");
    expectOnEachBroker(CLICKS, "replicated", "kept");
  }

  private void afterKill() throws Exception {
    writeOnlyToBroker3("copied");
    stage.kill(3);
    LogdiffRun answer = askStart("killed");
    expect(
        true,
        answer.json().toString().contains("truncates these records when broker 2 is elected"),
        "whether the loss is foretold in " + answer.text());
    KafkaTools tools =
        new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    tools.set("BACKUP_DIR", Files.createDirectory(work.resolve("backup")).toString());
    tools.set("BROKER_LOG_DIR", cluster.node(3).home().toString());
    for (JsonNode commands : answer.json().at("/plan/steps/0").findValues("commands")) {
      for (JsonNode command : commands) {
        tools.run(command.asText().replaceFirst("^logdiff ", "\"\\$LOGDIFF\" "));
      }
    }

    stage.start(3);
    stage.awaitIsr(FOO_0, 3);
    stage.start(2);
    stage.start(1);
    expectOnEachBroker(CLICKS, "replicated", "kept");
    tools
        .start("\"$LOGDIFF\" export backup/*/clicks-0 --isolation read_uncommitted")
        .ends(0, "\"copied\"");
  }

  private void writeOnlyToBroker3(String value) throws Exception {
    stage.stop(1);
    stage.stop(2);
    stage.awaitIsr(CLICKS, 3);
    stage
        .writer(value, Map.of("acks", "1", "enable.idempotence", false))
        .write(CLICKS, List.of(KeyValue.of("k", value)));
  }

  private LogdiffRun askStart(String name) throws Exception {
    return LogdiffRun.of(
        work,
        name,
        "-Xmx256m",
        List.of(
            "start",
            "kafka1",
            "kafka2",
            "kafka3",
            "--beside",
            "kafka100",
            "--json=" + name + ".json"));
  }

  private void expectOnEachBroker(TopicPartition partition, String... values) throws Exception {
    stage.awaitIsr(partition, 1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      stage.lead(partition, broker);
      expect(
          List.of(values),
          stage.readCommitted(partition, broker).records().stream()
              .map(seen -> seen.value())
              .toList(),
          "the committed records of " + partition + " on broker " + broker);
    }
  }
}
