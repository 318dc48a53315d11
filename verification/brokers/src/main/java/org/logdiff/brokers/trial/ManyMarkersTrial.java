package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.ReplicaView;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Each of many producers has a transaction open when broker 2 goes down. Half of them commit, the
 * others abort, and broker 2 misses all the markers. The trial checks logdiff's key list against a
 * consumer of each replica, repairs with the plan's script, and reads every record again.
 *
 * <pre>ManyMarkersTrial EMPTY_DIRECTORY [PRODUCERS]</pre>
 */
public final class ManyMarkersTrial {
  /** The producers do not write here again, so their transactions stay open on broker 2. */
  private static final TopicPartition STUCK = new TopicPartition("stuck", 0);

  /** Each producer's next marker is of the other type, and takes the place of the lost one. */
  private static final TopicPartition REPLACED = new TopicPartition("replaced", 0);

  /** As {@link #REPLACED}, and then the cleaner of broker 2 acts on the wrong outcomes. */
  private static final TopicPartition CLEANED = new TopicPartition("cleaned", 0);

  private static final List<TopicPartition> ALL = List.of(STUCK, REPLACED, CLEANED);

  private static final String HOUR_MS = "3600000";
  private static final long WAIT_MS = 900_000;
  private static final int THREADS = 32;

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final int producerCount;
  private final Map<Integer, KafkaProducer<String, String>> producers = new ConcurrentHashMap<>();

  /** The latest committed values, by the lines that {@code --keys} has for their keys. */
  private final Map<String, String> committed = new ConcurrentHashMap<>();

  private ManyMarkersTrial(Path work, Stage stage, int producerCount) throws Exception {
    this.work = work;
    this.stage = stage;
    this.producerCount = producerCount;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    tools.set("LOGDIFF_OPTS", System.getenv().getOrDefault("LOGDIFF_OPTS", "") + " -Xmx128m");
  }

