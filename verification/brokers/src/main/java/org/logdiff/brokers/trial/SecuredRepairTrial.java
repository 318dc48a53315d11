package org.logdiff.brokers.trial;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.logdiff.brokers.trial.LedgerLosses.ACCOUNTS;
import static org.logdiff.brokers.trial.LedgerLosses.LEDGER;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.application.RevertingOperator;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Hold;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Repairs a cluster with SASL_SSL and ACLs in two rounds, under a running application. The user
 * begins with an application's rights, an operator reverts the pause, and a run is killed.
 *
 * <pre>SecuredRepairTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 */
public final class SecuredRepairTrial {
  private static final TopicPartition REWRITTEN = new TopicPartition("keys-rewritten", 0);
  private static final TopicPartition DELETED = new TopicPartition("keys-deleted", 0);
  private static final String QUESTION = "Type yes to go on";
  private static final String FROM_CLUSTER =
      " --bootstrap-server \"$BOOTSTRAP_SERVER\" --command-config \"$COMMAND_CONFIG\" ";
  private static final String STATEMENT = " --away 2 --no-unclean-election";
  private static final String RATE = "follower.replication.throttled.rate";
  private static final int MEGABYTES = 6;

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final LedgerLosses losses;
  private final KeysOfAllBytes keys;
  private final List<TopicPartition> partitions = new ArrayList<>(List.of(REWRITTEN, DELETED));
  private final List<String> passed = new ArrayList<>();

  private SecuredRepairTrial(Path work, Stage stage, SecuredListener secured) throws Exception {
    this.work = work;
    this.stage = stage;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.logIn(secured.bootstrapServers(), secured.properties());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    losses = new LedgerLosses(stage);
    keys = new KeysOfAllBytes(stage.bootstrapServers());
    for (TopicPartition partition : partitions) {
      stage.createTopic(partition.topic(), 1, LedgerLosses.settings());
    }
    partitions.addAll(losses.partitions());
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    List<String> passed = new ArrayList<>();
    for (String release : RepairTrial.releases(arguments)) {
      Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
      try (Cluster cluster = new Cluster(Files.createDirectory(work), settings(release))) {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
        SecuredListener secured = new SecuredListener(cluster, work);
        cluster.formatAndStart();
        try (Stage stage = new Stage(cluster, new Truth())) {
          stage.awaitCluster();
          SecuredRepairTrial trial = new SecuredRepairTrial(work, stage, secured);
          trial.run();
          trial.passed.forEach(what -> passed.add(release + ": " + what));
        }
      }
    }
    passed.forEach(System.out::println);
  }

  /** A broker whose session expires on a busy machine loses its leaderships, which are compared. */
  static ClusterSettings settings(String release) {
    return RepairTrial.settings(release)
        .with(
            release.equals(KafkaRelease.current().version())
                ? "broker.session.timeout.ms"
                : "zookeeper.session.timeout.ms",
            "60000")
        .with("broker.heartbeat.interval.ms", "2000")
        .with("log.flush.offset.checkpoint.interval.ms", "60000")
        .with("log.flush.start.offset.checkpoint.interval.ms", "60000")
        .with("replica.high.watermark.checkpoint.interval.ms", "5000");
  }

