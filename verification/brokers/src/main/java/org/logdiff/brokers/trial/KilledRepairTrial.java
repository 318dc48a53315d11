package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.Hold;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Kills a throttled repair at each step, and before and after each change. The operator then runs
 * the same script, makes a new plan, or gives up. Each kill has its own topic. The three ways take
 * turns, and with {@code all} each point is tried with each of them.
 *
 * <pre>KilledRepairTrial EMPTY_DIRECTORY [3.9.1] [all] [POINT...]</pre>
 *
 * A {@link Hold} says how points are named.
 */
public final class KilledRepairTrial {
  private static final int STEPS = 11;

  /**
   * Reorder, elect, pause, throttle the topic and the broker, take out, add, remove both throttles,
   * resume, reorder and elect.
   */
  private static final int CHANGES = 12;

  private static final int TAKEN_OUT = 6;
  private static final String EXECUTE = "--execute --throttle 1M";
  private static final String UNDISTURBED = "undisturbed";

  private enum Way {
    SAME_SCRIPT,
    NEW_PLAN,
    RESTORE
  }

  private record Kill(String signal, String point, Way way) {
    String topic() {
      return String.join(".", signal, point, way.name()).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    TopicPartition partition() {
      return new TopicPartition(topic(), 0);
    }
  }

  private final Path work;
  private final Stage stage;
  private final LostTombstones losses;
  private final KafkaTools tools;

  private KilledRepairTrial(Path work, Stage stage) throws IOException {
    this.work = work;
    this.stage = stage;
    losses = new LostTombstones(work, stage);
    tools = losses.toolsForManyRuns();
  }

  /** Tries all kills, and then throws if one has not ended as it should. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    List<String> words = Stream.of(arguments).skip(1).toList();
    String release =
        words.stream()
            .filter(word -> word.contains("."))
            .findFirst()
            .orElse(KafkaRelease.current().version());
    try (Cluster cluster = new Cluster(work, SecuredRepairTrial.settings(release))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        new KilledRepairTrial(work, stage).run(chosen(words));
      }
    }
  }

  private static List<Kill> chosen(List<String> words) {
    List<Kill> kills = new ArrayList<>();
    kills.add(new Kill("TERM", "after" + TAKEN_OUT, Way.SAME_SCRIPT));
    List<String> points =
        Stream.of(numbered("after", CHANGES), numbered("before", CHANGES), numbered("step", STEPS))
            .flatMap(List::stream)
            .toList();
    for (int i = 0; i < points.size(); i++) {
      // The points before and after one change get different ways.
      int turn = (i + i / CHANGES * 2) % Way.values().length;
      for (Way way : Way.values()) {
        if (way.ordinal() == turn || words.contains("all") || i == TAKEN_OUT - 1) {
          kills.add(new Kill("KILL", points.get(i), way));
        }
      }
    }
    List<Kill> named = kills.stream().filter(each -> words.contains(each.point())).toList();
    return named.isEmpty() ? kills : named;
  }

  private static List<String> numbered(String kind, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> kind + number).toList();
  }

  private void run(List<Kill> kills) throws Exception {
    losses.createTopic(UNDISTURBED, 1);
    for (Kill kill : kills) {
      losses.createTopic(kill.topic(), 1);
    }
    losses.provoke();
    for (Kill kill : kills) {
      // The repair changes these two, and must give them back.
      stage.setTopic(kill.topic(), "max.compaction.lag.ms", "86400000");
      stage.setTopic(kill.topic(), "follower.replication.throttled.replicas", "0:3");
    }
    losses.writeScripts();
    script("", UNDISTURBED, ".sh " + EXECUTE).ends(0, "The plan is carried out");
    // Only a run without a cluster prints the steps that have nothing to do.
    String shown = tools.run("env -u BOOTSTRAP_SERVER bash " + UNDISTURBED + ".sh");
    expect(
        STEPS, (int) shown.lines().filter(line -> line.startsWith("Step ")).count(), "the steps");
    expect(CHANGES, loggedChanges(UNDISTURBED).size(), "the changes of a repair");

    Map<Kill, List<Integer>> correct = new LinkedHashMap<>();
    List<String> failures = new ArrayList<>();
    for (Kill kill : kills) {
      try {
        correct.put(kill, killAndGoOn(kill));
        System.out.println("PASSED: " + kill.topic());
      } catch (IllegalStateException e) {
        failures.add(kill.topic() + ": " + e.getMessage());
        System.out.println("FAILED: " + failures.getLast());
      }
    }
    expect(List.of(), failures, "the failures");
    CleanerPasses.await(stage.bootstrapServers());
    for (Kill kill : kills) {
      losses.expectKeys(kill.partition(), correct.get(kill));
    }
    System.out.println("PASSED: after " + kills.size() + " kills, the cleaners change no key");
  }

  /** Returns the brokers whose replicas are correct afterwards. */
  private List<Integer> killAndGoOn(Kill kill) throws Exception {
    String topic = kill.topic();
    ClusterShape before = ClusterShape.of(stage.control(), topic::equals);
    Hold hold = new Hold(work, kill.point());
    Running killed = script(hold.variable(), topic, ".sh " + EXECUTE);
    hold.await(killed);
    if (kill.signal().equals("TERM")) {
      hold.terminate();
      killed.ends(143, "A rebuild is not finished");
    } else {
      hold.kill();
    }
    boolean isLogGone = loggedChanges(topic).size() >= TAKEN_OUT;
    losses.write(List.of(kill.partition()));
    switch (kill.way()) {
      case SAME_SCRIPT -> script("", topic, ".sh " + EXECUTE).ends(0, "The plan is carried out");
      case NEW_PLAN -> {
        tools.run(
            "\"$LOGDIFF\" --bootstrap-server \"$BOOTSTRAP_SERVER\" %s -t %s --plan-script %2$s.new.sh || [ $? != 2 ]"
                .formatted(LostTombstones.STATEMENT, topic));
        script("", topic, ".new.sh " + EXECUTE).ends(0, "");
      }
      case RESTORE ->
          LostTombstones.confirmAll(script("", topic, ".sh --restore")).ends(0, "are undone");
    }
    before.expectIn(stage.control(), "at the end");
    losses.write(List.of(kill.partition()));
    List<Integer> correct =
        kill.way() == Way.RESTORE && !isLogGone ? List.of(1, 3) : Cluster.BROKERS;
    losses.expectKeys(kill.partition(), correct);
    return correct;
  }

  /**
   * @param rest the ending of the script's name, and its options
   */
  private Running script(String variable, String topic, String rest) throws IOException {
    return tools.start("%sSTATE_DIR=$PWD/%s bash %2$s%s".formatted(variable, topic, rest));
  }

  private List<String> loggedChanges(String topic) throws IOException {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(work, "repair-" + topic + "-*")) {
      return Files.readAllLines(folders.iterator().next().resolve("repair.log")).stream()
          .filter(line -> line.matches("[^a-z]* change: .*"))
          .toList();
    }
  }
}
