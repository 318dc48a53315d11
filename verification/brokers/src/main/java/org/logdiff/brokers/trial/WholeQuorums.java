package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.KraftCluster;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * Takes metadata or records from whole nodes in several ways, asks {@code logdiff start}, and sees
 * that the nodes do what it has said. Then follows its advice, and reads all records. Each state
 * before a start stays in {@code DIRECTORY/RELEASE/states}; some are kept in {@code
 * samples/quorums}.
 *
 * <pre>WholeQuorums EMPTY_DIRECTORY [RELEASE[/SCENARIO]...]</pre>
 */
public final class WholeQuorums {
  private static final String CLUSTER = "Zk3dX0pTQ1aYwq5Rr7m9Ag";
  private static final String OTHER_CLUSTER = "MkU3OEVBNTcwNTJENDM2Qg";
  private static final String LOSES_METADATA = "quorum-loses-metadata";
  private static final String DOES_NOT_START = "broker-does-not-start";

  private static final String LOSES_RECORDS = "start-loses-records";

  /** In the records of the first batch. */
  private static final int DAMAGED_POSITION = 70;

  /** 3.3-IV3, the lowest that Kafka 4 takes. */
  private static final int METADATA_VERSION_3_3 = 7;

  private final Path work;
  private final String release;
  private final List<String> wrong;
  private KraftCluster cluster;
  private Path state;

  private interface Scenario {
    void run(WholeQuorums quorums) throws Exception;
  }

  private WholeQuorums(Path work, String release, List<String> wrong) {
    this.work = work;
    this.release = release;
    this.wrong = wrong;
  }

  public static void main(String[] arguments) throws Exception {
    Map<String, Scenario> scenarios =
        new TreeMap<>(
            Map.of(
                "static", WholeQuorums::staticQuorum,
                "dynamic", WholeQuorums::dynamicQuorum,
                "damaged", WholeQuorums::damagedFiles,
                "producer", WholeQuorums::fatalProducerSnapshot,
                "releases", WholeQuorums::otherRelease,
                "short", WholeQuorums::shortLogs,
                "single", WholeQuorums::singleNode,
                "three", WholeQuorums::threeVoters,
                "times", WholeQuorums::recoveryTimes));
    List<String> wrong = new ArrayList<>();
    for (String name :
        selected(scenarios.keySet(), List.of(arguments).subList(1, arguments.length))) {
      System.out.println(name);
      String[] parts = name.split("/", -1);
      Path work = Files.createDirectories(Path.of(arguments[0], name)).toAbsolutePath();
      WholeQuorums quorums = new WholeQuorums(work, parts[0], wrong);
      try {
        scenarios.get(parts[1]).run(quorums);
      } catch (IllegalStateException | ExecutionException | IOException e) {
        System.out.println("  " + e.getMessage());
        wrong.add(name + ": " + e.getMessage());
      } finally {
        quorums.close();
      }
    }
    if (!wrong.isEmpty()) {
      throw new IllegalStateException("not as expected: " + wrong);
    }
    System.out.println("All went as expected.");
  }

  /** As {@code RELEASE/SCENARIO}, in the order in which they were asked for. */
  private static List<String> selected(Set<String> scenarios, List<String> asked) {
    List<String> all =
        Stream.of("4.4", "3.9")
            .flatMap(release -> scenarios.stream().map(name -> release + "/" + name))
            .toList();
    List<String> selected = new ArrayList<>(asked.isEmpty() ? all : List.of());
    for (String word : asked) {
      if (!selected.addAll(
          all.stream().filter(name -> (name + "/").startsWith(word + "/")).toList())) {
        throw new IllegalArgumentException(word + " is neither a release nor one of " + all);
      }
    }
    return selected.stream().distinct().toList();
  }

  private static KafkaRelease kafka(String release) {
    return release.equals("3.9") ? KafkaRelease.old("3.9.1") : KafkaRelease.current();
  }

  private void staticQuorum() throws Exception {
    KraftNode broker = node(1, "broker");
    KraftNode controller = node(100, "controller");
    begin(List.of(broker, controller), List.of(controller), false);
    expect("sound-static", broker, "safe");
    expect(null, controller, "safe");

    formatAndRun(controller, CLUSTER);
    expect("controller-formatted", broker, LOSES_METADATA);
    expect(null, controller, LOSES_METADATA);
    seeTheMetadataGo(broker);
    copyMetadata(broker, controller);
    seeAllRecords();

    formatAndRun(controller, OTHER_CLUSTER);
    expect("controller-of-new-cluster", broker, LOSES_METADATA);
    seeEnd(broker, controller);
    controller.setIdentity("cluster.id", CLUSTER);
    copyMetadata(broker, controller);
    seeAllRecords();
  }

