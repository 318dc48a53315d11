package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * While broker 2 is down, a tenth of the keys is deleted and a tenth updated. The trial checks
 * logdiff's key list against a consumer of each replica, repairs with the plan's script, and reads
 * every record again.
 *
 * <pre>LargeOutageTrial EMPTY_DIRECTORY [KEYS [3.9.1]]</pre>
 */
public final class LargeOutageTrial {
  private static final String KEY = "key-";

  private static final int RECORDS_PER_TRANSACTION = 5000;
  private static final long WAIT_MS = 900_000;

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final List<Topic> topics;
  private final BitSet deleted = new BitSet();
  private final BitSet updated = new BitSet();

  private record Topic(String name, int partitionCount, int keys, boolean isTransactional) {
    List<TopicPartition> partitions() {
      return IntStream.range(0, partitionCount)
          .mapToObj(each -> new TopicPartition(name, each))
          .toList();
    }
  }

  private LargeOutageTrial(Path work, Stage stage, int keys) throws Exception {
    this.work = work;
    this.stage = stage;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    tools.set("LOGDIFF_OPTS", System.getenv().getOrDefault("LOGDIFF_OPTS", "") + " -Xmx256m");
    topics =
        List.of(
            new Topic("foo", 1, keys, false),
            new Topic("bar", 48, keys, false),
            new Topic("store", 1, keys / 2, true));
    SplittableRandom random = new SplittableRandom(1);
    for (int key = 0; key < keys; key++) {
      int fate = random.nextInt(10);
      deleted.set(key, fate == 0);
      updated.set(key, fate == 1);
    }
  }

