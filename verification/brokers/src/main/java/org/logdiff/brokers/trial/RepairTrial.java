package org.logdiff.brokers.trial;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.Hold;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.ConsumerGroups;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;
import org.logdiff.samples.Samples;

/**
 * Carries out logdiff's advice on real brokers while an application runs: the two scripts, and the
 * commands that {@code --plan} prints, with the tools of the brokers' own release.
 *
 * <pre>RepairTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 */
public final class RepairTrial {
  private static final String WITH_ZOOKEEPER = "3.9.1";
  private static final String QUESTION = "Type ";
  private static final String ARGUMENTS = " \"$BOOTSTRAP_SERVER\" \"$COMMAND_CONFIG\"";

  private final Path work;
  private final Cluster cluster;
  private final Stage stage;
  private final ManyLosses losses;
  private final KafkaTools tools;
  private final List<String> passed = new ArrayList<>();
  private CheckedLoad load;
  private int copies;

  private RepairTrial(Path work, Cluster cluster, Stage stage, ConsumerGroups groups)
      throws IOException {
    this.work = work;
    this.cluster = cluster;
    this.stage = stage;
    losses = new ManyLosses(stage, groups);
    tools = new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
  }

  /** Exits with 1 at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    List<String> passed = new ArrayList<>();
    for (String release : releases(arguments)) {
      Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
      try (Cluster cluster = new Cluster(Files.createDirectory(work), settings(release))) {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
        cluster.formatAndStart();
        try (Stage stage = new Stage(cluster, new Truth());
            ConsumerGroups groups = new ConsumerGroups(cluster.bootstrapServers())) {
          RepairTrial trial = new RepairTrial(work, cluster, stage, groups);
          trial.run();
          trial.passed.forEach(what -> passed.add(release + ": " + what));
        }
      }
    }
    passed.forEach(System.out::println);
  }

  /** Those after the directory; by default this program's release, and one with ZooKeeper. */
  static List<String> releases(String[] arguments) {
    return arguments.length > 1
        ? List.of(arguments).subList(1, arguments.length)
        : List.of(KafkaRelease.current().version(), WITH_ZOOKEEPER);
  }

  static ClusterSettings settings(String release) {
    return ManyLosses.settings(
        release.equals(KafkaRelease.current().version())
            ? ClusterSettings.standard()
            : ClusterSettings.withZooKeeper(release));
  }