  /** One after the other, each mended as advised; a start then tries all that advice. */
  private void damagedFiles() throws Exception {
    KraftNode broker = node(1, "broker");
    KraftNode controller = node(100, "controller");
    begin(List.of(broker, controller), List.of(controller), false);
    if (latestSnapshot(broker) == null) {
      cluster.start();
      Waiting.until("there is a snapshot", Server.WAIT_MS, () -> latestSnapshot(broker) != null);
      stop();
    }

    broker.setIdentity("cluster.id", OTHER_CLUSTER);
    expect("other-cluster-id", broker, DOES_NOT_START);
    seeEnd(broker, controller);
    broker.setIdentity("cluster.id", CLUSTER);
    for (Path file :
        List.of(
            controller.metadata().resolve("quorum-state"),
            controller.logDir.resolve("bootstrap.checkpoint"),
            latestSnapshot(controller))) {
      // Text in place of a snapshot reads as a batch that is cut.
      boolean isSnapshot = file.equals(latestSnapshot(controller));
      Files.writeString(file, "not what Kafka has written");
      expect(null, controller, isSnapshot ? LOSES_RECORDS : DOES_NOT_START);
      seeEnd(controller);
      Files.delete(file);
    }
    Files.writeString(latestSnapshot(broker), "not what Kafka has written");
    expect(null, broker, LOSES_RECORDS);
    seeEnd(broker, controller);
    copyMetadata(controller, broker);
    seeAllRecords();

    damageMetadataLog(controller);
    expect("metadata-log-damaged", controller, LOSES_RECORDS);
    seeTheMetadataGo(broker);
    copyMetadata(broker, controller);
    seeAllRecords();

    DataFiles.delete(controller.metadata());
    expect("controller-emptied", controller, LOSES_METADATA);
    seeTheMetadataGo(broker);
    copyMetadata(broker, controller);
    DataFiles.delete(broker.metadata()); // a broker fetches it anew
    // No quorum-state is left to name the voters.
    seeAllRecords(
        "--config",
        controller.settingsFile().toString(),
        "--config",
        broker.settingsFile().toString());
  }

  private void dynamicQuorum() throws Exception {
    KraftNode broker = node(1, "broker");
    KraftNode controller = node(100, "controller");
    begin(List.of(broker, controller), List.of(controller), true);
    expect("sound-dynamic", broker, "safe");

    String directoryId = controller.setIdentity("directory.id", Uuid.randomUuid().toString());
    expect("voter-with-other-directory-id", controller, "quorum-has-no-leader");
    seeEnd(broker, controller);
    controller.setIdentity("directory.id", directoryId);
    seeAllRecords();

    formatAndRun(controller, CLUSTER, "--standalone");
    expect("controller-formatted-standalone", broker, LOSES_METADATA);
    seeTheMetadataGo(broker);
    controller.setIdentity("directory.id", directoryId);
    copyMetadata(broker, controller);
    seeAllRecords();
  }

  private void singleNode() throws Exception {
    KraftNode node = node(1, "broker,controller");
    begin(List.of(node), List.of(node), false);

    DataFiles.delete(node.metadata());
    expect(null, node, LOSES_RECORDS, "--config", node.settingsFile().toString());
    expect("metadata-removed", node, "undetermined");
    node.start();
    awaitDirectory(node, "-stray");
    seen("renames the topic's directory to -stray");
    cluster.createTopic();
    node.stop();
    expect("all-stray", node, "stray-holds-records");
    seen("serves the new topic, which is empty");
    Path stray = directory(node, "-stray");
    putUnderTheNewId(node, Files.move(stray, work.resolve(stray.getFileName())));
    seeAllRecords();

    node.start();
    cluster.read();
    cluster.deleteTopic();
    awaitDirectory(node, "-delete");
    node.stop();
    expect("deleted-topic", node, "start-loses-records");
    Path deleted = directory(node, "-delete");
    Path copy = work.resolve("deleted");
    EvidenceCopy.copyTree(deleted, copy);
    node.start();
    Waiting.until("the directory is removed", Server.WAIT_MS, () -> !Files.exists(deleted));
    seen("removes the directory");
    cluster.createTopic();
    node.stop();
    putUnderTheNewId(node, copy);
    seeAllRecords();
  }