  private void run() throws Exception {
    CheckedLoad load = new CheckedLoad(stage.bootstrapServers(), losses.partitions());
    tools.speedUp();
    provoke();
    expect(losses.partitions(), losses.wrongWithLeader(2, load), "wrong on broker 2");
    stage.lead(LEDGER.get(1), 3);
    String before = state();

    refuseWithClientRights();
    writeKeysOfAllBytes();
    expect(before, state(), "the cluster after the runs with too few rights");
    grant(AclOperation.ALTER_CONFIGS, "ledger", ACCOUNTS.topic());
    stage.control().allow(SecuredListener.USER, AclOperation.ALTER, null);
    stage.control().allow(SecuredListener.USER, AclOperation.ALTER_CONFIGS, null);
    try (HarmJudge harm = losses.harmJudge();
        RevertingOperator operator =
            new RevertingOperator(stage.control(), ACCOUNTS.topic(), tools.directory())) {
      // The first three changes reorder the replicas, elect the leaders, and pause accounts.
      Hold hold = new Hold(work, "after3");
      Running reverted = tools.start(hold.variable() + "bash first.sh --execute");
      hold.await(reverted);
      Waiting.until("the operator reverts the pause", 60_000, () -> operator.reversions() > 0);
      hold.release();
      reverted.ends(1, "compaction of accounts is no longer paused");
      expect(1, operator.reversions(), "the operator's reversions");
      pass("the script stops when an operator has reverted its pause");
      firstRound();
      secondRound();
      harm.expectNoEvent();
      expect(1, operator.reversions(), "the operator's reversions at the end");
      expect(false, operator.isPaused(), "whether the operator is still paused");
    }
    expect(before, state(), "the cluster after both rounds");
    pass("kafka-topics.sh --describe and the settings of topics and brokers are as at the start");
    pass("no write of the application failed, and it read all " + load.finish() + " records");
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      expect(List.of(), losses.wrongWithLeader(broker, load), "wrong with leader " + broker);
    }
    pass("the ledger is right with each of the three brokers as the leader");
  }

  private void provoke() throws Exception {
    losses.beforeOutage();
    // With ZooKeeper the outage begins a new leader epoch. A fetched replica that has no record of
    // the epoch before passes for a late copy, and the plan then asks about the keys.
    for (TopicPartition partition : List.of(REWRITTEN, DELETED)) {
      stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of("always-kept", "1")));
    }
    keys.write(REWRITTEN, "old");
    keys.write(DELETED, "old");
    stage.stop(2);
    for (TopicPartition partition : partitions) {
      stage.awaitIsr(partition, 1, 3);
    }
    losses.duringOutage();
    keys.write(REWRITTEN, null);
    keys.write(DELETED, null);
    ManyLosses.cleanAway(
        stage,
        partitions,
        () -> {
          stage.fill(REWRITTEN);
          stage.fill(DELETED);
        });
    stage.start(2);
    for (TopicPartition partition : partitions) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    losses.afterOutage();
    losses.writeMegabytes(MEGABYTES);
    stage.setTopic("ledger", "max.compaction.lag.ms", "86400000");
    stage.setTopic("ledger", "min.compaction.lag.ms", "60000");
  }

  private void refuseWithClientRights() throws Exception {
    grant(AclOperation.READ, "ledger", ACCOUNTS.topic(), REWRITTEN.topic(), DELETED.topic());
    grant(AclOperation.WRITE, "ledger", ACCOUNTS.topic(), REWRITTEN.topic());
    logdiff("-t ledger -t accounts --plan-script first.sh").ends(1, "");
    tools
        .start("bash first.sh --execute")
        .ends(1, "lacks the ACL DescribeConfigs on topic accounts, ledger");
    grant(AclOperation.DESCRIBE_CONFIGS, "*");
    String said = tools.start("bash first.sh --execute").ends(1, "has changed nothing");
    expect(
        List.of(
            "Alter on the cluster",
            "AlterConfigs on topic accounts",
            "AlterConfigs on topic ledger",
            "Describe on the cluster"),
        said.lines()
            .filter(line -> line.matches("  \\w+ on .*"))
            .map(String::strip)
            .sorted()
            .toList(),
        "the missing ACLs");
    pass("with an application's rights the plan's script names the ACLs that are missing");
  }

  private void writeKeysOfAllBytes() throws Exception {
    String run = " \"$BOOTSTRAP_SERVER\" \"$COMMAND_CONFIG\"";
    logdiff("-t keys-rewritten --remedy-script rewritten.sh --quiet" + STATEMENT).ends(1, "");
    logdiff("-t keys-deleted --remedy-script deleted.sh --quiet" + STATEMENT).ends(1, "");
    tools.start("sh deleted.sh" + run).ends(1, "Write on topic keys-deleted");
    grant(AclOperation.WRITE, DELETED.topic());

    keys.write(REWRITTEN, "new");
    tools.start("sh rewritten.sh" + run + " >rewritten.txt 2>&1").ends(1, "");
    Set<String> seen =
        Pattern.compile("(?md)^  keys-rewritten-0: (.*) was written at offset \\d+$")
            .matcher(Files.readString(work.resolve("rewritten.txt"), ISO_8859_1))
            .results()
            .map(match ->
                Pattern.compile("\\\\x(..)")
                    .matcher(match.group(1))
                    .replaceAll(hex ->
                        Matcher.quoteReplacement(
                            Character.toString(Integer.parseInt(hex.group(1), 16)))))
            .collect(Collectors.toSet());
    Set<String> writable = new HashSet<>(keys.all());
    expect(true, writable.contains("back\\"), "whether back\\ is among the keys to write");
    expect(writable, seen, "the keys whose new value is reported");
    expect(Set.of(), keys.deletedIn(REWRITTEN), "the tombstones over new values");

    tools.start("sh deleted.sh" + run).ends(0, writable.size() + " deletions written");
    expect(writable, keys.deletedIn(DELETED), "the tombstones");
    pass(writable.size() + " keys of all byte values are deleted, unless they have a new value");
  }

  /** No replica is known to be correct, and nobody answers the question about keys. */
  private void firstRound() throws Exception {
    String said =
        tools
            .start("TOPIC_NAMESPACE=kafka bash first.sh --execute")
            .ends(1, "nothing is rebuilt without the answer");
    expect(false, said.contains(QUESTION), "whether the first round wants a confirmation");
    expect(List.of(1, 3, 2), stage.control().replicas(ACCOUNTS), "the replicas after round one");
    pass(
        "the first round pauses the operator and compaction, moves leaders, backs up, and asks about keys");
  }

  private void secondRound() throws Exception {
    // A full first screen leaves out the command, which must wait for the rebuild.
    logdiff("-t ledger -t accounts --plan --plan-script second.sh" + STATEMENT)
        .ends(1, "--add-config max.compaction.lag.ms=86400000,min.compaction.lag.ms=60000");
    pass("a comparison finds the pause in force, and prints the command with the earlier lags");

    Hold hold = new Hold(work, "taken-out1");
    Running script = tools.start(hold.variable() + "bash second.sh --execute --throttle 256K");
    // Broker 2 has missed a marker there, so export cannot tell which values were committed.
    script.until("could not export all values of ledger-0");
    script.until(QUESTION);
    tools.run(
        "\"$LOGDIFF\" export kafka2 -p ledger-0 --isolation read_uncommitted --out ledger-0.jsonl");
    script.type("yes");
    hold.await(script);
    hold.kill();
    stage.awaitIsr(ACCOUNTS, 1, 3);
    expect(List.of(1, 3), stage.control().replicas(ACCOUNTS), "the replicas at the kill");
    expect(true, stage.control().brokerConfig(2).containsKey(RATE), "whether it is throttled");

    Running again = tools.start("bash second.sh --execute");
    again.until("Waiting until broker 2 is in the ISR");
    long startMs = System.currentTimeMillis();
    stage.awaitIsr(ACCOUNTS, 1, 2, 3);
    long seconds = (System.currentTimeMillis() - startMs) / 1000;
    String said = again.ends(0, "The plan is carried out");
    expect(false, said.contains(QUESTION), "whether the second round asks anything");
    pass(
        "killed between its two reassignments and run again, the second round copies %d MB at 256 KiB/s in %d s, compares and restores"
            .formatted(MEGABYTES, seconds));
  }

  private Running logdiff(String options) throws Exception {
    return tools.start("\"$LOGDIFF\"" + FROM_CLUSTER + options);
  }

  private void grant(AclOperation operation, String... topics) throws Exception {
    for (String topic : topics) {
      stage.control().allow(SecuredListener.USER, operation, topic);
    }
  }

  /** As an administrator sees it. The order within an ISR has no meaning. */
  private String state() throws Exception {
    String described =
        tools.run(
            "kafka-topics.sh --describe --topic '.*' --bootstrap-server "
                + stage.bootstrapServers());
    List<Map<String, String>> settings = new ArrayList<>();
    for (TopicPartition partition : partitions) {
      settings.add(stage.control().topicConfig(partition.topic()));
    }
    for (int broker : Cluster.BROKERS) {
      settings.add(stage.control().brokerConfig(broker));
    }
    return Pattern.compile("(?<=Isr: )[\\d,]+")
            .matcher(described)
            .replaceAll(
                isr -> Stream.of(isr.group().split(",")).sorted().collect(Collectors.joining(",")))
        + settings;
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }
}
