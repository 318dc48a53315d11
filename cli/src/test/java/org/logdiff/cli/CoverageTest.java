package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** No answer is green without saying what it did not cover. */
class CoverageTest {
  private static final Path LOST = Samples.named("lost-tombstone").directory();
  private static final String DESCRIPTION =
      "\tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,3\n";

  @TempDir Path folder;

  private record Run(int status, String out) {
    /** Lines joined again. */
    String words() {
      return out.replaceAll("\\s+", " ").strip();
    }
  }

  private static Run run(Object... arguments) {
    TestConsole test = new TestConsole();
    int status =
        Program.run(
            test.console, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    return new Run(status, test.out() + test.err());
  }

  private static void assertRun(int status, String words, Run run) {
    assertEquals(status, run.status(), run.out());
    assertTrue(run.words().contains(words), run.out());
  }

  /** A broker with foo-0 and its small files, except those that match. */
  private Path copy(String broker, String to, String without) throws IOException {
    return copy(LOST.resolve(broker), folder.resolve(to), without);
  }

  private static Path copy(Path from, Path parent, String without) throws IOException {
    Path broker = parent.resolve(from.getFileName());
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = from.relativize(file).toString();
        if (name.matches("(foo-0/|__cluster_metadata-0/)?[^/]*") && !name.matches(without)) {
          Path target = broker.resolve(name);
          Files.createDirectories(target.getParent());
          Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    return broker;
  }

  @Test
  void brokersNamedOneByOneAreGreenAndSayWhoIsMissing() throws IOException {
    Path one = Samples.named("healthy").broker("kafka1");
    Path two = Samples.named("healthy").broker("kafka2");
    Run run =
        run(
            one,
            two,
            "-p",
            "foo-0",
            "--metrics",
            folder.resolve("m.prom"),
            "--junit",
            folder.resolve("j.xml"),
            "--json",
            folder.resolve("r.json"));
    assertEquals(0, run.status());
    assertRun(
        0,
        "foo-0: consistent on the compared replicas. Broker 3 was not compared, and has been out of the ISR.",
        run);
    assertTrue(
        Files.readString(folder.resolve("m.prom"))
            .matches("(?s).*\nlogdiff_replicas_not_compared\\{[^}]*} 1\n.*"));
    assertTrue(
        Files.readString(folder.resolve("j.xml"))
            .contains("name=\"replicasNotCompared\" value=\"1\""));
    assertEquals(
        1,
        new ObjectMapper()
            .readTree(folder.resolve("r.json").toFile())
            .path("replicasNotCompared")
            .asInt());
    assertRun(3, "all are required", run(one, two, "-p", "foo-0", "--require-all-replicas"));
  }

  @Test
  void aBrokerThatWasOnlyStoppedFirstNeedNotBeGiven() {
    for (String name : List.of("healthy-after-outage", "healthy-transactions-tv0", "behind")) {
      Path sample = Samples.named(name).directory();
      assertRun(
          0,
          "consistent on the compared replicas",
          run(sample.resolve("kafka1"), sample.resolve("kafka2"), "-p", "foo-0"));
    }
  }

  /** By the sample's truth, broker 2 missed a tombstone. */
  @Test
  void aBrokerThatWasAwayForLongMustBeGiven() {
    Path one = LOST.resolve("kafka1");
    Path three = LOST.resolve("kafka3");
    String why = "2 has been out of the ISR for long enough to miss a tombstone";

    assertRun(3, why, run(one, three, "-p", "foo-0"));
    assertRun(3, why, run("risk", one, three, "-p", "foo-0"));
    assertRun(3, why, run("key", "user-17", one, three, "-p", "foo-0"));
    assertRun(3, why.substring(2), run("key", "user-17", LOST.resolve("kafka2"), "-p", "foo-0"));
  }

  @Test
  void keyDoesNotSayWhatConsumersGetFromSuchALeader() throws IOException {
    Path one = copy("kafka1", "early", "none");
    // The metadata log is cut while broker 2 is the leader.
    Path metadata = one.resolve("__cluster_metadata-0").resolve("00000000000000000000.log");
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(metadata));
    int end = 0;
    while (log.getLong(end) <= 86) {
      end += Long.BYTES + Integer.BYTES + log.getInt(end + Long.BYTES);
    }
    Files.write(metadata, Arrays.copyOf(log.array(), end));

    for (String key : List.of("user-17", "color")) {
      Run run = run("key", key, one, "-p", "foo-0");
      assertRun(3, "Broker 2 is the leader of foo-0, and was not given, so these files", run);
      assertFalse(run.words().contains("empty store"), run.out());
    }
  }

  @Test
  void aControllerNeedsNoCheckpointFiles() throws IOException {
    Path controller = copy("kafka1", "controller", "foo-0/.*|.*offset-checkpoint|.kafka_clean.*");
    Files.writeString(
        controller.resolve("meta.properties"),
        Files.readString(controller.resolve("meta.properties"))
            .replace("node.id=1", "node.id=100"));

    Run run = run(LOST.resolve("kafka1"), controller, "-p", "__cluster_metadata-0");

    assertRun(0, "consistent", run);
    assertFalse(run.words().contains("offset-checkpoint"), run.out());
  }

  @Test
  void aLossOnAnotherPartitionsLeaderLeavesThePresentEffectUnknown() throws IOException {
    Path one = copy("kafka1", "two", "__.*");
    Path two = copy("kafka2", "two", "__.*");
    String segment = "00000000000000000000.log";
    // In bar-0, the leader lacks the first of two batches, and no offset is free for a tombstone.
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(one.resolve("foo-0").resolve(segment)));
    int prefixBytes = Long.BYTES + Integer.BYTES;
    int second = prefixBytes + log.getInt(Long.BYTES);
    int third = second + prefixBytes + log.getInt(second + Long.BYTES);
    byte[] whole = Arrays.copyOf(log.putLong(0, 0).putLong(second, 1).array(), third);
    Files.write(Files.createDirectory(two.resolve("bar-0")).resolve(segment), whole);
    Files.write(
        Files.createDirectory(one.resolve("bar-0")).resolve(segment),
        Arrays.copyOfRange(whole, second, whole.length));
    String foo = DESCRIPTION.replace("1,2,3", "1,2").replace("1,3", "1,2");
    Path description =
        Files.writeString(folder.resolve("topics.txt"), foo + foo.replace("foo", "bar"));
    Path brokers = LOST.resolve("broker-conf/kafka1.properties");

    assertRun(
        1,
        "Not happening now",
        run(one, two, "--config", description, "--config", brokers, "-p", "foo-0"));
    assertRun(
        1,
        "The present effect is unknown",
        run(one, two, "--config", description, "--config", brokers));
  }

