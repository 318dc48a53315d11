package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.ReplicaLog;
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
  private static final String DELETED_KEY = "deleted";

  /** Stands before one of Kafka's tools, and waits after the change with the number HOLD. */
  private static final String HOLDING_TOOL =
      """
      '%s' "$@" || exit
      [[ $* =~ --execute|--alter|--path-to-json-file ]] || exit 0
      echo >>"$STATE_DIR.changes"
      (($(wc -l <"$STATE_DIR.changes") == HOLD)) || exit 0
      touch "$STATE_DIR.held"
      while [ -e "$STATE_DIR.held" ]; do sleep 1; done
      """;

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
  private final KafkaProducer<String, String> producer;
  private final Map<Failure, Set<String>> acknowledged = new ConcurrentHashMap<>();
  private final AtomicLong sent = new AtomicLong();

  private SecondFailureTrial(Path work, Stage stage) throws Exception {
    this.work = work;
    this.stage = stage;
    producer = stage.writer("application", Map.of("delivery.timeout.ms", 300_000)).producer();
    tools = new KafkaTools(work.resolve("bin"), KafkaRelease.current(), stage.bootstrapServers());
    tools.set("LOGDIFF", "none");
    tools.set("WAIT_SECONDS", "30");
    tools.speedUp();
    for (String name : List.of("configs", "leader-election", "reassign-partitions")) {
      String tool = "kafka-" + name + ".sh";
      KafkaTools.writeScript(
          work.resolve("holding").resolve(tool),
          HOLDING_TOOL.formatted(tools.directory().resolve(tool)));
    }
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
      stage.createTopic(each.topic(), 1, Stage.compacted());
      stage.setTopic(each.topic(), "min.insync.replicas", "2");
      stage.setTopic(each.topic(), "min.cleanable.dirty.ratio", "0");
      producer.send(new ProducerRecord<>(each.topic(), DELETED_KEY, "value")).get();
    }
    write(all);
    stage.stop(2);
    for (Failure each : all) {
      producer.send(new ProducerRecord<>(each.topic(), DELETED_KEY, null)).get();
    }
    ManyLosses.cleanAway(stage, all.stream().map(Failure::partition).toList(), () -> write(all));
    stage.start(2);
    for (Failure each : all) {
      stage.awaitIsr(each.partition(), 1, 2, 3);
      stage.lead(each.partition(), 2);
      expect(true, keysOn(2, each).contains(DELETED_KEY), "the deleted key on broker 2");
    }
    LoadedLogdiff logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
    for (Failure each : all) {
      LoadedLogdiff.Answer compared =
          logdiff.run(
              work.resolve("kafka1"),
              work.resolve("kafka2"),
              work.resolve("kafka3"),
              "--away=2",
              "--no-unclean-election",
              "-t",
              each.topic(),
              "--plan-script=" + work.resolve(each.topic() + ".sh"));
      expect(1, compared.status(), compared.text());
    }
  }

  private void run(List<Failure> round) throws Exception {
    int broker = round.get(0).broker();
    Map<Failure, Running> scripts = new LinkedHashMap<>();
    for (Failure each : round) {
      stage.awaitIsr(each.partition(), 1, 2, 3);
      stage.lead(each.partition(), 2);
      scripts.put(each, script(each, "--execute"));
    }
    Waiting.until(
        "all scripts are held",
        WAIT_MS,
        () -> {
          write(round);
          Thread.sleep(1000);
          return round.stream().map(this::hold).allMatch(Files::exists);
        });
    stage.kill(broker);
    round.forEach(this::send);
    Waiting.until("the broker is fenced", WAIT_MS, () -> !stage.control().allBrokersUp());
    for (Failure each : round) {
      if (each.nextRun().isPresent()) {
        scripts.get(each).kill();
        Files.delete(work.resolve(each.topic()).resolve("lock"));
        scripts.put(each, script(each, each.nextRun().get()));
      }
      Files.delete(hold(each));
    }
    for (Running script : scripts.values()) {
      script.status();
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
              each.change() >= TAKEN_OUT && (each.change() + broker) % 2 == 0
                  ? "--restore"
                  : "--execute"));
    }
    for (Failure each : round) {
      scripts.get(each).ends(0, "");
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
    stage.awaitReplicated(failure.partition(), 1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      Set<String> keys = keysOn(broker, failure);
      expect(false, keys.contains(DELETED_KEY), "the deleted key on broker " + broker);
      expect(true, keys.containsAll(acknowledged.get(failure)), "all records on broker " + broker);
    }
    System.out.printf(
        "PASSED: %s has three right replicas with all %d acknowledged records%n",
        failure.topic(), acknowledged.get(failure).size());
  }

  /** Without logdiff, a script asks for the backup and the comparison, and writes no key. */
  private Running script(Failure failure, String option) throws IOException {
    return tools.start(
        "yes yes | HOLD=%d STATE_DIR=$PWD/%s bash %2$s.sh %s"
            .formatted(failure.change(), failure.topic(), option),
        work.resolve("holding"));
  }

  private Path hold(Failure failure) {
    return work.resolve(failure.topic() + ".held");
  }

  private void write(List<Failure> failures) throws Exception {
    for (Future<RecordMetadata> each : failures.stream().map(this::send).toList()) {
      each.get();
    }
  }

  private Future<RecordMetadata> send(Failure failure) {
    String key = "key-" + sent.incrementAndGet();
    return producer.send(
        new ProducerRecord<>(failure.topic(), key, "value"),
        (written, error) -> {
          if (error == null) {
            acknowledged.computeIfAbsent(failure, any -> ConcurrentHashMap.newKeySet()).add(key);
          }
        });
  }

  private Set<String> keysOn(int broker, Failure failure) throws IOException {
    return stage.log(failure.partition(), broker).batches().stream()
        .flatMap(batch -> batch.records().stream())
        .map(ReplicaLog.Entry::key)
        .collect(Collectors.toSet());
  }
}