  /** Exits with 1 at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    ClusterSettings settings =
        ClusterSettings.standard().forApplications().with("transaction.max.timeout.ms", HOUR_MS);
    try (Cluster cluster = new Cluster(work, settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        new ManyMarkersTrial(
                work, stage, arguments.length > 1 ? Integer.parseInt(arguments[1]) : 2000)
            .run();
      }
    }
  }

  private void run() throws Exception {
    try {
      missMarkers();
      replaceMarkers();
    } finally {
      producers.values().forEach(producer -> producer.close(Duration.ZERO));
    }
    Set<String> wrong = wrongKeys(2);
    expect(true, wrong.size() > ALL.size() * producerCount, "broker 2 serves keys wrongly");
    expect(0, wrongKeys(3).size() + wrongKeys(1).size(), "keys that the others serve wrongly");
    logdiff(
        "kafka1 kafka2 kafka3 -k --keys files.txt --incident incident.json --plan-script plan.sh");
    logdiff(
        "--bootstrap-server \"$BOOTSTRAP_SERVER\" --state state.json --away 2 --no-unclean-election -k --keys fetched.txt");
    for (String list : List.of("files.txt", "fetched.txt")) {
      Set<String> listed = new HashSet<>(Files.readAllLines(work.resolve(list)));
      listed.removeIf(line -> line.startsWith(STUCK + "\t" + Stage.FILLER_KEY));
      expect(true, wrong.equals(listed), list + " has exactly those keys");
    }

    try (HarmJudge harm =
        new HarmJudge(stage, ALL, (partition, key) -> committed.get(partition + "\t" + key))) {
      Running script = tools.start("bash plan.sh --execute").untilOffer();
      harm.expectNoEvent();
      expect(0, wrongKeys(2).size(), "wrong keys of broker 2 after the rebuild");
      script.type("yes");
      script.ends(0, "carried out");
      expect(true, harm.check("after the write") > 0, "whether keys were written");
    }
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      expect(0, wrongKeys(broker).size(), "wrong keys of broker " + broker + " after the repair");
    }
    System.out.println(
        "PASSED: "
            + wrong.size()
            + " keys were listed, and all replicas are right after the repair");
  }

  private void missMarkers() throws Exception {
    stage.awaitCluster();
    Map<String, String> config = Stage.compacted();
    config.put("min.cleanable.dirty.ratio", "0");
    for (TopicPartition partition : ALL) {
      stage.createTopic(partition.topic(), 1, config);
    }
    try (KafkaProducer<String, String> plain = producer(Map.of())) {
      forEachProducer(number -> {
        send(plain, ALL, "updated-" + number, "before", true);
        send(plain, ALL, "deleted-" + number, "before", true);
      });
      plain.flush();
      forEachProducer(this::begin);
      stage.stop(2);
      forEachProducer(number -> {
        end(number, commitsFirst(number));
        // A cleaner removes a COMMIT only after the transaction's records.
        if (commitsFirst(number)) {
          send(plain, ALL, "updated-" + number, "after", true);
        }
      });
      send(plain, ALL, "shared", "after", true);
    }
    for (TopicPartition partition : ALL) {
      cleanUntilNone(partition, ManyMarkersTrial::isMarker, 1, 3);
    }
    stage.settle();
    stage.setTopic(REPLACED.topic(), "min.compaction.lag.ms", HOUR_MS);
    stage.start(2);
    for (TopicPartition partition : ALL) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
  }

  private void begin(int number) {
    KafkaProducer<String, String> producer =
        producer(Map.of("transactional.id", "writer-" + number, "transaction.timeout.ms", HOUR_MS));
    producers.put(number, producer);
    producer.initTransactions();
    producer.beginTransaction();
    send(producer, ALL, "updated-" + number, "first", commitsFirst(number));
    send(producer, ALL, "deleted-" + number, null, commitsFirst(number));
    send(producer, ALL, "shared", "first", commitsFirst(number));
    producer.flush();
  }

  private void replaceMarkers() throws Exception {
    forEachProducer(number -> {
      producers.get(number).beginTransaction();
      send(
          producers.get(number),
          List.of(REPLACED, CLEANED),
          "next-" + number,
          "second",
          !commitsFirst(number));
      end(number, !commitsFirst(number));
    });
    cleanUntilNone(
        CLEANED,
        batch ->
            batch.records().stream()
                .anyMatch(each -> "shared".equals(each.key()) && "first".equals(each.value())),
        2);
    stage.settle();
  }

  private static boolean commitsFirst(int number) {
    return number % 2 == 0;
  }

  private static boolean isMarker(ReplicaLog.Batch batch) {
    return batch.control() != null && !batch.control().equals("EMPTY");
  }

  private void end(int number, boolean isCommit) {
    KafkaProducer<String, String> producer = producers.get(number);
    producer.flush();
    if (isCommit) {
      producer.commitTransaction();
    } else {
      producer.abortTransaction();
    }
  }

  private void cleanUntilNone(
      TopicPartition partition, Predicate<ReplicaLog.Batch> isToGo, int... brokers)
      throws Exception {
    stage.rollQuickly(partition.topic(), true);
    for (int broker : brokers) {
      Waiting.until(
          "the cleaner of broker " + broker + " is done with " + partition,
          WAIT_MS,
          () -> {
            stage.fill(partition);
            Thread.sleep(1000);
            return stage.log(partition, broker).batches().stream().noneMatch(isToGo);
          });
    }
  }

  private KafkaProducer<String, String> producer(Map<String, Object> own) {
    Map<String, Object> config = new HashMap<>(own);
    config.putAll(
        Map.of(
            "bootstrap.servers",
            stage.bootstrapServers(),
            "batch.size",
            1024,
            "metric.reporters",
            "",
            "enable.metrics.push",
            false));
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  // A failed write shows as a wrong key on every broker.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void send(
      KafkaProducer<String, String> producer,
      List<TopicPartition> partitions,
      String key,
      String value,
      boolean willBeCommitted) {
    for (TopicPartition partition : partitions) {
      producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), key, value));
      if (willBeCommitted) {
        committed.compute(partition + "\t" + key, (any, earlier) -> value);
      }
    }
  }

  private void forEachProducer(IntConsumer step) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Callable<Object>> steps =
          IntStream.range(0, producerCount)
              .mapToObj(number -> Executors.callable(() -> step.accept(number)))
              .toList();
      for (Future<Object> done : threads.invokeAll(steps)) {
        done.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * As the lines of {@code --keys}: those whose latest value a consumer does not get from a broker.
   */
  private Set<String> wrongKeys(int broker) throws Exception {
    Set<String> wrong = new HashSet<>();
    for (TopicPartition partition : ALL) {
      stage.lead(partition, broker);
      wrong.addAll(wrongKeys(stage.readCommitted(partition, broker)));
    }
    // The list also has the keys that differ behind the open transactions.
    wrong.addAll(wrongKeys(stage.readUncommitted(STUCK, broker)));
    return wrong;
  }

  private List<String> wrongKeys(ReplicaView view) {
    String prefix = view.partition() + "\t";
    Map<String, String> served = new HashMap<>();
    view.finalState().forEach((key, value) -> served.put(prefix + key, value));
    return Stream.concat(committed.keySet().stream(), served.keySet().stream())
        .filter(
            key -> key.startsWith(prefix) && !Objects.equals(committed.get(key), served.get(key)))
        .toList();
  }

  private void logdiff(String arguments) throws Exception {
    String said =
        tools
            .start("time \"$LOGDIFF\" " + arguments)
            .ends(1, "Rebuild cleaned-0, replaced-0 and stuck-0 on broker 2");
    expect(true, said.contains("correct in these partitions"), "whether the cause is proven");
  }
}
