package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.PrintedPlan.commands;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Carries out the steps that leave an open transaction to its producer, its coordinator or its
 * owner, and reads the records. Broker 2 has the only replica of most topics, so the coordinators
 * skip their markers while it is down (KAFKA-20734). A topic's producer has the topic's name.
 *
 * <pre>OpenTransactionsTrial EMPTY_DIRECTORY</pre>
 */
public final class OpenTransactionsTrial implements AutoCloseable {
  private static final String STATE = "__transaction_state";
  private static final String ABORT_INTERVAL =
      "transaction.abort.timed.out.transaction.cleanup.interval.ms";

  /** Broker 3 coordinates these. It hardly ever looks for timeouts, and its log gets compacted. */
  private static final List<String> OF_BROKER_3 = List.of("late", "unknown", "undecided", "clock");

  private static final List<String> WITH_SKIPPED_COMMIT =
      List.of("wrong", "gone", "joined", "shared", "expiring", "unknown", "undecided");

  private static final int LONG_TIMEOUT_MS = 7_200_000;
  private static final int SHORT_TIMEOUT_MS = 60_000;

  /** logdiff gives a coordinator a minute beyond the timeout. */
  private static final long LATE_AFTER_MS = 70_000;

  private final Stage stage;
  private final KafkaTools tools;
  private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();

