package org.logdiff.brokers.stage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.OfflineCleaner;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * The language in which scenarios are written: topics, producers, transactions, brokers that die
 * and come back, and cleaners that do their work. Offsets are of foo-0 where nothing else is said.
 */
public final class Stage implements AutoCloseable {
  public static final TopicPartition FOO_0 = new TopicPartition("foo", 0);

  /** Records with keys that begin so only make segments roll. */
  public static final String FILLER_KEY = "filler-";

  private static final int FILLER_KEYS = 5;
  private static final long FILLER_PAUSE_MS = 120;
  private static final long WAIT_MS = 300_000;
  private static final long QUIET_MS = 3000;
  private static final String SLOW_SEGMENT_MS = "600000";
  private static final String QUICK_SEGMENT_MS = "700";

  private final Cluster cluster;
  private final Truth truth;
  private final Control control;
  private final Map<String, Writer> writers = new LinkedHashMap<>();
  private final Map<String, ForeignWriter> foreignWriters = new HashMap<>();
  private final Map<TopicPartition, Integer> fillers = new HashMap<>();
  private int diagnoses;

  public Stage(Cluster cluster, Truth truth) {
    this.cluster = cluster;
    this.truth = truth;
    this.control = new Control(cluster.bootstrapServers());
  }

  public Truth truth() {
    return truth;
  }

  public KafkaRelease release() {
    return cluster.release();
  }

  public String bootstrapServers() {
    return cluster.bootstrapServers();
  }

  /** Where files are put that do not belong to the sample. */
  public Path aside() {
    return cluster.aside();
  }

  /** Waits until all brokers are there. */
  public void awaitCluster() throws Exception {
    Waiting.until("all brokers up", 5 * WAIT_MS, control::allBrokersUp);
    truth.event(
        release().needsZooKeeper()
            ? "cluster up: 3 brokers"
            : "cluster up: 3 brokers, transaction.version=" + control.transactionVersion());
  }

  // Topics

  /** The configuration of a topic whose tombstones are gone soon after a segment rolled. */
  public static Map<String, String> compacted() {
    Map<String, String> config = new LinkedHashMap<>();
    config.put("cleanup.policy", "compact");
    config.put("delete.retention.ms", "1500");
    config.put("min.cleanable.dirty.ratio", "0.001");
    config.put("segment.ms", SLOW_SEGMENT_MS);
    config.put("segment.bytes", "1048576");
    config.put("segment.index.bytes", "8192");
    config.put("file.delete.delay.ms", "1000");
    config.put("min.insync.replicas", "1");
    return config;
  }

  /** Topic foo with one partition, compacted, led by broker 1. */
  public void createFoo() throws Exception {
    createFoo(Map.of());
  }

  /** As {@link #createFoo()}, with more configuration. */
  public void createFoo(Map<String, String> more) throws Exception {
    Map<String, String> config = compacted();
    config.putAll(more);
    createTopic("foo", 1, config);
  }

  /** A topic with replicas on brokers 1, 2 and 3, led by broker 1. */
  public void createTopic(String topic, int partitions, Map<String, String> config)
      throws Exception {
    control.createTopic(topic, partitions, config);
    truth.topic(topic, config);
    for (int partition = 0; partition < partitions; partition++) {
      TopicPartition created = new TopicPartition(topic, partition);
      awaitIsr(created, 1, 2, 3);
      // The controller has decided; the brokers follow a moment later.
      for (int broker : Cluster.BROKERS) {
        Waiting.until(
            "directory of " + created + " on broker " + broker,
            WAIT_MS,
            () -> Files.isDirectory(directory(created, broker)));
      }
    }
    truth.event("topic " + topic + " created");
  }

  public void setTopic(String topic, String name, String value) throws Exception {
    control.setTopic(topic, name, value);
    truth.event("topic " + topic + ": " + name + " set to " + value);
  }

  /** For what is no part of a scenario's truth. */
  public Control control() {
    return control;
  }

  // Producers

