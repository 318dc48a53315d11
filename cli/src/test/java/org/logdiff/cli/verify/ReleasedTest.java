package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.Program;
import org.logdiff.cli.Released;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.WatchedCluster;
import org.logdiff.cli.output.json.Names;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.ClusterState;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StoredVerdict;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a release has offered and written goes on working. {@code tools/record-release} records it.
 *
 * <p>A report of the same build must agree in every sentence. So if reports fail here for their
 * wording, {@code build.properties} in {@code cli/target/classes} still names a recorded commit.
 */
@Tag(Effort.SLOW)
class ReleasedTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String LOST = "lost-tombstone";
  private static final String STUCK = "stuck-lso-gravestone-tv2-killed";

  /** Each needs an upgrade step in the changelog. */
  private static final Map<String, String> CORRECTED_SEVERITIES =
      Map.of("disputed-value warning", "disputed-value error");

  /** These let a reader test a guess, and the changelog has their upgrade step too. */
  private static final Pattern NOW_NULLABLE = Pattern.compile(".*/properties/(hash|crc)/type");

  /** Of the two lost tombstones. They were made from the keys, and still mute their findings. */
  private static final Map<String, String> EARLIER_FINGERPRINTS =
      Map.of(
          "416e62209a163b2b8f181dec", "2df81bbd3c2c4a8ba42d37fe",
          "fe0d809b0fad793b03ee8e62", "bed2b039345f4a6df42146ce");

  static List<Path> releases() throws IOException {
    return Released.all("options.txt").stream().map(Path::getParent).toList();
  }

  static List<Path> documentsWithSchema() throws IOException {
    return Released.all(
        "{evidence*,export,ticket,incident,check,risk,clean,cleaners,transactions,inspection,start,producer,usage,key,record,records-export,salvage,survey,topic-export,outages,fleet/clusters/*}.json*");
  }

  static List<Path> outputsOfCommands() throws IOException {
    return Released.all(
        "{evidence*,incident,check,risk,clean,cleaners,transactions,inspection,start,producer,verification,pages,usage,key,records-export,salvage,survey,topic-export}.json*");
  }

  static List<Path> schemas() throws IOException {
    return Released.all("*.schema.json");
  }

  static List<Path> evidence() throws IOException {
    return Released.all("{evidence*,export,ticket,incident}.json");
  }

  static List<Path> reportsOnCopies() throws IOException {
    return Released.all("{running,structured}/{evidence,incident}.json");
  }

  static List<Path> copiesOfRunningBrokers() throws IOException {
    return Released.all("running/copies");
  }

  static List<Path> savedTransactions() throws IOException {
    return Released.all("saves/transaction/foo-0.1000-2.jsonl");
  }

  static List<Path> disputedKeys() throws IOException {
    return Released.all("disputed-keys.jsonl");
  }

  static List<Path> savedTails() throws IOException {
    return Released.all("saves/tails/foo-0");
  }

  static List<Path> slimCopies() throws IOException {
    return Released.all("slim");
  }

  static List<Path> slimCopiesWithTextLogs() throws IOException {
    return Released.all("slim-with-logs");
  }

  static List<Path> fetches() throws IOException {
    return Released.all("fetched");
  }

  static List<Path> fleets() throws IOException {
    return Released.all("fleet");
  }

  static List<Path> metrics() throws IOException {
    return Released.all("metrics.prom");
  }

  static List<Path> stateFiles() throws IOException {
    return Released.all("{cluster,watch/orders}.state");
  }

  static List<Arguments> samplesOfReleases() throws IOException {
    List<Arguments> samples = new ArrayList<>();
    for (Path release : releases()) {
      for (String name : Files.readAllLines(release.resolve("samples.txt"))) {
        samples.add(Arguments.of(release, name));
      }
    }
    return samples;
  }

  @ParameterizedTest
  @MethodSource("documentsWithSchema")
  void documentsFollowTodaysSchemas(Path file) throws IOException {
    String kind =
        file.getParent().endsWith("clusters")
            ? "fleet"
            : file.endsWith("records-export.json")
                ? "export"
                : file.endsWith("topic-export.json")
                    ? "topic-export"
                    : file.getFileName()
                        .toString()
                        .replaceAll("[-.].*", "")
                        .replaceAll("export|ticket", "evidence");
    JsonNode schema = MAPPER.readTree(PublishedSchema.named(kind).orElseThrow().text());
    for (JsonNode document : documents(Files.readString(file))) {
      assertEquals(List.of(), EvidenceSchema.problems(document, schema));
    }
  }

  @ParameterizedTest
  @MethodSource("outputsOfCommands")
  void theSameCommandStillWritesAllFields(Path file, @TempDir Path folder) throws IOException {
    List<JsonNode> released = documents(Files.readString(file));
    List<String> command = new ArrayList<>();
    String option = "";
    for (JsonNode argument : released.get(0).at("/tool/commandLine")) {
      String word = argument.asString();
      command.add(
          switch (option) {
            case "--out" -> folder.resolve(word).toString();
            case "--json" -> "-";
            default -> word.endsWith(".json") ? file.resolveSibling(word).toString() : word;
          });
      option = word;
    }
    TestConsole test = new TestConsole();
    Program.run(test.console, command.toArray(String[]::new));
    Set<String> gone = fields(released);
    gone.removeAll(fields(documents(test.out())));
    assertEquals(Set.of(), gone);
  }

  @ParameterizedTest
  @MethodSource("schemas")
  void schemasLoseNothingAndRequireNothingNew(Path file) throws IOException {
    PublishedSchema today =
        Arrays.stream(PublishedSchema.values())
            .filter(schema -> file.endsWith(schema.fileName()))
            .findFirst()
            .orElseThrow();
    JsonNode schema = MAPPER.readTree(today.text());
    assertKept("", MAPPER.readTree(file.toFile()), schema, schema);
  }

  /** What a release spelled out in place may be a reference to a definition of the schema today. */
  private static void assertKept(String at, JsonNode released, JsonNode written, JsonNode schema) {
    JsonNode today =
        written.has("$ref") && !released.has("$ref")
            ? schema.at(written.get("$ref").asString().substring(1))
            : written;
    assertEquals(released.path("required"), today.path("required"), at);
    if (released.isValueNode() && NOW_NULLABLE.matcher(at).matches() && today.isArray()) {
      assertEquals(MAPPER.createArrayNode().add(released).add("null"), today, at);
    } else if (released.isValueNode() && !at.endsWith("/description")) {
      assertEquals(released, today, at);
    }
    released
        .properties()
        .forEach(field ->
            assertKept(
                at + "/" + field.getKey(), field.getValue(), today.path(field.getKey()), schema));
    for (int i = 0; released.isArray() && i < released.size(); i++) {
      assertKept(at + "/" + i, released.get(i), today.path(i), schema);
    }
  }

  @ParameterizedTest
  @MethodSource("evidence")
  void evidenceHolds(Path file) {
    String sample =
        file.endsWith("evidence-of-marker.json") || file.endsWith("ticket.json") ? STUCK : LOST;
    String said = succeeding("verify-evidence", file.toString(), "samples/captured/" + sample);
    assertTrue(said.contains("The report is verified."), said);
  }

  @ParameterizedTest
  @MethodSource("reportsOnCopies")
  void reportsHoldAgainstTheCopiesOfTheirRelease(Path file) {
    assertVerified(file);
  }

  @Test
  void aReportMayOfferToRebuildOnTheDiskOfARunningBroker() throws IOException {
    Path file = Released.file("3548fc2f/running/evidence.json");
    assertTrue(Files.readString(file).contains("rebuild-on-disk"));
    assertFalse(reportOn(file.resolveSibling("copies")).toString().contains("rebuild-on-disk"));
    assertVerified(file);
  }

  @Test
  void aReportMayLeaveMoreOffsetsOpenForATombstone() throws IOException {
    Path file = Released.file("3548fc2f/structured/evidence.json");
    assertEquals("[[[1,1],[3,3]], [[1,1],[3,4]]]", candidates(MAPPER.readTree(file.toFile())));
    assertEquals("[[[3,3]], [[3,4]]]", candidates(reportOn(file.resolveSibling("copies"))));
    assertVerified(file);
  }

  private static String candidates(JsonNode report) {
    return report
        .path("partitions")
        .valueStream()
        .map(each -> each.at("/findings/0/candidateOffsets"))
        .toList()
        .toString();
  }

  private static JsonNode reportOn(Path copies) throws IOException {
    return MAPPER.readTree(ending(1, copies.toString(), "--json", "-"));
  }

  private static void assertVerified(Path report) {
    String said =
        succeeding(
            "verify-evidence", report.toString(), report.resolveSibling("copies").toString());
    assertTrue(said.contains("The report is verified."), said);
  }

  @ParameterizedTest
  @MethodSource("copiesOfRunningBrokers")
  void slimCopiesStillShowThatTheirBrokerWasRunning(Path copies) {
    TestConsole test = new TestConsole();
    Program.run(test.console, "start", copies.resolve("kafka2.tar.zst").toString(), "--verbose");
    String said = (test.out() + test.err()).replaceAll("\\s+", " ");
    assertTrue(said.contains("its files changed while logdiff collect read them"), said);
  }

  @Test
  void anotherJudgementOfAnOlderDocumentIsUndetermined(@TempDir Path folder) throws IOException {
    JsonNode document = MAPPER.readTree(Released.file("96e1a64a/evidence.json").toFile());
    ((ObjectNode) document.at("/partitions/0/findings/0")).put("fingerprint", "0".repeat(24));
    Path file = Files.writeString(folder.resolve("older.json"), document.toString());
    String said = ending(3, "verify-evidence", file.toString(), "samples/captured/lost-tombstone");
    assertTrue(said.contains("judged differently today"), said);
  }

  @ParameterizedTest
  @MethodSource("samplesOfReleases")
  @Tag(Effort.SLOW)
  void knownFindingsStayKnown(Path release, String name) {
    Sample sample = Samples.named(name);
    succeeding(
        sample.broker("kafka1").toString(),
        sample.broker("kafka2").toString(),
        sample.broker("kafka3").toString(),
        "--known",
        release.resolve("samples.known").toString());
  }

  @ParameterizedTest
  @MethodSource("releases")
  void optionsStay(Path release) throws IOException {
    for (String line : Files.readAllLines(release.resolve("options.txt"))) {
      // These two have become commands of logdiff-repair; see the changelog.
      String[] parts = line.replaceAll(" --(commit|produce)-program", "").split(": ");
      List<String> words =
          List.of(
              succeeding("help", parts[0].isEmpty() ? "compare" : parts[0]).split("[\\s,=\\[]+"));
      assertTrue(words.containsAll(List.of(parts[1].split(" "))), line);
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void findingsKeepTheirIdsAndSeverities(Path release) throws IOException {
    List<String> gone = new ArrayList<>(Files.readAllLines(release.resolve("findings.txt")));
    gone.replaceAll(line -> CORRECTED_SEVERITIES.getOrDefault(line, line));
    Arrays.stream(FindingKind.values())
        .forEach(kind -> gone.remove(kind.id() + " " + Names.of(kind.severity())));
    assertEquals(List.of(), gone);
  }

  @ParameterizedTest
  @MethodSource("slimCopies")
  void slimCopiesGiveTheFindingsOfTheirOriginals(Path folder) throws IOException {
    JsonNode ofCopies = MAPPER.readTree(ending(1, folder.toString(), "-p", "foo-0", "--json", "-"));
    JsonNode ofOriginals =
        MAPPER.readTree(ending(1, "samples/captured/" + STUCK, "-p", "foo-0", "--json", "-"));
    for (String field : List.of("verdict", "fingerprint", "wrong", "right")) {
      assertFalse(ofOriginals.findValues(field).isEmpty(), field);
      assertEquals(ofOriginals.findValues(field), ofCopies.findValues(field), field);
    }
  }

  @ParameterizedTest
  @MethodSource("slimCopiesWithTextLogs")
  void theTextLogsInSlimCopiesStillDecide(Path folder) throws IOException {
    String sample = "samples/broker-logs/2.8.2";
    JsonNode ofCopies = MAPPER.readTree(ending(1, folder.toString(), "-p", "foo-0", "--json", "-"));
    JsonNode ofOriginals =
        MAPPER.readTree(
            ending(1, sample, "-p", "foo-0", "--broker-logs", sample + "/logs", "--json", "-"));
    JsonNode withoutLogs = MAPPER.readTree(ending(1, sample, "-p", "foo-0", "--json", "-"));
    assertNotEquals(withoutLogs.findValues("right"), ofCopies.findValues("right"));
    for (String field : List.of("fingerprint", "wrong", "right")) {
      assertEquals(ofOriginals.findValues(field), ofCopies.findValues(field), field);
    }
  }

  @ParameterizedTest
  @MethodSource("disputedKeys")
  void disputedKeysKeepTheirFields(Path file) throws IOException {
    String today =
        ending(
            1,
            "samples/captured/vanished-abort-tv2-killed-cleaned",
            "-p",
            "foo-0",
            "--also-decided",
            "--disputed-keys",
            "-");
    Set<String> gone = fields(documents(Files.readString(file)));
    gone.removeAll(fields(documents(today)));
    assertEquals(Set.of(), gone);
  }

  @ParameterizedTest
  @MethodSource("savedTransactions")
  void savedTransactionsKeepTheirFileNamesAndFields(Path saved, @TempDir Path out)
      throws IOException {
    succeeding(
        "export",
        "samples/captured/lost-abort-marker-tv2-killed",
        "--transaction=foo-0:1000:2",
        "--out=" + out);
    try (Stream<Path> files = Files.list(saved.getParent())) {
      for (Path file : files.toList()) {
        Set<String> gone = fields(documents(Files.readString(file)));
        gone.removeAll(fields(documents(Files.readString(out.resolve(file.getFileName())))));
        assertEquals(Set.of(), gone);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("savedTails")
  void aSavedTailGivesTheRecordsThatTheStartHasTruncated(Path tail) throws IOException {
    List<JsonNode> records = documents(succeeding("export", tail.toString(), "--skip-open"));
    assertEquals(
        List.of("2 color=green", "3 user-17=anna@example.org"),
        records.stream()
            .map(line ->
                "%s %s=%s"
                    .formatted(
                        line.get("offset"),
                        line.get("key").asString(),
                        line.get("value").asString()))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("fetches")
  void fetchedEvidenceIsComparedWithItsManifests(Path folder) throws IOException {
    JsonNode partition =
        MAPPER
            .readTree(succeeding(folder.toString(), "-p", "foo-0", "--json", "-"))
            .at("/partitions/0");
    assertEquals("consistent", partition.path("verdict").asString());
    assertEquals(2, partition.path("replicas").size());
    // Only the manifests have the topic's settings and the high watermarks.
    assertTrue(partition.toString().contains("compact"), partition::toString);
    assertTrue(partition.at("/replicas/0/highWatermark").asLong() > 0, partition::toString);
  }

  @ParameterizedTest
  @MethodSource("fleets")
  void theShardsOfAFleetAreMergedAndItsFolderIsUsedAgain(Path released, @TempDir Path folder)
      throws IOException {
    Path out = folder.resolve("out");
    Files.createDirectories(out.resolve("work"));
    try (Stream<Path> work = Files.list(released.resolve("work"))) {
      for (Path file : work.toList()) {
        Files.copy(file, out.resolve("work").resolve(file.getFileName()));
      }
    }
    ending(1, "fleet", "--merge", "--out", out.toString());
    assertRowsKept(released, out);

    Path evidence = Files.createDirectory(folder.resolve("evidence"));
    for (String name : List.of(LOST, STUCK)) {
      Samples.named(name).copyTo(evidence.resolve(name));
    }
    ending(1, "fleet", evidence.toString(), "--out", out.toString());
    assertRowsKept(released, out);
  }

  private static void assertRowsKept(Path released, Path today) throws IOException {
    assertTrue(Files.exists(today.resolve("summary.txt")));
    for (String cluster : List.of(LOST, STUCK)) {
      String rows = "clusters/" + cluster + ".jsonl";
      List<JsonNode> then = documents(Files.readString(released.resolve(rows)));
      String written = Files.readString(today.resolve(rows));
      for (Map.Entry<String, String> each : EARLIER_FINGERPRINTS.entrySet()) {
        written = written.replace(each.getKey(), each.getValue());
      }
      List<JsonNode> now = documents(written);
      assertTrue(fields(now).containsAll(fields(then)), rows);
      for (String field : List.of("partition", "verdict", "wrong", "fingerprint")) {
        assertEquals(
            then.stream().map(row -> row.findValues(field)).toList(),
            now.stream().map(row -> row.findValues(field)).toList(),
            field);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("metrics")
  void metricsKeepTheirNamesTypesAndLabels(Path released, @TempDir Path folder) throws IOException {
    Path today = folder.resolve("metrics.prom");
    ending(1, "samples/captured/" + LOST, "-p", "foo-0", "--metrics", today.toString());
    Set<String> gone = series(released);
    assertFalse(gone.isEmpty());
    gone.removeAll(series(today));
    assertEquals(Set.of(), gone);
  }

  @ParameterizedTest
  @MethodSource("stateFiles")
  void stateFilesOpenWithAllTheirVerdicts(Path released) throws IOException {
    JsonNode document = MAPPER.readTree(released.toFile());
    ClusterState state = new StateFile(released).read(document.path("clusterId").asString());
    assertFalse(document.path("partitions").isEmpty());
    for (JsonNode each : document.path("partitions")) {
      TopicPartition name = new TopicPartition(each.get(0).asString(), each.get(1).asInt());
      StoredVerdict verdict = state.of(name).orElseThrow().verdict();
      assertEquals(each.at("/5/3").asString(), Names.of(verdict.verdict()));
      assertEquals(each.at("/5/4").size(), verdict.findings().size());
    }
  }

  /** A field that is written back unchanged has been read whole. */
  @ParameterizedTest
  @MethodSource("stateFiles")
  void stateFilesKeepAllTheirDetailsWhenTheyAreWrittenAgain(Path released, @TempDir Path folder)
      throws IOException {
    ObjectNode then = (ObjectNode) MAPPER.readTree(released.toFile());
    Path copy = Files.copy(released, folder.resolve("copy.state"));
    new StateFile(copy).update(then.path("clusterId").asString(), state -> {});
    JsonNode now = MAPPER.readTree(copy.toFile());
    then.remove("crc32c");
    then.properties()
        .forEach(field -> assertEquals(field.getValue(), now.path(field.getKey()), field.getKey()));
  }

  @Test
  void noFileNamesTheTemporaryFolderInWhichItWasRecorded() throws IOException {
    for (Path file : Released.all("**").stream().filter(Files::isRegularFile).toList()) {
      try (InputStream stored = Files.newInputStream(file);
          InputStream in =
              file.toString().endsWith(".zst") ? new ZstdInputStream(stored) : stored) {
        String content = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        assertFalse(content.contains("/tmp/"), file::toString);
      }
    }
  }

  /** These files were recorded from a mock in the same situation. */
  @Test
  void theScheduledRunsStillWriteAllFieldsAndMetrics(@TempDir Path folder) throws IOException {
    Path released = Released.file("2677fddb/cluster.state");
    try (WatchedCluster cluster = new WatchedCluster(folder, 3)) {
      Files.copy(released, folder.resolve("orders.state"));
      cluster.loseTombstone(0);
      assertKept(released.resolveSibling("state.prom"), cluster.compare().metrics(), folder);

      cluster.brokers.stop(3);
      cluster.orders.partitions().get(1).openTransaction(0, 2);
      cluster.orders.partitions().get(2).openTransaction(0, 1, 2);
      cluster.watch();
      cluster.idleFor(Duration.ofHours(1));
      WatchedCluster.Run outages = cluster.watch();
      assertKept(released.resolveSibling("state-risk.prom"), outages.metrics(), folder);
      Set<String> gone =
          fields(documents(Files.readString(released.resolveSibling("outages.json"))));
      gone.removeAll(fields(List.of(outages.json())));
      assertEquals(Set.of(), gone);
    }
  }

  private static void assertKept(Path released, String metrics, Path folder) throws IOException {
    Set<String> gone = series(released);
    gone.removeAll(series(Files.writeString(folder.resolve("today.prom"), metrics)));
    assertEquals(Set.of(), gone);
  }

  /**
   * Each metric's type, and each series with its labels but without its value and the name of its
   * file.
   */
  private static Set<String> series(Path file) throws IOException {
    Set<String> series = new TreeSet<>();
    for (String line : Files.readAllLines(file)) {
      if (!line.startsWith("# HELP")) {
        series.add(line.replaceFirst(" \\d+$", "").replaceFirst(",?run=\"[^\"]*\"", ""));
      }
    }
    return series;
  }

  private static String succeeding(String... arguments) {
    return ending(0, arguments);
  }

  private static String ending(int status, String... arguments) {
    TestConsole test = new TestConsole();
    assertEquals(status, Program.run(test.console, arguments), () -> test.err() + test.out());
    return test.out();
  }

  private static List<JsonNode> documents(String text) throws IOException {
    List<JsonNode> documents =
        MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll();
    assertFalse(documents.isEmpty());
    return documents;
  }

  private static Set<String> fields(List<JsonNode> documents) {
    Set<String> fields = new TreeSet<>();
    documents.forEach(document -> addFields("", document, fields));
    return fields;
  }

  private static void addFields(String at, JsonNode node, Set<String> fields) {
    fields.add(at);
    node.properties()
        .forEach(field -> addFields(at + "/" + field.getKey(), field.getValue(), fields));
    if (node.isArray()) {
      node.forEach(element -> addFields(at, element, fields));
    }
  }
}