  private OpenTransactionsTrial(Path work, Stage stage) throws Exception {
    this.stage = stage;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
    tools.speedUp();
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    ClusterSettings settings =
        SecuredRepairTrial.settings(KafkaRelease.current().version())
            .with("transaction.state.log.num.partitions", "2")
            .with("transaction.max.timeout.ms", "" + LONG_TIMEOUT_MS)
            .with("producer.id.expiration.ms", "86400000")
            .with(ABORT_INTERVAL, "10000")
            .withBroker(3, ABORT_INTERVAL, "86400000");
    try (Cluster cluster = new Cluster(work, settings)) {
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth());
          OpenTransactionsTrial trial = new OpenTransactionsTrial(work, stage)) {
        stage.awaitCluster();
        trial.createTopics();
        trial.skipMarkers();
        long lateFromMs = trial.leaveTransactionsOpen();
        trial.commitLaterTransactions();
        trial.correctWrongOutcome();
        trial.askAboutLostRecords();
        trial.checkCoordinator(lateFromMs);
        trial.askCoordinator();
        trial.findOutcome();
        trial.decideWithoutCoordinator();
      }
    }
  }

  private void createTopics() throws Exception {
    stage
        .control()
        .createTopic(
            STATE,
            Map.of(0, List.of(1, 3), 1, List.of(3, 1)),
            Map.of("cleanup.policy", "compact", "min.insync.replicas", "2"));
    for (String topic :
        Stream.concat(
                WITH_SKIPPED_COMMIT.stream(), Stream.of("exposed", "running", "late", "other"))
            .toList()) {
      stage.control().createTopic(topic, Map.of(0, List.of(2)), Stage.compacted());
    }
    stage
        .control()
        .createTopic(
            "lost",
            Map.of(0, List.of(3, 2)),
            Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true"));
  }

  private void skipMarkers() throws Exception {
    write("lost", "first");
    for (String topic : WITH_SKIPPED_COMMIT) {
      begin(topic, "first", topic);
    }
    stage.stop(2);
    for (String topic : WITH_SKIPPED_COMMIT) {
      producer(topic).commitTransaction();
      awaitEnd(topic);
    }
    write("lost", "truncated");
    stage.stop(3);
    stage.start(2);
    stage.awaitIsr(partition("lost"), 2);
    write("lost", "later");
    stage.start(3);
    awaitCoordinators();
    stage.awaitIsr(partition("lost"), 2, 3);

    begin("shared", "aborted", "exposed");
    stage.stop(2);
    producer("shared").abortTransaction();
    awaitEnd("shared");
    stage.start(2);
    stage.awaitIsr(partition("lost"), 2, 3);
  }

  /** Leaves two transactions open, and returns when the coordinator of one counts as late. */
  private long leaveTransactionsOpen() throws Exception {
    stage.control().elect(new TopicPartition(STATE, 1), 3);
    begin("running", "first", "running");
    restart("late", 1000);
    begin("late", "abandoned", "late");
    return System.currentTimeMillis() + LATE_AFTER_MS;
  }

  /** One producer has only a committed transaction open, and the other also an aborted one. */
  private void commitLaterTransactions() throws Exception {
    begin("joined", "later", "joined");
    begin("shared", "later", "shared", "exposed");
    PrintedPlan plan = open("later", "joined", "shared", "exposed");
    plan.at("keep-committed-transaction", List.of("joined", "shared"), plan::type)
        .at("keep-shared-producer", List.of("exposed"), plan::type)
        .at(
            "commit-later-transaction",
            List.of("joined", "shared"),
            action -> {
              producer("joined").commitTransaction();
              producer("shared").commitTransaction();
            })
        .follow();
    expectKeys("joined", "first", "later");
    expectKeys("shared", "first", "later");
    expectKeys("exposed", "aborted", "later");
    expect(
        true,
        Files.readString(saved(plan, "exposed")).contains("aborted"),
        "whether the exposed record is saved");
    pass("the later COMMITs release all committed records, and the exposed record is saved");
  }

  /** A later ABORT hides two committed records, and the cleaner removes one of them. */
  private void correctWrongOutcome() throws Exception {
    for (String topic : List.of("wrong", "gone")) {
      begin(topic, "aborted", topic);
      producer(topic).abortTransaction();
      expectKeys(topic);
    }
    stage.rollQuickly("gone", true);
    Waiting.until(
        "the cleaner has removed the committed record",
        Server.WAIT_MS,
        () -> {
          stage.fill(partition("gone"));
          Thread.sleep(1000);
          return records(partition("gone"), 2).noneMatch(each -> each.key().equals("first"));
        });
    stage.rollQuickly("gone", false);
    PrintedPlan plan = plan("wrong", "-t wrong -t gone", cluster());
    String answer = Files.readString(plan.directory.resolve("plan.txt"));
    expect(true, answer.contains("gone-0"), "whether the answer names the other topic");
    plan.at(
            "correct-wrong-outcomes",
            List.of("wrong"),
            action -> {
              tools.set("SAVED", saved(plan, "wrong").toString());
              for (String command :
                  commands(plan.action("save-wrong-outcomes").at("/undo/0"), "undoCommands")) {
                plan.start(command).wantingAllKeys().ends(0, "");
              }
            })
        .follow();
    expectKeys("wrong", "first");
    pass("the command beside the save brings back the committed record, and not the aborted one");
  }

  private void askAboutLostRecords() throws Exception {
    String logDirs = "../kafka2 ../kafka3 ../kafka" + Cluster.CONTROLLER;
    PrintedPlan plan = plan("lost", "-t lost", logDirs);
    plan.at(
            "ask-about-lost-records",
            List.of("lost"),
            action -> {
              write("lost", "truncated");
              Files.write(
                  plan.directory.resolve("known"),
                  plan.report().at("/partitions/0/findings").findValuesAsText("fingerprint"));
            })
        .follow();
    expect(
        List.of(),
        plan("known", "-t lost --known ../lost/known", logDirs).types(),
        "the steps that are left");
    expectKeys("lost", "first", "later", "truncated");
    pass("after an unclean election, the fingerprint ends the question");
  }

  /** Broker 2 has no replica of the coordinators' log. */
  private void askCoordinator() throws Exception {
    PrintedPlan files = plan("files", "txns --open -t running", "../kafka2");
    files.at("ask-coordinator", List.of("running"), files::type).follow();
    open("running", "running")
        .at(
            "wait-for-transaction",
            List.of("running"),
            action -> producer("running").commitTransaction())
        .follow();
    expectKeys("running", "first");
    pass("the coordinator shows that a transaction runs, and it commits");
  }

  private void checkCoordinator(long lateFromMs) throws Exception {
    Thread.sleep(Math.max(0, lateFromMs - System.currentTimeMillis()));
    PrintedPlan plan = open("late", "late");
    plan.at(
            "check-coordinator",
            List.of("late"),
            action -> {
              List<String> commands = commands(action, "commands");
              expect(
                  "",
                  plan.start(commands.get(0)).ends(0, ""),
                  "the partitions below their minimum");
              String listed = plan.start(commands.get(1)).ends(0, "");
              expect(true, listed.matches("(?s).*" + idOf("late") + "[^\n]*Ongoing.*"), listed);
              stage.control().assign(new TopicPartition(STATE, 1), List.of(1, 3));
              stage.control().elect(new TopicPartition(STATE, 1), 1);
            })
        .follow();
    expectKeys("late");
    pass("another coordinator ends the transaction that the first has left open");
  }

  private void findOutcome() throws Exception {
    forgetOutcomes("unknown", "undecided");
    PrintedPlan plan = open("unknown", "unknown");
    plan.at(
            "find-outcome",
            List.of("unknown"),
            action -> {
              expect(
                  true,
                  Files.readString(saved(plan, "unknown")).contains("first"),
                  "whether the record is saved");
              plan.start("logdiff explain open-on-all-replicas").ends(0, "logdiff-repair commit");
              plan.start(
                      "logdiff-repair commit \"$BOOTSTRAP_SERVER\" \"$COMMAND_CONFIG\" unknown 0 0")
                  .ends(0, "Committed");
            })
        .follow();
    expectKeys("unknown", "first");
    pass("the owner knows what the coordinator has forgotten, and the COMMIT releases the record");
  }

  /** Each producer commits elsewhere, and compaction leaves only that entry of the coordinator. */
  private void forgetOutcomes(String... names) throws Exception {
    for (String name : names) {
      begin(name, "elsewhere", "other");
      producer(name).commitTransaction();
      awaitEnd(name);
    }
    stage.cleanEagerly(STATE);
    stage.rollQuickly(STATE, true);
    Waiting.until(
        "the coordinator's log is compacted",
        Server.WAIT_MS,
        () -> {
          stage.control().fence(idOf("clock"));
          Thread.sleep(1000);
          long entries = 0;
          for (int broker : List.of(1, 3)) {
            entries +=
                records(new TopicPartition(STATE, 1), broker)
                    .filter(
                        each -> Stream.of(names).anyMatch(name -> each.key().endsWith(idOf(name))))
                    .count();
          }
          return entries == 2L * names.length;
        });
    stage.setTopic(STATE, "segment.ms", "86400000");
  }

  /**
   * Both producers run a later transaction, and one times out while the coordinator cannot write.
   */
  private void decideWithoutCoordinator() throws Exception {
    begin("undecided", "later", "undecided");
    restart("expiring", SHORT_TIMEOUT_MS);
    begin("expiring", "later", "expiring");
    long timeoutAtMs = System.currentTimeMillis() + SHORT_TIMEOUT_MS;
    stage.stop(3);
    Thread.sleep(Math.max(0, timeoutAtMs - System.currentTimeMillis()));
    Map<String, CompletableFuture<Void>> commits = new HashMap<>();
    PrintedPlan plan = open("offline", "expiring", "undecided");
    plan.at(
            "decide-before-coordinator",
            List.of("undecided"),
            action -> commits.put("undecided", beginCommit("undecided")))
        .at(
            "commit-before-coordinator",
            List.of("expiring"),
            action -> commits.put("expiring", beginCommit("expiring")))
        .at(
            "restore-isr",
            List.of("expiring"),
            action -> {
              expect(2, commits.size(), "the commits that have begun before the broker returns");
              plan.start(commands(action, "commands").get(0)).ends(0, STATE);
              plan.start("logdiff start ../kafka3 --bootstrap-server \"$BOOTSTRAP_SERVER\"")
                  .ends(0, "");
              stage.start(3);
              awaitCoordinators();
            })
        .follow();
    commits.get("undecided").get();
    expectKeys("undecided", "first", "later");
    // The coordinator's check for timeouts can come first, and the step allows for that.
    if (commits.get("expiring").handle((none, failure) -> failure == null).get()) {
      expectKeys("expiring", "first", "later");
      pass("the commits that began before the broker returned release all committed records");
    } else {
      write("expiring", "first");
      expectKeys("expiring", "first");
      pass("one commit came after the timeout's ABORT, and its committed record is sent again");
    }
  }

  private CompletableFuture<Void> beginCommit(String name) {
    return CompletableFuture.runAsync(
        producer(name)::commitTransaction, task -> new Thread(task).start());
  }

  private PrintedPlan open(String name, String... topics) throws Exception {
    return plan(name, "txns --open -t " + String.join(" -t ", topics), cluster());
  }

  private PrintedPlan plan(String name, String command, String evidence) throws Exception {
    return new PrintedPlan(tools, stage.control(), name, command, evidence);
  }

  private String cluster() {
    return "--bootstrap-server " + stage.bootstrapServers();
  }

  private static Path saved(PrintedPlan plan, String topic) throws Exception {
    try (Stream<Path> files = Files.walk(plan.directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches(topic + "-0\\.[\\d-]+\\.jsonl"))
          .findAny()
          .orElseThrow(() -> new IllegalStateException("the plan has saved nothing of " + topic));
    }
  }

  private static TopicPartition partition(String topic) {
    return new TopicPartition(topic, 0);
  }

  /** Kafka takes the partition from the hash code of a transactional id. */
  private static String idOf(String name) {
    int partition = OF_BROKER_3.contains(name) ? 1 : 0;
    return ((name + "-0").hashCode() & 1) == partition ? name + "-0" : name + "-1";
  }

  private KafkaProducer<String, String> producer(String name) {
    return producers.containsKey(name) ? producers.get(name) : restart(name, LONG_TIMEOUT_MS);
  }

  private KafkaProducer<String, String> restart(String name, int timeoutMs) {
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "transactional.id",
                idOf(name),
                "transaction.timeout.ms",
                timeoutMs,
                "max.block.ms",
                3 * Server.WAIT_MS),
            new StringSerializer(),
            new StringSerializer());
    KafkaProducer<String, String> earlier = producers.put(name, producer);
    if (earlier != null) {
      earlier.close();
    }
    producer.initTransactions();
    return producer;
  }

  private void begin(String name, String key, String... topics) throws Exception {
    producer(name).beginTransaction();
    for (String topic : topics) {
      producer(name).send(new ProducerRecord<>(topic, key, "1")).get();
    }
  }

  private void write(String topic, String key) throws Exception {
    stage.writer("plain", Map.of()).producer().send(new ProducerRecord<>(topic, key, "1")).get();
  }

  private void awaitEnd(String name) throws Exception {
    Waiting.until(
        "the end of " + name,
        Server.WAIT_MS,
        () -> stage.control().isTransactionComplete(idOf(name)));
  }

  private void awaitCoordinators() throws Exception {
    for (int partition : List.of(0, 1)) {
      stage.awaitIsr(new TopicPartition(STATE, partition), 1, 3);
    }
  }

  private Stream<ReplicaLog.Entry> records(TopicPartition partition, int broker) throws Exception {
    return stage.log(partition, broker).batches().stream()
        .filter(batch -> batch.control() == null)
        .flatMap(batch -> batch.records().stream());
  }

  /** Waits until no transaction is open, and reads the committed records. */
  private void expectKeys(String topic, String... keys) throws Exception {
    TopicPartition partition = partition(topic);
    Waiting.until(
        "the consumers of " + topic + " are released",
        Server.WAIT_MS,
        () ->
            stage.control().latestOffset(partition, "read_committed")
                == stage.control().latestOffset(partition, "read_uncommitted"));
    expect(
        List.of(keys),
        stage.readCommitted(partition, stage.control().leader(partition)).withoutFiller().stream()
            .map(seen -> seen.key())
            .toList(),
        "the committed keys of " + topic);
  }

  private static void pass(String what) {
    System.out.println("PASSED: " + what);
  }

  @Override
  public void close() {
    producers.values().forEach(producer -> producer.close(Duration.ZERO));
  }
}