  private void run() throws Exception {
    stage.awaitCluster();
    load = new CheckedLoad(cluster.bootstrapServers(), losses.createTopics());
    tools.speedUp();
    losses.provoke();
    expect(losses.all(), losses.wrongWithLeader(2, load), "the partitions that broker 2 has wrong");
    pass("broker 2 leads " + losses.all().size() + " partitions, and serves each wrongly");
    refuseOtherCluster();
    refuseStaleScripts();
    try (HarmJudge harm = losses.harmJudge()) {
      writeTombstones();
      repairOnePartition();
      pasteCommands();
      rebuildOnDisk();
      repairAllInOneRound();
      repeatOnAnotherHost();
      harm.check("after all repairs");
    }
    pass("a consumer that was right before the repairs has got no wrong record");
    int written = load.finish();
    pass("no write of the application failed, and its consumer got all " + written + " records");
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      expect(List.of(), losses.wrongWithLeader(broker, load), "wrong with leader " + broker);
    }
    pass("consumers get the truth from each of the three leaders");
  }

  private void refuseOtherCluster() throws Exception {
    Path sample = Samples.directory().resolve("lost-tombstone");
    logdiff(
        "'%s'/kafka? -p foo-0 --remedy-script other.sh --plan-script other-plan.sh"
            .formatted(sample),
        1);
    tools.start("sh other.sh" + ARGUMENTS).ends(1, "but the replicas were of cluster");
    tools.start("bash other-plan.sh --execute").ends(1, "but the replicas were of cluster");
    pass("the scripts of another cluster refuse");
  }

  private void refuseStaleScripts() throws Exception {
    TopicPartition stale = new TopicPartition("stale", 0);
    compare("-t stale --remedy-script stale.sh --plan-script stale-plan.sh", 1);

    long last =
        stage
            .writer("plain", Map.of())
            .write(stale, List.of(KeyValue.of(ManyLosses.KEY, "new")))
            .get(0);
    tools.start("sh stale.sh" + ARGUMENTS).ends(1, "was written at offset " + last);
    expect(last + 1, stage.leaderLog(stale).logEndOffset(), "the end of " + stale);

    stage.control().createAgain(stale.topic());
    losses.forget(stale.topic());
    stage.awaitIsr(stale, 1, 2, 3);
    tools.start("sh stale.sh" + ARGUMENTS).ends(1, "the id of topic stale");
    tools.start("bash stale-plan.sh --execute").ends(1, "the id of topic stale");
    pass("stale scripts refuse: the key was written since; the topic was created again");
  }

  private void writeTombstones() throws Exception {
    compare("-t foo --remedy-script foo.sh", 1);
    tools.start("sh foo.sh" + ARGUMENTS).ends(0, "1 deletion written");
    compare("-t foo", 0);
    compare("-t " + ManyLosses.IDLE + " --remedy-script idle.sh", 1);
    losses.writeToIdleTopic();
    tools.start("sh idle.sh" + ARGUMENTS).ends(0, "and read back");
    compare("-t " + ManyLosses.IDLE, 0);
    pass("--remedy-script repairs a topic under load, and one whose logs end with a COMMIT");
  }

  private void repairOnePartition() throws Exception {
    TopicPartition single = new TopicPartition("single", 0);
    compare("-t single --plan-script single.sh", 1);
    stage.setTopic(single.topic(), "min.insync.replicas", "3");
    tools.start("bash single.sh").ends(1, "min.insync.replicas is 3");
    expect(2, stage.control().leader(single), "the leader after a run without --execute");
    tools.start("bash single.sh --execute").ends(1, "min.insync.replicas is 3");
    expect(List.of(1, 2, 3), stage.control().inSync(single), "the ISR after the refusal");
    pass("the plan's script refuses to go below min.insync.replicas");
    stage.setTopic(single.topic(), "min.insync.replicas", "2");
    tools.start("bash single.sh --execute").ends(0, "carried out");
    pass("run again, it goes on where it stopped");
  }

  private void pasteCommands() throws Exception {
    new PastedPlan(stage, tools, Path.of(System.getProperty("logdiff.launcher")))
        .carryOut(evidence() + "-t pasted", losses.of("pasted"));
    compare("-t pasted", 0);
    pass("the commands of --plan, as printed, repair a topic");
  }

  private void rebuildOnDisk() throws Exception {
    TopicPartition stopped = new TopicPartition("stopped", 0);
    stage.stop(2);
    stage.awaitIsr(stopped, 1, 3);
    tools.run(
        "kafka-topics.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --describe --topic stopped >stopped.txt");
    compare("-t stopped --config stopped.txt --plan-script stopped.sh", 1);
    tools.start("bash stopped.sh --execute").ends(1, "this was not confirmed");
    Running script = tools.start("bash stopped.sh --execute");
    goOnAfter(script, "Are copies of all these replicas saved?", this::saveCopies);
    if (Files.readString(work.resolve("stopped.sh")).contains("in case your statement is false")) {
      // A plan that rests on the operator's statement saves the stopped broker's values too.
      String export = "export kafka2 -p stopped-0 --latest --skip-open --out stopped-0.jsonl";
      goOnAfter(script, "Have you done it?", () -> logdiff(export, 0));
    }
    goOnAfter(script, "Is broker 2 stopped?", () -> {});
    String reset =
        script.until("f=cleaner-offset-checkpoint").lines().reduce("", (a, last) -> last);
    goOnAfter(
        script,
        "Are they moved",
        () -> {
          Files.move(stage.directory(stopped, 2), work.resolve("moved-away"));
          tools.run("BROKER_LOG_DIR=kafka2; " + reset);
        });
    goOnAfter(script, "run: logdiff start", () -> {});
    script.until("Start broker 2 now");
    stage.start(2);
    script.ends(0, "carried out");
    compare("-t stopped", 0);
    pass("the plan's script rebuilds the replica of a stopped broker on its disk");
    for (TopicPartition partition : losses.all()) {
      stage.awaitIsr(partition, 1, 2, 3);
      stage.lead(partition, 2);
    }
  }

  private interface ByHand {
    void run() throws Exception;
  }

  private static void goOnAfter(Running script, String question, ByHand work) throws Exception {
    String said = script.until(QUESTION);
    expect(true, said != null && said.contains(question), "the script asks: " + question);
    work.run();
    script.type("yes");
  }

  private void repairAllInOneRound() throws Exception {
    ClusterShape before = ClusterShape.of(stage.control());
    compare("--plan-script all.sh", 1);
    expect(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(work.resolve("all.sh"))),
        "the script's permissions");
    tools.start("bash all.sh").ends(0, "Nothing was changed");
    before.expectIn(stage.control(), "after a run without --execute");

    // The first batch has only the smallest partition, and the second has all others.
    Hold hold = new Hold(work, "taken-out2");
    Running script = tools.start(hold.variable() + "bash all.sh --execute");
    if (!hold.isReachedBy(script)) {
      // A plan that rests on the operator's statement saves broker 2's values, and the stuck
      // transaction keeps one of them out of that export.
      expect(
          true,
          cluster.release().needsZooKeeper()
              && script.hasSaid("could not export all values of " + ConsumerGroups.OFFSETS),
          "the script asks only for the values that it could not export");
      logdiff(
          "export kafka2 -p %s --isolation read_uncommitted --out offsets.jsonl"
              .formatted(ConsumerGroups.OFFSETS),
          0);
      script.type("yes");
      hold.await(script);
    }
    hold.kill();
    stage.awaitIsr(ConsumerGroups.OFFSETS, 1, 3);
    tools.start("bash all.sh --execute").ends(0, "carried out");
    before.expectIn(stage.control(), "after the repair");
    compare("", 0);
    tools.start("bash all.sh --execute").ends(0, "carried out");
    pass(
        "one script, killed between its two reassignments and run again, repairs all the rest;"
            + " replicas and settings are as before, and a comparison is clean");
  }

  /** A colleague runs the finished plan again, with an empty state directory and without input. */
  private void repeatOnAnotherHost() throws Exception {
    ClusterShape before = ClusterShape.of(stage.control());
    Map<Path, FileTime> created = creationTimes();
    tools
        .start("STATE_DIR=$PWD/other-host bash all.sh --execute")
        .ends(0, "Nothing is left to repair");
    expect(created, creationTimes(), "the times at which the replicas were created");
    before.expectIn(stage.control(), "after the finished plan");
    compare("", 0);
    pass("a finished plan, run again on another host, rebuilds nothing and leaves no change");
  }

  /** A broker writes partition.metadata once, when it creates the replica. */
  private Map<Path, FileTime> creationTimes() throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    for (TopicPartition partition : losses.all()) {
      for (int broker : Cluster.BROKERS) {
        Path file = stage.directory(partition, broker).resolve("partition.metadata");
        times.put(file, Files.getLastModifiedTime(file));
      }
    }
    return times;
  }

  private void saveCopies() throws Exception {
    Path saved = work.resolve("copies-" + ++copies);
    for (Server broker : cluster.brokers()) {
      for (TopicPartition partition : losses.all()) {
        Path to = Files.createDirectories(saved.resolve(broker.name()));
        Waiting.until(
            "a copy of " + partition,
            60_000,
            () -> copy(stage.directory(partition, broker.id), to.resolve(partition.toString())));
      }
    }
  }

  /** False if a cleaner removed a file meanwhile. */
  static boolean copy(Path from, Path to) throws IOException {
    DataFiles.delete(to);
    try {
      EvidenceCopy.copyTree(from, to);
      return true;
    } catch (NoSuchFileException | UncheckedIOException e) {
      return false;
    }
  }

  /** Of the brokers' directories, while they run. */
  private String compare(String options, int status) throws Exception {
    return logdiff(evidence() + options, status);
  }

  private String evidence() {
    // With ZooKeeper no file tells who was away, so the operator does.
    String known = cluster.release().needsZooKeeper() ? "--away kafka2 --no-unclean-election " : "";
    return "kafka1 kafka2 kafka3 " + known;
  }

  private String logdiff(String arguments, int status) throws Exception {
    return tools
        .start("'" + System.getProperty("logdiff.launcher") + "' " + arguments)
        .ends(status, "");
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }

  static void expect(Object expected, Object actual, String what) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException(what + ": " + actual + ", not " + expected);
    }
  }
}
