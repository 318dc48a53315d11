package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Hold;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Kills the source, the rebuilt broker and the third replica after each change that the plan's
 * script makes. Each change has its own topic and script, which is held there, so that one kill
 * meets them all.
 *
 * <pre>SecondFailureTrial EMPTY_DIRECTORY [3.9.1] [BROKER...] [@CHANGE...]</pre>
 */
public final class SecondFailureTrial {
  /** Reorder, elect, pause, take out, add, resume, reorder and elect. */
  private static final List<Integer> CHANGES = List.of(1, 2, 3, 4, 5, 6, 7, 8);

  private static final int TAKEN_OUT = 4;
  private static final long WAIT_MS = 900_000;

  /**
   * @param nextRun if present, the script is killed too, and is run with this option during the
   *     outage
   */
  private record Failure(int broker, int change, Optional<String> nextRun) {
    static Stream<Failure> allOf(int broker, int change) {
      return Stream.<Optional<String>>of(
              Optional.empty(), Optional.of("--execute"), Optional.of("--restore"))
          .filter(run -> run.isEmpty() || change == TAKEN_OUT)
          .map(run -> new Failure(broker, change, run));
    }

    String topic() {
      return "kill" + broker + "after" + change + nextRun.orElse("");
    }

    TopicPartition partition() {
      return new TopicPartition(topic(), 0);
    }
  }

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final LostTombstones losses;

  private SecondFailureTrial(Path work, Stage stage) throws Exception {
    this.work = work;
    this.stage = stage;
    losses = new LostTombstones(work, stage);
    tools = losses.toolsForManyRuns();
    tools.set("WAIT_SECONDS", "30");
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    List<List<Failure>> rounds =
        chosen(Cluster.BROKERS, "", arguments).stream()
            .map(broker ->
                chosen(CHANGES, "@", arguments).stream()
                    .flatMap(change -> Failure.allOf(broker, change))
                    .toList())
            .toList();
    String release =
        Stream.of(arguments)
            .skip(1)
            .filter(word -> word.contains("."))
            .findFirst()
            .orElse(KafkaRelease.current().version());
    ClusterSettings settings = SecuredRepairTrial.settings(release).forApplications();
    try (Cluster cluster = new Cluster(work, settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        SecondFailureTrial trial = new SecondFailureTrial(work, stage);
        trial.provoke(rounds.stream().flatMap(List::stream).toList());
        for (List<Failure> round : rounds) {
          trial.run(round);
        }
      }
    }
  }

  private static List<Integer> chosen(List<Integer> all, String prefix, String[] arguments) {
    List<Integer> named =
        all.stream().filter(each -> List.of(arguments).contains(prefix + each)).toList();
    return named.isEmpty() ? all : named;
  }

  private void provoke(List<Failure> all) throws Exception {
    for (Failure each : all) {
      losses.createTopic(each.topic(), 1);
    }
    losses.provoke();
    losses.writeScripts();
  }

  private void run(List<Failure> round) throws Exception {
    int broker = round.get(0).broker();
    Map<Failure, Running> scripts = new LinkedHashMap<>();
    Map<Failure, Hold> holds = new LinkedHashMap<>();
    for (Failure each : round) {
      stage.awaitIsr(each.partition(), 1, 2, 3);
      stage.lead(each.partition(), 2);
      holds.put(each, new Hold(work, "after" + each.change()));
      scripts.put(each, script(each, holds.get(each).variable(), "--execute"));
    }
    Waiting.until(
        "all scripts are held",
        WAIT_MS,
        () -> {
          write(round);
          Thread.sleep(1000);
          return holds.values().stream().allMatch(Hold::isReached);
        });
    stage.kill(broker);
    round.forEach(each -> losses.send(each.partition()));
    Waiting.until("the broker is fenced", WAIT_MS, () -> !stage.control().allBrokersUp());
    for (Failure each : round) {
      if (each.nextRun().isPresent()) {
        holds.get(each).kill();
        scripts.put(each, script(each, "", each.nextRun().get()));
      } else {
        holds.get(each).release();
      }
    }
    for (Running script : scripts.values()) {
      LostTombstones.confirmAll(script).status();
    }
    write(round);
    System.out.println("PASSED: all topics accept writes without broker " + broker);

    stage.start(broker);
    for (Failure each : round) {
      Waiting.until(
          "all replicas are in sync",
          WAIT_MS,
          () ->
              stage.control().hasBrokers(3)
                  && stage
                      .control()
                      .inSync(each.partition())
                      .containsAll(stage.control().replicas(each.partition())));
    }
    for (Failure each : round) {
      // From the fourth change on the wrong log is gone, so giving up must leave right replicas
      // too.
      scripts.put(
          each,
          script(
              each,
              "",
              each.change() >= TAKEN_OUT && (each.change() + broker) % 2 == 0
                  ? "--restore"
                  : "--execute"));
    }
    for (Failure each : round) {
      LostTombstones.confirmAll(scripts.get(each)).ends(0, "");
    }
    CleanerPasses.await(
        stage.bootstrapServers(), round.stream().map(Failure::topic).toList()::contains);
    for (Failure each : round) {
      judge(each);
    }
  }

  private void judge(Failure failure) throws Exception {
    write(List.of(failure));
    expect(List.of(2, 1, 3), stage.control().replicas(failure.partition()), "the replicas");
    losses.expectKeys(failure.partition(), Cluster.BROKERS);
    System.out.printf(
        "PASSED: %s has three right replicas with all %d acknowledged records%n",
        failure.topic(), losses.acknowledged(failure.partition()));
  }

  private Running script(Failure failure, String variable, String option) throws IOException {
    return tools.start(
        "%sSTATE_DIR=$PWD/%s bash %2$s.sh %s".formatted(variable, failure.topic(), option));
  }

  private void write(List<Failure> failures) throws Exception {
    losses.write(failures.stream().map(Failure::partition).toList());
  }
}