  @Test
  void withoutMetadataADescriptionTellsReplicasAndIsr() throws IOException {
    Path one = copy("kafka1", "zk", "__.*");
    Path three = copy("kafka3", "zk", "__.*|.*snapshot");
    assertRun(
        0,
        "compared. Compared without: producer snapshots (broker 3), __cluster_metadata.",
        run(one, three));
    assertRun(0, "consistent. There may be more replicas.", run(one, three));
    assertRun(3, "their number is unknown", run(one, three, "--require-all-replicas"));
    Path description = Files.writeString(folder.resolve("topics.txt"), DESCRIPTION);
    assertRun(
        0,
        "Broker 2 was not compared, and has been out of the ISR",
        run(one, three, "--config", description));
    Files.delete(one.resolve(".kafka_cleanshutdown"));
    assertRun(
        3,
        "Broker 2 is out of the ISR. It may be too late already: it is not known since when it has been out",
        run("risk", one, three, "--config", description, "--at", "2027-01-01T00:00:00Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "__.*"})
  void aReplicaThatIsMissingByAccidentIsNeverGreen(String without) throws IOException {
    Path one = copy("kafka1", "fleet/orders", without);
    Path three = copy("kafka3", "fleet/orders", without);
    Files.createDirectory(one.resolveSibling("kafka2"));
    assertRun(3, "kafka2: is empty", run(one.getParent()));
    assertRun(
        3,
        "Verdict: undetermined",
        run("fleet", folder.resolve("fleet"), "--out", folder.resolve("out")));
    Path two = copy("kafka2", "other", without + "|foo-0/.*");
    assertRun(3, "left out of the copy", run(one, two, three, "-p", "foo-0"));
    assertRun(without.isEmpty() ? 3 : 2, "left out of the copy", run(one, two));
  }

  @Test
  void aMergeDoesNotPassOffEarlierResultsAsNew() throws IOException {
    Path evidence = copy("kafka1", "fleet/orders", "__.*").getParent().getParent();
    copy("kafka3", "fleet/orders", "__.*");
    Path out = folder.resolve("out");
    run("fleet", evidence, "--out", out, "--shard", "0/1");
    assertRun(0, "Verdict: consistent", run("fleet", "--merge", "--out", out));
    assertRun(0, "no shard has run since the last merge", run("fleet", "--merge", "--out", out));
    assertEquals(
        2, run("fleet", folder.resolve("unmounted"), "--out", out, "--shard", "0/1").status());
    assertRun(2, "shard 0/1: it failed", run("fleet", "--merge", "--out", out));
    run("fleet", evidence, "--out", out, "--shard", "0/1");
    assertRun(0, "Verdict: consistent", run("fleet", "--merge", "--out", out));
  }

  @Test
  void knownErrorsAreNotConsistentAndRiskDoesNotDropThem() {
    Path report = folder.resolve("known.json");
    run(LOST, "-p", "foo-0", "--json", report);
    Run known = run(LOST, "--known", report, "--all");
    assertRun(0, "foo-0: no new findings, 1 known", known);
    assertTrue(known.words().startsWith("Verdict: no new"), known.out());
    assertRun(1, "lost-tombstone: broker 2", run("risk", LOST, "-p", "foo-0"));
    assertEquals(0, run("risk", LOST, "-p", "foo-0", "--known", report).status());
  }

  @Test
  void failedRunsHaveSeriesOfTheirOwn() throws IOException {
    Set<String> series = new HashSet<>();
    for (String name : List.of("a.prom", "b.prom")) {
      assertEquals(
          2,
          run(folder.resolve("x"), folder.resolve("y"), "--metrics", folder.resolve(name))
              .status());
      Files.readAllLines(folder.resolve(name)).stream()
          .filter(line -> !line.startsWith("#"))
          .forEach(line -> assertTrue(series.add(line.replaceFirst(" \\d+$", "")), line));
    }
    assertTrue(series.contains("logdiff_exit_status{cluster_id=\"\",run=\"b\"}"), series::toString);
  }

  @Test
  void largeLogsOfGroupsAreReadLikeSmallOnes() throws IOException {
    assertFalse(
        run(withLargeGroups("healthy"), "-p", "foo-0").words().contains("committed offsets in"));
    String broken = "lost-abort-marker-read-tv2-killed";
    JsonNode readers =
        JsonRun.of(withLargeGroups(broken), "-p", "foo-0").at("/partitions/0/readers");
    assertFalse(readers.isEmpty());
    assertEquals(
        JsonRun.of(Samples.named(broken).directory(), "-p", "foo-0")
            .at("/partitions/0/readers")
            .findValues("standing"),
        readers.findValues("standing"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "__.*"})
  void noPartitionIsConsistentBesideARefusedArchive(String without) throws IOException {
    Path archive = Files.write(folder.resolve("kafka2.tar.gz"), new byte[] {0x1f, (byte) 0x8b, 8});
    JsonNode compared =
        JsonRun.of(
            copy("kafka1", "a", without), archive, copy("kafka3", "a", without), "-p", "foo-0");
    assertEquals("undetermined", compared.at("/partitions/0/verdict").asString());
  }

  @Test
  void indexesThatWereNotCopiedBlameNobodyAndServeNoAbortedRecords() throws IOException {
    Path broker = Samples.named("healthy-transactions-tv2").copyTo(folder).broker("kafka2");
    JsonNode whole = JsonRun.of("txns", broker, "-p", "foo-0");
    try (Stream<Path> files = Files.list(broker.resolve("foo-0"))) {
      for (Path file : files.filter(each -> each.toString().endsWith("index")).toList()) {
        Files.delete(file);
      }
    }
    assertFalse(whole.path("transactions").isEmpty());
    assertEquals(
        whole.path("transactions"), JsonRun.of("txns", broker, "-p", "foo-0").path("transactions"));
    for (String command : List.of("check", "txns", "clean")) {
      assertRun(0, "transaction indexes: missing or unusable", run(command, broker, "-p", "foo-0"));
    }
  }

  @Test
  void aLogWhoseIndexesRemainIsMissingAndNotDamaged() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    Path broker = sample.broker("kafka2");
    Files.delete(broker.resolve("foo-0/00000000000000000592.log"));

    for (JsonNode report :
        List.of(
            JsonRun.of(sample.directory(), "-p", "foo-0"),
            JsonRun.of("check", broker, "-p", "foo-0"))) {
      List<JsonNode> findings = report.findParents("severity");
      assertEquals(1, findings.size(), findings::toString);
      assertEquals("missing-segment", findings.get(0).path("id").asString());
      assertTrue(findings.get(0).path("summary").asString().startsWith("offsets 592 to 672"));
    }
    assertRun(3, "no segment holds offsets 592 to 672", run("start", broker));
    assertRun(3, "the segment at offset 592 is missing", run("key", "x", broker, "-p", "foo-0"));
  }

  @Test
  void usageAndExportSayWhichCheckpointsTheyDidWithout() throws IOException {
    Path whole = copy("kafka1", "whole", "");
    Path bare = copy("kafka1", "bare", "[^/]*-checkpoint");
    assertRun(0, "cleaner-offset-checkpoint (broker 1): missing or unusable", run("usage", bare));
    assertRun(0, "log-start-offset-checkpoint: missing or", run("export", bare, "-p", "foo-0"));
    assertFalse(run("usage", whole).words().contains("in this copy"));
    assertFalse(run("export", whole, "-p", "foo-0").words().contains("in this copy"));
    assertRun(0, ", by assumed settings.", run("usage", copy("kafka1", "zk", "__.*")));
  }

  @Test
  void onZooKeeperADescriptionTellsWhetherAShortLogCanLead() throws IOException {
    Sample sample = Samples.named("lost-tombstone-magic1-gzip").copyTo(folder);
    Path broker = sample.broker("kafka1");
    try (Stream<Path> files = Files.list(broker.resolve("foo-0"))) {
      Path active =
          files.filter(each -> each.toString().endsWith(".log")).max(Path::compareTo).orElseThrow();
      Files.write(active, new byte[0]);
    }
    assertEquals("not-safe", startWithIsr(broker, "1,3"));
    assertEquals("safe", startWithIsr(broker, "2,3"));
  }

  /**
   * The others' stored high watermarks lag, so the files alone fit a copy that was made earlier.
   */
  @Test
  void aDescriptionTellsAReplicaThatIsDownFromOneThatWasCopiedEarlier() throws IOException {
    Sample sample = Samples.named("tombstone-gone-before-catch-up");
    Path cluster = folder.resolve("zk");
    for (String broker : List.of("kafka1", "kafka2", "kafka3")) {
      Path copy = copy(sample.broker(broker), cluster, "__.*");
      Files.writeString(copy.resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 0\n");
    }
    Path description = Files.writeString(folder.resolve("topics.txt"), DESCRIPTION);

    JsonNode alone = JsonRun.of(cluster).at("/partitions/0");
    JsonNode described = JsonRun.of(cluster, "--config", description).at("/partitions/0");

    assertEquals("[]", alone.path("wrong").toString());
    assertEquals("[\"kafka2\"]", described.path("wrong").toString());
    assertEquals("tombstone-gone-before-catch-up", described.at("/findings/0/id").asString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.9.0.1", "0.10.2.2"})
  void whatAnOldBrokerDoesNotWriteIsNotMissingFromTheCopy(String release) {
    Path broker = Samples.named("healthy-message-formats-" + release).broker("kafka1");
    for (String command : List.of("txns", "check", "clean")) {
      Run run = run(command, broker, "-p", "magic0-gzip-0", "--verbose");
      assertEquals(0, run.status(), run.out());
      assertFalse(run.words().contains("in this copy"), run.out());
    }
  }

  private String startWithIsr(Path broker, String isr) throws IOException {
    Path described =
        Files.writeString(
            folder.resolve("topics.txt"), DESCRIPTION.replace("Isr: 1,3", "Isr: " + isr));
    return JsonRun.of("start", broker, "--config", described).path("answer").asString();
  }

  /** One active segment is preallocated. */
  private Path withLargeGroups(String name) throws IOException {
    Sample sample = Samples.named(name).copyTo(folder.resolve(name));
    try (Stream<Path> files = Files.list(sample.broker("kafka1").resolve("__consumer_offsets-0"))) {
      Path log =
          files.filter(file -> file.toString().endsWith(".log")).max(Path::compareTo).orElseThrow();
      Files.write(log, new byte[17 << 20], StandardOpenOption.APPEND);
    }
    return sample.directory();
  }

  /** The checkpoint is as a 4.4.0 broker writes it for a tiered topic. */
  @Test
  void aLocalStartIsNotTheLogStart() throws IOException {
    Path one = copy("kafka1", "tiered", "__.*|foo-0/0{20}\\..*");
    assertRun(2, "files are missing", run("txns", one));
    Files.writeString(one.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 0\n");
    assertRun(0, "tiered storage, log start offset 0, local log start offset", run("txns", one));
    assertRun(0, "only in tiered storage", run("txns", one));
    assertRun(0, "tiered storage, local log start offset", run("clean", one));
    assertRun(0, "It is in tiered storage", run("clean", one, "--explain", "0"));
    assertRun(0, "local offsets", run("check", one));
    assertRun(3, "offsets below 16 are in tiered storage", run("key", "x", one));
    assertRun(0, "local log start", run("shell", one, "-c", "cd foo-0; ls"));
  }
}