  /** A producer by name; the same name gives the same producer. Idempotent unless changed. */
  public Writer writer(String name, Map<String, Object> config) {
    return writers.computeIfAbsent(name, n -> new Writer(this, config));
  }

  /** Writes one record outside of any transaction. */
  public long write(String key, String value) throws Exception {
    long offset = writer("plain", Map.of()).write(key, value);
    truth.event("produced " + key + "=" + value + " -> offset " + offset);
    return offset;
  }

  /** Writes a tombstone outside of any transaction. */
  public long delete(String key) throws Exception {
    return write(key, null);
  }

  /** From here on another library writes the transactions of this id, in a new process. */
  public void startProducer(ForeignWriter.Library library, String transactionalId, int timeoutMs)
      throws IOException {
    Optional.ofNullable(foreignWriters.remove(transactionalId)).ifPresent(ForeignWriter::abandon);
    Path log = aside().resolve(transactionalId + ".out");
    foreignWriters.put(
        transactionalId, new ForeignWriter(this, library, transactionalId, timeoutMs, log));
  }

  public OpenTransaction begin(String name, String transactionalId) throws Exception {
    TransactionalWriter writer =
        foreignWriters.containsKey(transactionalId)
            ? foreignWriters.get(transactionalId)
            : writer(
                transactionalId, Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId));
    truth.event(name + " of " + transactionalId + " begins");
    return new OpenTransaction(this, writer, name);
  }

  /** Writes one record that only makes segments roll. */
  public void fill(TopicPartition partition) throws Exception {
    int n = fillers.merge(partition, 1, Integer::sum) - 1;
    writer("filler", Map.of())
        .write(partition, List.of(KeyValue.of(FILLER_KEY + n % FILLER_KEYS, "f" + n)));
  }

  /** Makes the next record go to a new segment of foo-0, on every replica. */
  public void roll() throws Exception {
    setTopic("foo", "segment.ms", QUICK_SEGMENT_MS);
    fill(FOO_0);
    Thread.sleep(Long.parseLong(QUICK_SEGMENT_MS) + 300);
    fill(FOO_0);
    setTopic("foo", "segment.ms", SLOW_SEGMENT_MS);
  }

  /** A consumer group that has read everything so far, for {@code __consumer_offsets}. */
  public void commitGroup(String group) throws Exception {
    long offset = leaderLog(FOO_0).logEndOffset();
    control.commitGroup(group, FOO_0, offset);
    truth.event("group " + group + " committed offset " + offset + " of " + FOO_0);
  }

  // Brokers

  /** SIGKILL, once everything written so far has reached its replicas. */
  public void kill(int broker) throws Exception {
    truth.event("SIGKILL broker " + broker);
    cluster.node(broker).kill();
    truth.stopped(cluster.node(broker).name(), "SIGKILL");
  }

  /** A clean stop by SIGTERM. */
  public void stop(int broker) throws Exception {
    truth.event("SIGTERM broker " + broker);
    cluster.node(broker).stop();
    truth.stopped(cluster.node(broker).name(), "SIGTERM");
    truth.event("broker " + broker + " exited");
  }

  /** SIGSTOP: the broker stands still until {@link #resume}, and is not missed for a moment. */
  public void pause(int broker) throws Exception {
    cluster.node(broker).signal("STOP");
    truth.event("SIGSTOP broker " + broker);
  }

  public void resume(int broker) throws Exception {
    cluster.node(broker).signal("CONT");
    truth.event("SIGCONT broker " + broker);
  }

  public void start(int broker) throws Exception {
    start(broker, Map.of());
  }

  /** Starts a broker with changed settings and waits until it is up; it may not be in sync yet. */
  public void start(int broker, Map<String, String> settings) throws Exception {
    cluster.node(broker).settings.putAll(settings);
    truth.event("start broker " + broker + (settings.isEmpty() ? "" : " with " + settings));
    cluster.node(broker).start();
  }

  /** Starts a broker whose cleaner is off. */
  public void startWithoutCleaner(int broker) throws Exception {
    start(broker, Map.of("log.cleaner.enable", "false"));
  }

  public void awaitIsr(int... brokers) throws Exception {
    awaitIsr(FOO_0, brokers);
  }

  public void awaitIsr(TopicPartition partition, int... brokers) throws Exception {
    List<Integer> expected = IntStream.of(brokers).sorted().boxed().toList();
    Waiting.until(
        "ISR of " + partition + " " + expected,
        WAIT_MS,
        () -> control.inSync(partition).equals(expected));
    truth.event("ISR of " + partition + " is " + expected);
  }

  /** Makes a broker the leader of foo-0. */
  public void lead(int broker) throws Exception {
    lead(FOO_0, broker);
  }

  public void lead(TopicPartition partition, int broker) throws Exception {
    control.makeLeader(partition, broker);
    truth.event("leader of " + partition + " is now " + broker);
  }

  /** What logdiff says of foo-0 as it lies on the brokers' disks now. */
  public Diagnosis diagnose() throws IOException, InterruptedException {
    diagnoses++;
    return Diagnosis.of(cluster, cluster.aside().resolve("diagnosis-" + diagnoses));
  }

  /** Runs a command of Kafka's tools as logdiff prints it, and tells what it said. */
  public String run(String command) throws IOException, InterruptedException {
    String said =
        new KafkaTools(cluster.aside().resolve("bin"), release(), bootstrapServers()).run(command);
    // The truth is kept, and tells nothing of this machine.
    String told = command.replace(cluster.aside() + "/", "");
    truth.event(told + ": " + said.strip().replaceAll("\\s*\\n\\s*", " / "));
    return said;
  }

  /** Deletes the replica of foo-0 of a stopped broker, as if its disk had been lost. */
  public void deleteReplica(int broker) throws IOException {
    DataFiles.delete(directory(FOO_0, broker));
    truth.event("replica of " + FOO_0 + " on broker " + broker + " deleted");
  }

  /** Keeps a copy of a stopped broker's foo-0, with the files beside it, in the sample. */
  public void keep(String stage, int broker) throws IOException {
    Path source = cluster.node(broker).home();
    Path target = cluster.stages().resolve(stage).resolve(cluster.node(broker).name());
    EvidenceCopy.copyTree(directory(FOO_0, broker), target.resolve(FOO_0.toString()));
    for (Path file : DataFiles.list(source)) {
      if (Files.isRegularFile(file)) {
        Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    truth.event("broker " + broker + "'s " + FOO_0 + " copied: stages/" + stage);
  }

  /** Keeps a copy of the log dirs of all nodes in the sample. The brokers must be stopped. */
  public void keepLogDirs(String stage) throws IOException {
    EvidenceCopy copy = new EvidenceCopy(cluster.stages().resolve(stage));
    for (Server node : cluster.allNodes()) {
      copy.add(node, true);
    }
    truth.event("all log dirs copied: stages/" + stage);
  }

  /** Keeps the matching lines of the brokers' text logs in the sample, without local paths. */
  public void keepLogLines(String regex) throws IOException {
    Path logs = Files.createDirectories(cluster.stages().resolve("logs"));
    for (Server broker : cluster.brokers()) {
      Files.write(
          logs.resolve(broker.name() + ".log"),
          Files.readAllLines(broker.output()).stream()
              .filter(line -> line.matches(regex))
              .map(line -> line.replace(broker.home().getParent().toString(), "/var/lib"))
              .toList());
    }
  }

  /** Waits until a broker's cleaner has cleaned all of foo-0 but its active segment. */
  public void awaitCleaned(int broker) throws Exception {
    Path checkpoint = cluster.node(broker).home().resolve("cleaner-offset-checkpoint");
    Waiting.until(
        "cleaner of broker " + broker + " at its active segment",
        WAIT_MS,
        () -> {
          List<Path> files = DataFiles.list(directory(FOO_0, broker));
          List<String> logs =
              files.stream()
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.endsWith(".log"))
                  .toList();
          String active = logs.get(logs.size() - 1).replaceAll("\\.log", "");
          String line = FOO_0.topic() + " " + FOO_0.partition() + " " + Long.parseLong(active);
          return Files.exists(checkpoint)
              && Files.readAllLines(checkpoint).contains(line)
              && files.stream().noneMatch(file -> file.toString().endsWith(".deleted"));
        });
    truth.event("the cleaner of broker " + broker + " has made its pass");
  }

  /** Has the cleaner of this program's Kafka make a pass over a replica of a stopped broker. */
  public void cleanOffline(TopicPartition partition, int broker) throws Exception {
    OfflineCleaner.clean(cluster.node(broker).home(), partition);
    truth.event(
        "the cleaner of Kafka "
            + KafkaRelease.current().version()
            + " made a pass over "
            + partition
            + " of broker "
            + broker);
  }

  public void awaitLeader(int broker) throws Exception {
    Waiting.until("broker " + broker + " leads", WAIT_MS, () -> control.leader(FOO_0) == broker);
    truth.event("leader of " + FOO_0 + " is " + broker);
  }

  /** Waits until the broker has stored this high watermark of foo-0. */
  public void awaitHighWatermarkOnDisk(int broker, long highWatermark) throws Exception {
    Path checkpoint = cluster.node(broker).home().resolve("replication-offset-checkpoint");
    String line = FOO_0.topic() + " " + FOO_0.partition() + " " + highWatermark;
    Waiting.until(
        "high watermark " + highWatermark + " on disk of broker " + broker,
        WAIT_MS,
        () -> Files.readAllLines(checkpoint).contains(line));
    truth.event("broker " + broker + " has stored the high watermark " + highWatermark);
  }

  /** Has all records before an offset deleted, and waits until every broker has stored that. */
  public void deleteRecordsBefore(TopicPartition partition, long offset) throws Exception {
    control.deleteRecordsBefore(partition, offset);
    String line = partition.topic() + " " + partition.partition() + " " + offset;
    for (Server node : cluster.brokers()) {
      Path checkpoint = node.home().resolve("log-start-offset-checkpoint");
      Waiting.until(
          "log start " + offset + " on disk of " + node.name(),
          WAIT_MS,
          () -> Files.readAllLines(checkpoint).contains(line));
    }
    truth.event("records of " + partition + " before " + offset + " deleted");
  }

  /** Waits until these brokers have on disk everything that the leader has. */
  public void awaitReplicated(int... brokers) throws Exception {
    awaitReplicated(FOO_0, brokers);
  }

  public void awaitReplicated(TopicPartition partition, int... brokers) throws Exception {
    long end = leaderLog(partition).logEndOffset();
    for (int broker : brokers) {
      Waiting.until(
          "broker " + broker + " has all of " + partition,
          WAIT_MS,
          () -> log(partition, broker).logEndOffset() >= end);
    }
    truth.event("brokers " + Arrays.toString(brokers) + " have " + partition + " up to " + end);
  }

  // What is on disk

  public ReplicaLog log(int broker) throws IOException {
    return log(FOO_0, broker);
  }

  public ReplicaLog log(TopicPartition partition, int broker) throws IOException {
    return ReplicaLog.read(directory(partition, broker));
  }

  public ReplicaLog leaderLog(TopicPartition partition) throws Exception {
    return log(partition, control.leader(partition));
  }

  public Path directory(TopicPartition partition, int broker) {
    return cluster.node(broker).home().resolve(partition.toString());
  }

  public ReplicaLog.Batch awaitBatchAt(TopicPartition partition, long offset) throws Exception {
    List<ReplicaLog.Batch> found = new ArrayList<>();
    Waiting.until(
        "batch at " + offset,
        WAIT_MS,
        () -> leaderLog(partition).batchAt(offset).map(found::add).orElse(false));
    return found.get(0);
  }

  public ReplicaLog.Batch awaitMarker(TopicPartition partition, long producerId, long after)
      throws Exception {
    List<ReplicaLog.Batch> found = new ArrayList<>();
    Waiting.until(
        "marker of producer " + producerId,
        WAIT_MS,
        () ->
            leaderLog(partition).batches().stream()
                .filter(batch -> batch.producerId() == producerId && batch.control() != null)
                .filter(batch -> batch.baseOffset() > after)
                .findFirst()
                .map(found::add)
                .orElse(false));
    return found.get(0);
  }

  /** Keeps what lies on these brokers' disks now as a listing in the truth. */
  public void list(String title, int... brokers) throws IOException {
    for (int broker : brokers) {
      List<String> lines = log(broker).batches().stream().map(ReplicaLog.Batch::toString).toList();
      truth.listing(title + ", broker " + broker, lines);
    }
  }

  // Cleaners

  /** Has one of Kafka's own topics cleaned as soon as those of {@link #compacted()}. */
  public void cleanEagerly(String topic) throws Exception {
    for (String name :
        List.of("delete.retention.ms", "min.cleanable.dirty.ratio", "file.delete.delay.ms")) {
      setTopic(topic, name, compacted().get(name));
    }
  }

  public void rollQuickly(String topic, boolean isQuick) throws Exception {
    setTopic(topic, "segment.ms", isQuick ? QUICK_SEGMENT_MS : SLOW_SEGMENT_MS);
  }

  /**
   * Keeps another transactional id busy until all cleaners have left one record of this one, in a
   * cluster with one partition of {@code __transaction_state}.
   */
  public void compactTransactionState(String transactionalId) throws Exception {
    TopicPartition state = new TopicPartition("__transaction_state", 0);
    cleanEagerly(state.topic());
    rollQuickly(state.topic(), true);
    Waiting.until(
        "one record of " + transactionalId + " in " + state,
        WAIT_MS,
        () -> {
          control.fence("clock");
          Thread.sleep(Long.parseLong(QUICK_SEGMENT_MS));
          boolean all = true;
          for (int broker : Cluster.BROKERS) {
            all &=
                log(state, broker).batches().stream()
                        .flatMap(batch -> batch.records().stream())
                        .filter(record -> record.key().endsWith(transactionalId))
                        .count()
                    == 1;
          }
          return all;
        });
    rollQuickly(state.topic(), false);
    truth.event("all brokers have one record of " + transactionalId + " left in " + state);
  }

  /**
   * Lets segments roll quickly until the cleaners of all these brokers have brought their replica
   * of foo-0 to the wanted state.
   *
   * @param watched offsets whose way to that state is told in the timeline
   */
  public void cleanUntil(String what, long[] watched, Predicate<ReplicaLog> reached, int... brokers)
      throws Exception {
    setTopic("foo", "segment.ms", QUICK_SEGMENT_MS);
    Map<Integer, String> seen = new TreeMap<>();
    Waiting.until(
        what,
        2 * WAIT_MS,
        () -> {
          fill(FOO_0);
          Thread.sleep(FILLER_PAUSE_MS);
          boolean all = true;
          for (int broker : brokers) {
            ReplicaLog log = log(broker);
            tellStage(broker, log, watched, seen);
            all &= reached.test(log);
          }
          return all;
        });
    truth.event("brokers " + Arrays.toString(brokers) + ": " + what);
    setTopic("foo", "segment.ms", SLOW_SEGMENT_MS);
  }

  /**
   * Gives all cleaners something to clean in foo-0, and time for it.
   *
   * @throws IllegalStateException if one of them takes it
   */
  public void confirmCleanersStandStill() throws Exception {
    List<String> before = cleanedTo();
    roll();
    roll();
    Thread.sleep(QUIET_MS);
    List<String> after = cleanedTo();
    if (!before.equals(after)) {
      throw new IllegalStateException("cleaned to " + before + ", then to " + after);
    }
    truth.event("the cleaners stand still at " + after);
  }

  private List<String> cleanedTo() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Server broker : cluster.brokers()) {
      Path checkpoint = broker.home().resolve("cleaner-offset-checkpoint");
      Files.readAllLines(checkpoint).stream()
          .filter(line -> line.startsWith(FOO_0.topic() + " "))
          .forEach(lines::add);
    }
    return lines;
  }

  /**
   * Waits until the running cleaners have brought foo-0 to the wanted state, and writes nothing.
   */
  public void awaitUntil(String what, Predicate<ReplicaLog> reached, int... brokers)
      throws Exception {
    for (int broker : brokers) {
      Waiting.until(what, WAIT_MS, () -> reached.test(log(broker)));
    }
    truth.event("brokers " + Arrays.toString(brokers) + ": " + what);
  }

  private void tellStage(int broker, ReplicaLog log, long[] watched, Map<Integer, String> seen) {
    String now =
        LongStream.of(watched)
            .mapToObj(log::batchAt)
            .flatMap(Optional::stream)
            .distinct()
            .map(ReplicaLog.Batch::toString)
            .collect(Collectors.joining(" | "));
    if (!now.equals(seen.put(broker, now))) {
      truth.event(
          "stage, broker "
              + broker
              + ": "
              + (now.isEmpty() ? "nothing left at these offsets" : now));
    }
  }

  /** Lets the running cleaners come to rest: from here on no data file changes any more. */
  public void settle() throws Exception {
    for (String topic : truth.topics().keySet()) {
      setTopic(topic, "segment.ms", SLOW_SEGMENT_MS);
    }
    long[] quietSinceMs = {System.currentTimeMillis()};
    List<Map<String, String>> last = new ArrayList<>(List.of(Map.of()));
    Waiting.until(
        "cleaners at rest",
        2 * WAIT_MS,
        () -> {
          Map<String, String> now = dataFiles();
          if (!now.equals(last.set(0, now))) {
            quietSinceMs[0] = System.currentTimeMillis();
          }
          return System.currentTimeMillis() - quietSinceMs[0] >= QUIET_MS;
        });
    truth.event("cleaners at rest");
  }

  /** The digests of all log segments of all topics of the scenario, on all brokers. */
  public Map<String, String> dataFiles() throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return DataFiles.digests(cluster.brokers(), truth.topics().keySet());
      } catch (NoSuchFileException e) {
        if (attempt == 20) {
          throw e;
        }
      }
    }
  }

  // Consumers

  /** All partitions of the scenario's topics. */
  public List<TopicPartition> partitions() throws IOException {
    List<TopicPartition> partitions = new ArrayList<>();
    for (Path directory : DataFiles.partitions(cluster.node(1).home(), truth.topics().keySet())) {
      String name = directory.getFileName().toString();
      int dash = name.lastIndexOf('-');
      partitions.add(
          new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1))));
    }
    return partitions;
  }

  /** Makes every running broker leader in turn and reads each partition from the beginning. */
  public void view(TopicPartition partition) throws Exception {
    for (Server node : cluster.brokers()) {
      if (node.isRunning()) {
        control.makeLeader(partition, node.id);
        truth.event("leader of " + partition + " is now " + node.id);
        for (String isolation : Viewer.ISOLATIONS) {
          ReplicaView view =
              new Viewer(bootstrapServers(), control).view(partition, node.id, isolation);
          truth.view(view);
          truth.event(
              String.format(
                  "consumer of %s, leader %d, %s: %d records, HW %d, LSO %d",
                  partition,
                  node.id,
                  isolation,
                  view.records().size(),
                  view.highWatermark(),
                  view.lastStableOffset()));
        }
      }
    }
  }

  /** What a consumer of committed records gets from a broker that is the leader. */
  public ReplicaView readCommitted(TopicPartition partition, int leader) throws Exception {
    return new Viewer(bootstrapServers(), control).view(partition, leader, "read_committed");
  }

  /** As {@link #readCommitted}, but the consumer goes on beyond the last stable offset. */
  public ReplicaView readUncommitted(TopicPartition partition, int leader) throws Exception {
    return new Viewer(bootstrapServers(), control).view(partition, leader, "read_uncommitted");
  }

  public void closeWriters() {
    writers.values().forEach(Writer::close);
    writers.clear();
    foreignWriters.values().forEach(ForeignWriter::abandon);
    foreignWriters.clear();
  }

  @Override
  public void close() {
    closeWriters();
    control.close();
  }
}
