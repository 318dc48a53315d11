package org.logdiff.brokers.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.ForeignWriter;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Transactions end while their partitions have no leader, and the coordinator skips their markers
 * (KAFKA-20734). The three brokers are only stopped cleanly and started again.
 */
public final class SkippedMarkers implements Scenario {
  private static final TopicPartition COORDINATOR = new TopicPartition("__transaction_state", 0);
  private static final int TIMEOUT_MS = 900_000;

  /** A committed record and its marker precede the two records of the affected transaction. */
  private static final long FIRST_OFFSET = 2;

  /**
   * One producer, which writes to one partition.
   *
   * @param isCommit the outcome whose marker is skipped
   * @param goesOn whether a transaction with the opposite outcome follows
   */
  public record Application(
      String id, TopicPartition partition, boolean isCommit, boolean goesOn, boolean isOldClient) {}

  public static final List<Application> APPLICATIONS =
      List.of(
          new Application("payments", new TopicPartition("foo", 0), false, true, false),
          new Application("refunds", new TopicPartition("foo", 1), false, false, false),
          new Application("invoices", new TopicPartition("foo", 2), true, false, false),
          new Application("legacy", new TopicPartition("foo", 3), false, true, true),
          new Application("accounts", new TopicPartition("table", 0), true, true, false));

  @Override
  public String name() {
    return "skipped-markers";
  }

  @Override
  public String title() {
    return "the coordinator wrote no markers to partitions without a leader, so all replicas lack them";
  }

  /** With Kafka's default minimum ISR, the coordinator's partition has two eligible leaders. */
  @Override
  public ClusterSettings settings() {
    return ClusterSettings.standard().forApplications().with("transaction.state.log.min.isr", "2");
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createTopic("foo", 4, Map.of("cleanup.policy", "delete"));
    stage.createTopic("table", 1, Map.of("cleanup.policy", "compact"));
    List<OpenTransaction> open = new ArrayList<>();
    for (Application application : APPLICATIONS) {
      if (application.isOldClient()) {
        stage.startProducer(ForeignWriter.Library.JAVA_3_9, application.id(), TIMEOUT_MS);
      }
      write(stage, application, "TX1", "order-1").commit();
      open.add(write(stage, application, "TX2", "order-2", "order-3"));
    }
    for (int broker : Cluster.BROKERS) {
      stage.stop(broker);
    }
    stage.keepLogDirs("all-stopped");
    stage.start(1);
    stage.start(2);
    stage.awaitIsr(COORDINATOR, 1, 2);
    for (int i = 0; i < open.size(); i++) {
      open.get(i).endWithoutMarker(APPLICATIONS.get(i).isCommit());
    }
    for (Application application : APPLICATIONS) {
      Waiting.until(
          "the transaction of " + application.id() + " is complete",
          Server.WAIT_MS,
          () -> stage.control().isTransactionComplete(application.id()));
    }
    stage.start(3);
    stage.awaitIsr(COORDINATOR, 1, 2, 3);
    for (Application application : APPLICATIONS) {
      goOn(stage, application);
    }
    stage.keepLogLines(".*(can be skipped|startTimeMs|Kafka version|\\b(foo|table)-0\\b).*");
    Truth truth = stage.truth();
    truth.verdict("wrong on all replicas");
    truth.fact(
        "Brokers 1, 2 and 3 were stopped cleanly in this order while each producer's TX2 was open. `stages/all-stopped` has the log dirs of that time.");
    truth.fact(
        "Brokers 1 and 2 were started, and each TX2 ended. Only broker 3 could lead foo and table, so the coordinator skipped the markers. `stages/logs` has its log lines.");
    truth.fact(
        "After broker 3 was started, the marker of TX3 gave TX2 the wrong outcome in foo-0, foo-3 and table-0. TX2 is still open in foo-1 and foo-2.");
  }

  private static void goOn(Stage stage, Application application) throws Exception {
    stage.awaitIsr(application.partition(), 1, 2, 3);
    if (!application.goesOn()) {
      stage
          .writer("plain", Map.of())
          .write(application.partition(), List.of(KeyValue.of("order-4", "plain")));
    } else if (application.isCommit()) {
      write(stage, application, "TX3", "order-4").abort();
    } else {
      write(stage, application, "TX3", "order-4").commit();
    }
    stage.awaitReplicated(application.partition(), 1, 2, 3);
    stage
        .truth()
        .finding(
            "marker-lost-on-all-replicas",
            Truth.ALL_BROKERS,
            "partition",
            application.partition().toString(),
            "offset",
            FIRST_OFFSET);
  }

  private static OpenTransaction write(
      Stage stage, Application application, String name, String... keys) throws Exception {
    OpenTransaction transaction = stage.begin(application.id() + "-" + name, application.id());
    for (String key : keys) {
      transaction.write(application.partition(), List.of(KeyValue.of(key, name)));
    }
    return transaction;
  }

  @Override
  public void confirm(Truth truth) {
    for (Application application : APPLICATIONS) {
      for (int broker : Cluster.BROKERS) {
        Expectation seen =
            new Expectation(
                truth.view(application.partition().toString(), broker, "read_committed"));
        if (application.goesOn()) {
          seen.nothingOpen().key("order-2", application.isCommit() ? null : "TX2");
        } else {
          seen.lastStableOffset(FIRST_OFFSET);
        }
      }
    }
  }
}