  private void threeVoters() throws Exception {
    List<KraftNode> nodes = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      nodes.add(node(id, "broker,controller"));
    }
    begin(nodes, nodes, false);
    KraftNode last = nodes.get(0);
    List<KraftNode> emptied = nodes.subList(1, 3);
    for (KraftNode node : emptied) {
      DataFiles.delete(node.metadata());
    }
    expect("two-of-three-voters-emptied", emptied.get(0), LOSES_METADATA);
    cluster.keep();
    for (KraftNode node : emptied) {
      node.start();
    }
    awaitRecords(emptied.get(0));
    seen("elects a leader with the other empty voter, and begins a new metadata log");
    cluster.putBack();
    for (KraftNode node : emptied) {
      copyMetadata(last, node);
    }
    seeAllRecords();
  }

  /** The log of the last leader is emptied, and then that of a follower. */
  private void shortLogs() throws Exception {
    KraftNode whole = node(1, "broker");
    KraftNode last = node(2, "broker");
    KraftNode controller = node(100, "controller");
    format(List.of(whole, last, controller), List.of(controller), false);
    cluster.start();
    cluster.createTopic(List.of(whole, last));
    awaitBothInSync();
    cluster.write();
    cluster.stop();
    byte[] records = Files.readAllBytes(log(whole));

    Files.write(log(last), new byte[0]);
    expect("last-leader-emptied", last, LOSES_RECORDS);
    cluster.keep();
    cluster.start();
    Waiting.until("the records go", Server.WAIT_MS, () -> !beginsWith(log(whole), records));
    seen("is elected, and the other replica truncates all records");
    cluster.putBack();
    controller.start();
    whole.start();
    TopicPartitionInfo described = cluster.await("it is described", partition -> true);
    if (described.leader() == null || described.leader().isEmpty()) {
      System.out.println("  without it the partition has no leader");
      cluster.electUncleanly();
    }
    cluster.await(
        "the other leads",
        partition -> partition.leader() != null && partition.leader().id() == whole.id);
    last.start();
    seeBothHave(records, whole, last);

    Files.write(log(whole), new byte[0]);
    expect("follower-emptied", whole, "high-watermark-beyond-log-end");
    cluster.start();
    seeBothHave(records, whole, last);
    seen("fetches the records again");
  }

  private void awaitBothInSync() throws Exception {
    cluster.await("both are in the ISR", partition -> partition.isr().size() == 2);
  }

  private void seeBothHave(byte[] records, KraftNode one, KraftNode other) throws Exception {
    awaitBothInSync();
    cluster.read();
    cluster.stop();
    if (!beginsWith(log(one), records) || !beginsWith(log(other), records)) {
      throw new IllegalStateException("a replica lacks records");
    }
    System.out.println("  after the advice, both replicas have all records");
  }

  private void fatalProducerSnapshot() throws Exception {
    KraftNode node = node(1, "broker,controller");
    begin(List.of(node), List.of(node), false);
    Path latest = last(node.partition(), ".snapshot");
    Path snapshot = latest.resolveSibling("%020d.snapshot".formatted(10));
    Files.write(snapshot, withOpenTransaction(Files.readAllBytes(latest)));
    Files.delete(latest);
    expect("fatal-producer-snapshot", node, DOES_NOT_START);
    seeEnd(node);
    Files.delete(snapshot);
    seeAllRecords();
  }

  /** The last field of the last entry is the first offset of that producer's transaction. */
  private static byte[] withOpenTransaction(byte[] snapshot) {
    int crcPosition = Short.BYTES;
    int checked = crcPosition + Integer.BYTES;
    ByteBuffer bytes = ByteBuffer.wrap(snapshot).putLong(snapshot.length - Long.BYTES, 0);
    CRC32C crc = new CRC32C();
    crc.update(snapshot, checked, snapshot.length - checked);
    return bytes.putInt(crcPosition, (int) crc.getValue()).array();
  }

  /** 4.4 is downgraded; 3.9 is upgraded with the metadata version of its first day. */
  private void otherRelease() throws Exception {
    KraftNode node = node(1, "broker,controller");
    boolean isUpgrade = release.equals("3.9");
    String other = isUpgrade ? "4.4" : "3.9";
    cluster = new KraftCluster(work, List.of(node));
    node.join(List.of(node), false);
    node.set("metadata.log.max.record.bytes.between.snapshots", "20971520");
    node.format(CLUSTER, "--release-version", isUpgrade ? "3.3-IV0" : release);
    cluster.start();
    cluster.createTopic();
    cluster.write();
    cluster.stop();
    expect(null, node, DOES_NOT_START, "--release", other);
    node.install(kafka(other));
    seeEnd(node);
    node.install(kafka(release));
    if (isUpgrade) {
      node.start();
      cluster.read();
      cluster.raiseMetadataVersion(METADATA_VERSION_3_3);
      node.stop();
      expect("raised-without-snapshot", node, DOES_NOT_START, "--release", other);
      node.install(kafka(other));
      seeEnd(node);
      node.install(kafka(release));
      node.set("metadata.log.max.snapshot.interval.ms", "1000");
      node.start();
      Waiting.until("there is a snapshot", Server.WAIT_MS, () -> latestSnapshot(node) != null);
      node.stop();
      expect(null, node, "safe", "--release", other);
      node.install(kafka(other));
    }
    seeAllRecords();
  }

  private void recoveryTimes() throws Exception {
    KraftNode node = node(1, "broker,controller");
    begin(List.of(node), List.of(node), false);
    RecoveryTimes.measure(cluster);
  }

  private KraftNode node(int id, String roles) throws IOException {
    return new KraftNode(id, roles, work, kafka(release), new ClassArchives(work.getParent()));
  }

  /** The records are written after a restart, so that their leader epoch is above a new topic's. */
  private void begin(List<KraftNode> nodes, List<KraftNode> voters, boolean isDynamic)
      throws Exception {
    format(nodes, voters, isDynamic);
    cluster.start();
    cluster.createTopic();
    nodes.get(0).stop();
    nodes.get(0).start();
    cluster.write();
    stop();
  }

  private void format(List<KraftNode> nodes, List<KraftNode> voters, boolean isDynamic)
      throws Exception {
    cluster = new KraftCluster(work, nodes);
    for (KraftNode node : nodes) {
      node.join(voters, isDynamic);
      boolean isStandalone = isDynamic && voters.contains(node);
      node.format(CLUSTER, isStandalone ? new String[] {"--standalone"} : new String[0]);
    }
  }

  /** The last of several voters would wait minutes for a controller to let it go. */
  private void stop() throws Exception {
    if (cluster.nodes.size() > 2) {
      cluster.nodes.get(0).stop();
      cluster.kill();
    }
    cluster.stop();
  }

  private void formatAndRun(KraftNode controller, String clusterId, String... options)
      throws Exception {
    controller.format(clusterId, options);
    controller.start();
    awaitRecords(controller);
    controller.stop();
  }

  private static void awaitRecords(KraftNode node) throws Exception {
    Path log = node.metadata().resolve("0".repeat(20) + ".log");
    Waiting.until(
        "a leader has written", Server.WAIT_MS, () -> Files.exists(log) && Files.size(log) > 600);
  }

  /** With a bad batch near its beginning and no snapshot, the node has none of its topics. */
  private static void damageMetadataLog(KraftNode node) throws IOException {
    for (Path file : DataFiles.list(node.metadata())) {
      if (file.toString().endsWith(".checkpoint")) {
        Files.delete(file);
      }
    }
    Path log = last(node.metadata(), ".log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[DAMAGED_POSITION] ^= 1;
    Files.write(log, bytes);
  }

  /** The way back for the metadata log. */
  private static void copyMetadata(KraftNode from, KraftNode to) throws IOException {
    for (Path file : DataFiles.list(Files.createDirectories(to.metadata()))) {
      if (!file.endsWith("quorum-state")) {
        Files.delete(file);
      }
    }
    for (Path file : DataFiles.list(from.metadata())) {
      if (!file.endsWith("quorum-state")) {
        Files.copy(file, to.metadata().resolve(file.getFileName()));
      }
    }
  }

  /** The way back for a directory whose topic the metadata does not have. */
  private void putUnderTheNewId(KraftNode node, Path old) throws IOException, InterruptedException {
    Path current = node.partition();
    String name = current.getFileName().toString();
    String topicId =
        Files.readString(current.resolve("partition.metadata")).split("topic_id: ", -1)[1].strip();
    Path backup = Files.createTempDirectory(work, "backup");
    Path salvaged = backup.resolve(name);
    Process salvage =
        new ProcessBuilder(
                System.getProperty("logdiff.launcher"),
                "salvage",
                old.toString(),
                "--partition=" + name,
                "--topic-id=" + topicId,
                "--out=" + salvaged)
            .redirectErrorStream(true)
            .start();
    String answer = new String(salvage.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (salvage.waitFor() == 2) {
      throw new IllegalStateException(answer);
    }
    Files.move(current, backup.resolve("empty"));
    Files.move(salvaged, current);
  }

  /** Starts the nodes, and sees that the first ends. */
  private void seeEnd(KraftNode... nodes) throws Exception {
    cluster.keep();
    for (KraftNode node : nodes) {
      node.start();
    }
    Waiting.until("the node has ended", Server.WAIT_MS, () -> !nodes[0].isRunning());
    seen("ends");
    cluster.putBack();
  }

  private void seeTheMetadataGo(KraftNode broker) throws Exception {
    cluster.keep();
    Path log = last(broker.metadata(), ".log");
    byte[] before = Files.readAllBytes(log);
    boolean isSaidToHang = cluster.ask(broker).contains("\"hangs\"");
    cluster.start();
    if (isSaidToHang) {
      // A leader writes two records a second, and a broker that follows it has acted long before.
      Path led = cluster.nodes.get(1).metadata().resolve("0".repeat(20) + ".log");
      Waiting.until(
          "the controller has led for a while",
          Server.WAIT_MS,
          () -> Files.exists(led) && Files.size(led) > 6000);
      if (!broker.isRunning() || !beginsWith(log, before)) {
        throw new IllegalStateException("the broker does not hang");
      }
      seen("begins a new metadata log, and the broker hangs");
      cluster.putBack();
      return;
    }
    Waiting.until(
        "the broker has ended, or lost its metadata log",
        Server.WAIT_MS,
        () -> !broker.isRunning() || !beginsWith(log, before));
    seen(broker.isRunning() ? "truncates its metadata log to follow the new one" : "ends");
    cluster.putBack();
  }

  private static boolean beginsWith(Path file, byte[] bytes) throws IOException {
    try {
      return Arrays.equals(bytes, Arrays.copyOf(Files.readAllBytes(file), bytes.length));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private void seeAllRecords(String... options) throws Exception {
    for (KraftNode node : cluster.nodes) {
      expect(null, node, "safe", options);
    }
    cluster.start();
    cluster.read();
    stop();
    System.out.println("  after the advice, all records are read");
  }

  private static void awaitDirectory(KraftNode node, String ending) throws Exception {
    Waiting.until("there is a " + ending, Server.WAIT_MS, () -> directory(node, ending) != null);
  }

  /** Null if there is none. */
  private static Path directory(KraftNode node, String ending) throws IOException {
    return last(node.logDir, ending);
  }

  private static Path log(KraftNode node) throws IOException {
    return last(node.partition(), ".log");
  }

  private static Path latestSnapshot(KraftNode node) throws IOException {
    return last(node.metadata(), ".checkpoint");
  }

  private static Path last(Path folder, String ending) throws IOException {
    return DataFiles.list(folder).stream()
        .filter(path -> path.toString().endsWith(ending))
        .max(Path::compareTo)
        .orElse(null);
  }

  /**
   * @param name under which the state is kept; null if it is not
   * @param said a finding's id, or the answer
   */
  private void expect(String name, KraftNode node, String said, String... options)
      throws IOException {
    boolean isSaid = cluster.ask(node, options).contains('"' + said + '"');
    System.out.println("  " + node.logDir.getFileName() + (isSaid ? ": " : ": NOT ") + said);
    if (!isSaid) {
      wrong.add(node.logDir + " " + said);
    }
    if (name != null) {
      state = work.resolveSibling("states").resolve(name);
      cluster.copyTo(state);
      shrink(state);
      Files.write(
          state.resolve("truth.properties"),
          List.of(
              "node=" + node.logDir.getFileName(),
              "options=" + String.join(" ", options),
              "said=" + said));
    }
  }

  /**
   * Preallocated indexes of the metadata log have 10 MiB each, and every start builds them anew.
   */
  private static void shrink(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) {
        if (file.toString().endsWith("index") && Files.size(file) > 1 << 20) {
          Files.write(file, new byte[0]);
        }
      }
    }
  }

  private void seen(String what) throws IOException {
    System.out.println("  the node " + what);
    if (state != null) {
      Path truth = state.resolve("truth.properties");
      Files.writeString(truth, Files.readString(truth) + "seen=the node " + what + "\n");
      state = null;
    }
  }

  private void close() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }
}