  /** Exits with 1 at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    ClusterSettings settings =
        (arguments.length > 2
                ? ClusterSettings.withZooKeeper(arguments[2])
                : ClusterSettings.standard())
            .forApplications()
            .with("log.cleaner.dedupe.buffer.size", "33554432");
    try (Cluster cluster = new Cluster(work, settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        new LargeOutageTrial(
                work, stage, arguments.length > 1 ? Integer.parseInt(arguments[1]) : 2_000_000)
            .run();
      }
    }
  }

  private void run() throws Exception {
    missTombstones();
    long lost = topics.stream().mapToLong(topic -> deleted.get(0, topic.keys).cardinality()).sum();
    String count =
        String.format(Locale.ROOT, lost < 10_000 ? "%d tombstones" : "%,d tombstones", lost);
    String settings = "";
    String statement = "";
    if (stage.release().needsZooKeeper()) {
      // No file has the topics' settings or tells who was away, so the operator does.
      tools.run("kafka-topics.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --describe >topics.txt");
      settings = " --config topics.txt";
      statement = " " + LostTombstones.STATEMENT;
    }
    logdiff("risk kafka1 kafka2 kafka3" + settings, count);
    String start =
        logdiff("start kafka2 --beside kafka1 --beside kafka3" + settings, "DO NOT START");
    // A full screen has one example, and any other has two.
    expect(
        true,
        Stream.of(lost - 1, lost - 2)
            .anyMatch(rest -> start.contains("(" + rest + " more like it")),
        "whether start counts every tombstone");
    stage.start(2);
    for (TopicPartition partition : partitions()) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    Set<String> wrong = wrongKeys(2);
    expect(lost, (long) wrong.size(), "keys that broker 2 serves wrongly");
    expect(0, wrongKeys(3).size() + wrongKeys(1).size(), "keys that the others serve wrongly");
    logdiff(
        "kafka1 kafka2 kafka3 -k --keys files.txt --incident incident.json --plan-script plan.sh"
            + settings
            + statement,
        count);
    logdiff(
        "--bootstrap-server \"$BOOTSTRAP_SERVER\" --state state.json --away 2 --no-unclean-election -k --keys fetched.txt",
        count);
    for (String list : List.of("files.txt", "fetched.txt")) {
      expect(
          true,
          wrong.equals(new HashSet<>(Files.readAllLines(work.resolve(list)))),
          list + " has exactly those keys");
    }
    try (HarmJudge harm =
        new HarmJudge(
            stage,
            partitions(),
            (any, key) -> latest(Integer.parseInt(key.substring(KEY.length()))))) {
      Running script = tools.start("bash plan.sh --execute").untilOffer();
      harm.expectNoEvent();
      expect(0, wrongKeys(2).size(), "wrong keys of broker 2 after the rebuild");
      script.type("yes");
      script.ends(0, "carried out");
      expect(lost, (long) harm.check("after the write"), "the tombstones for consumers");
    }
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      expect(0, wrongKeys(broker).size(), "wrong keys of broker " + broker + " after the repair");
    }
    System.out.println(
        "PASSED: " + count + " were listed, and all replicas are right after the repair");
  }

  private void missTombstones() throws Exception {
    stage.awaitCluster();
    Map<String, String> config = Stage.compacted();
    config.putAll(
        Map.of(
            "segment.bytes",
            "67108864",
            "segment.index.bytes",
            "1048576",
            "min.cleanable.dirty.ratio",
            "0"));
    for (Topic topic : topics) {
      stage.createTopic(topic.name, topic.partitionCount, config);
      write(topic, false);
    }
    stage.stop(2);
    for (Topic topic : topics) {
      write(topic, true);
      stage.rollQuickly(topic.name, true);
    }
    Waiting.until("the leader without tombstones", WAIT_MS, this::fillAndFindNoTombstone);
    stage.settle();
    lead(3);
    for (Topic topic : topics) {
      stage.rollQuickly(topic.name, true);
    }
    Waiting.until("the follower without tombstones", WAIT_MS, this::fillAndFindNoTombstone);
    stage.settle();
  }

  private boolean fillAndFindNoTombstone() throws Exception {
    for (TopicPartition partition : partitions()) {
      stage.fill(partition);
    }
    Thread.sleep(5000);
    boolean[] isFound = {false};
    read(partitions(), record -> isFound[0] |= record.value() == null);
    return !isFound[0];
  }

  // A failed write shows as a wrong key on every broker.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void write(Topic topic, boolean isOutage) {
    Map<String, Object> config =
        new HashMap<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "batch.size",
                65536,
                "linger.ms",
                50));
    if (topic.isTransactional) {
      config.put("transactional.id", topic.name);
    }
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      if (topic.isTransactional) {
        producer.initTransactions();
      }
      for (int first = 0; first < topic.keys; first += RECORDS_PER_TRANSACTION) {
        if (topic.isTransactional) {
          producer.beginTransaction();
        }
        for (int key = first; key < Math.min(topic.keys, first + RECORDS_PER_TRANSACTION); key++) {
          if (!isOutage || deleted.get(key) || updated.get(key)) {
            producer.send(
                new ProducerRecord<>(
                    topic.name,
                    key % topic.partitionCount,
                    KEY + key,
                    isOutage ? latest(key) : value("a", key)));
          }
        }
        if (topic.isTransactional) {
          producer.commitTransaction();
        }
      }
    }
  }

  private String latest(int key) {
    return deleted.get(key) ? null : value(updated.get(key) ? "b" : "a", key);
  }

  private static String value(String version, int key) {
    return version.repeat(80) + key;
  }

  /**
   * As the lines of {@code --keys}: those whose latest value a consumer does not get from a broker.
   */
  private Set<String> wrongKeys(int broker) throws Exception {
    lead(broker);
    Set<String> wrong = new HashSet<>();
    for (Topic topic : topics) {
      BitSet right = (BitSet) deleted.clone();
      read(
          topic.partitions(),
          record -> {
            if (record.key().startsWith(KEY)) {
              int key = Integer.parseInt(record.key().substring(KEY.length()));
              right.set(key, Objects.equals(latest(key), record.value()));
            }
          });
      IntStream.range(0, topic.keys)
          .filter(key -> !right.get(key))
          .forEach(
              key -> wrong.add(topic.name + "-" + key % topic.partitionCount + "\t" + KEY + key));
    }
    return wrong;
  }

  private void lead(int broker) throws Exception {
    for (TopicPartition partition : partitions()) {
      stage.lead(partition, broker);
    }
  }

  private void read(
      List<TopicPartition> partitions, Consumer<ConsumerRecord<String, String>> into) {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers",
            stage.bootstrapServers(),
            "isolation.level",
            "read_committed",
            "max.poll.records",
            20_000);
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      long deadlineMs = System.currentTimeMillis() + WAIT_MS;
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        expect(true, System.currentTimeMillis() < deadlineMs, "the consumer reaches the log ends");
        consumer.poll(Duration.ofSeconds(1)).forEach(into);
      }
    }
  }

  private List<TopicPartition> partitions() {
    return topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
  }

  private String logdiff(String arguments, String expected) throws Exception {
    return tools.start("time \"$LOGDIFF\" " + arguments).ends(1, expected);
  }
}
