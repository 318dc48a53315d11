package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.WatchedCluster;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** What is written follows the published schemas, and the schemas name all of it. */
class PublishedSchemaTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Path PUBLISHED = Path.of("docs", "schema");

  @TempDir Path temporary;

  @ParameterizedTest
  @EnumSource
  void isPrintedByItsNameAndIsSelfContained(PublishedSchema schema) throws IOException {
    TestConsole test = new TestConsole();
    String name = PublishedSchema.words().get(schema.ordinal());
    assertEquals(0, Program.run(test.console, "schema", name));
    JsonNode printed = MAPPER.readTree(test.out());
    assertEquals(
        MAPPER.readTree(PUBLISHED.resolve(schema.fileName()).toFile()).required("title"),
        printed.get("title"));
    for (String reference : printed.findValuesAsString("$ref")) {
      assertTrue(
          reference.startsWith("#") && printed.at(reference.substring(1)).isObject(), reference);
    }
  }

  /** The manual leaves the fields to the schemas. */
  @ParameterizedTest
  @EnumSource
  void eachFieldIsDescribed(PublishedSchema published) throws IOException {
    JsonNode schema = MAPPER.readTree(published.text());
    List<String> undescribed = new ArrayList<>();
    collectUndescribed(schema, schema, undescribed);
    assertEquals(List.of(), undescribed);
  }

  private static void collectUndescribed(JsonNode schema, JsonNode node, List<String> into) {
    for (var field : node.path("properties").properties()) {
      String reference = field.getValue().path("$ref").asString("#/none").substring(1);
      if (field.getValue().isObject()
          && !field.getValue().has("description")
          && !schema.at(reference).has("description")) {
        into.add(field.getKey());
      }
    }
    for (JsonNode child : node) {
      if (child != node.get("if") && child != node.get("not")) {
        collectUndescribed(schema, child, into);
      }
    }
  }

  @Test
  void eachFileHasAName() throws IOException {
    Set<String> named =
        Arrays.stream(PublishedSchema.values())
            .map(PublishedSchema::fileName)
            .collect(Collectors.toSet());
    try (Stream<Path> files = Files.list(PUBLISHED).filter(Files::isRegularFile)) {
      assertEquals(named, files.map(f -> f.getFileName().toString()).collect(Collectors.toSet()));
    }
  }

  @Test
  void theFilesInTheSourceTreeAreValidSchemasToo() throws IOException {
    Schema source =
        SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12,
                registry -> registry.schemaLoader(loader -> loader.fetchRemoteResources()))
            .getSchema(
                SchemaLocation.of(
                    PUBLISHED.resolve(PublishedSchema.EVIDENCE.fileName()).toUri().toString()));
    JsonNode report = MAPPER.readTree(run("samples/captured/lost-tombstone", "--json", "-"));
    assertEquals(List.of(), source.validate(report));
    ((ObjectNode) report.findParent("hash")).put("size", "none");
    assertFalse(source.validate(report).isEmpty());
  }

  @Test
  void anotherNameIsRefused() {
    TestConsole test = new TestConsole();
    assertEquals(2, Program.run(test.console, "schema", "nonsense"));
    assertTrue(test.err().contains("there are: evidence, incident, check, inspection"), test.err());
  }

  /** Everything closed: no field may be missing from the schema. */
  private static Schema closed(PublishedSchema published) throws IOException {
    JsonNode schema = MAPPER.readTree(published.text());
    if (schema.has("properties")) {
      VerifyEvidenceTest.closed(schema);
    } else {
      VerifyEvidenceTest.closed(schema.get("$defs"));
    }
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema);
  }

  private static String run(String... arguments) {
    TestConsole test = new TestConsole();
    Program.run(test.console, arguments);
    return test.out();
  }

  @Test
  void runsWithAStateFileFollowTheirs() throws IOException {
    try (WatchedCluster cluster = new WatchedCluster(temporary, 3)) {
      cluster.loseTombstone(0);
      cluster.compare("--partition=orders-0");
      JsonNode comparison = cluster.compare("--budget=3300").json();
      assertEquals(1, comparison.at("/state/earlierFindings").size());
      assertEquals(List.of(), closed(PublishedSchema.EVIDENCE).validate(comparison));

      cluster.brokers.stop(3);
      cluster.orders.partitions().get(1).openTransaction(0, 2);
      cluster.orders.partitions().get(2).openTransaction(0, 1, 2);
      JsonNode outages = cluster.watch().json();
      assertEquals(1, outages.path("longOpenTransactions").size());
      assertEquals(List.of(), closed(PublishedSchema.OUTAGES).validate(outages));
    }
  }

  @Test
  void checksFollowTheirs() throws IOException {
    Schema schema = closed(PublishedSchema.CHECK);
    List<String> runs = new ArrayList<>();
    for (String sample :
        List.of("healthy", "stuck-lso-gravestone-tv2-killed", "healthy-message-formats-0.9.0.1")) {
      for (Path broker : Samples.named(sample).brokers()) {
        runs.add(run("check", "--deep", "--json", "-", broker.toString()));
      }
    }
    Sample damaged = Samples.named("healthy").copyTo(temporary.resolve("damaged"));
    new Mutation.FlipBit("kafka1/foo-0/00000000000000000000.log", 800).apply(damaged.directory());
    new Mutation.SetText("kafka1/meta.properties", "version=0\n").apply(damaged.directory());
    runs.add(run("check", "--json", "-", damaged.broker("kafka1").toString(), "no-such-directory"));
    for (String text : runs) {
      assertEquals(List.of(), schema.validate(MAPPER.readTree(text)));
    }
  }

  @Test
  void usageFollowsIts() throws IOException {
    Schema schema = closed(PublishedSchema.USAGE);
    for (String broker : List.of("samples/usage/kafka1", "no-such-directory")) {
      assertEquals(
          List.of(),
          schema.validate(
              MAPPER.readTree(
                  run("usage", "--deep", "-k", "--at", "2040-01-01", "--json", "-", broker))));
    }
  }

  @Test
  void transactionsFollowTheirs() throws IOException {
    Schema schema = closed(PublishedSchema.TRANSACTIONS);
    Sample damaged = Samples.named("healthy").copyTo(temporary.resolve("damaged"));
    new Mutation.FlipBit("kafka1/foo-0/00000000000000000000.log", 800).apply(damaged.directory());
    List<Path> brokers = new ArrayList<>(List.of(damaged.broker("kafka1")));
    for (String sample :
        List.of(
            "healthy",
            "stuck-lso-tv0-killed",
            "stuck-lso-gravestone-tv2-killed",
            "hanging-on-all",
            "lost-abort-marker-tv2-killed",
            "half-cleaned-abort")) {
      brokers.addAll(Samples.named(sample).brokers());
    }
    List<String> runs = new ArrayList<>(List.of(run("txns", "--json", "-", "no-such-directory")));
    for (Path broker : brokers) {
      runs.add(run("txns", "--json", "-", "--partition", "foo-0", broker.toString()));
    }
    for (String text : runs) {
      assertEquals(List.of(), schema.validate(MAPPER.readTree(text)), text);
    }
  }

  @Test
  void linesOfInspectionsFollowTheirs() throws IOException {
    Schema schema = closed(PublishedSchema.INSPECTION);
    Sample sample = Samples.named("stuck-lso-tv2-killed").copyTo(temporary.resolve("sample"));
    Path broker = sample.broker("kafka1");
    Path old = Samples.named("healthy-message-formats").broker("kafka1");
    unusual(broker.resolve("foo-0"));
    List<String> lines = new ArrayList<>();
    for (String[] arguments :
        List.of(
            new String[] {broker.toString()},
            new String[] {broker.toString(), "--all-files", "--hex"},
            new String[] {broker.toString(), "--all-files", "--show-keys", "--show-values"},
            new String[] {
              broker.resolve("foo-0").toString(),
              "--explain",
              "--hex",
              "--show-keys",
              "--show-values",
              "--all-files"
            },
            new String[] {old.resolve("magic0-gzip-0").toString(), "--hex", "--show-values"},
            new String[] {old.resolve("magic1-lz4-0").toString(), "--decode", "json", "-k"},
            new String[] {old.resolve("mixed-0").toString(), "--decode", "hex"},
            new String[] {broker.resolve("foo-0").toString()},
            new String[] {"no-such-file"})) {
      run(Stream.concat(Stream.of("inspect", "--json", "-"), Stream.of(arguments))
              .toArray(String[]::new))
          .lines()
          .forEach(lines::add);
    }
    Path summed = temporary.resolve("summed.jsonl");
    run("inspect", broker.resolve("foo-0").toString(), "--summary", "--json", summed.toString());
    lines.addAll(Files.readAllLines(summed));
    Set<String> types = new TreeSet<>();
    for (String line : lines) {
      JsonNode json = MAPPER.readTree(line);
      assertEquals(List.of(), schema.validate(json), line);
      types.add(json.get("type").asString());
    }
    Set<String> published = new TreeSet<>();
    MAPPER
        .readTree(PublishedSchema.INSPECTION.text())
        .get("allOf")
        .forEach(rule -> published.add(rule.at("/if/properties/type/const").asString()));
    assertEquals(published, types);
  }

  /** What a healthy partition has none of. */
  private static void unusual(Path partition) throws IOException {
    Path log = partition.resolve("00000000000000000000.log");
    byte[] bytes = Files.readAllBytes(log);
    byte[] flipped = bytes.clone();
    flipped[100] ^= 1;
    Files.write(partition.resolve("00000000000000000000.log.deleted"), flipped);
    byte[] unknown = Arrays.copyOf(bytes, bytes.length + 4096);
    unknown[16] = 7;
    unknown[17] ^= 1; // else the checksum tells that the magic is wrong
    Files.write(partition.resolve("00000000000000000000.log.cleaned"), unknown);
    byte[] undecodable = bytes.clone();
    undecodable[22] |= 1;
    int size = ByteBuffer.wrap(bytes).getInt(8) + 12;
    CRC32C crc = new CRC32C();
    crc.update(undecodable, 21, size - 21);
    ByteBuffer.wrap(undecodable).putInt(17, (int) crc.getValue());
    Files.write(partition.resolve("00000000000000000000.log.swap"), undecodable);
    byte[] index = new byte[68];
    index[1] = 9;
    ByteBuffer.wrap(index, 34, 34).putShort((short) 0).putLong(1).putLong(0).putLong(3);
    Files.write(partition.resolve("00000000000000000000.txnindex"), index);
    Files.write(partition.resolve("notes.txt"), "mine".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void keysPagesAndVerificationsFollowTheirs() throws IOException {
    String sample = "samples/captured/lost-abort-marker-tv2-killed";
    String report = temporary.resolve("report.json").toString();
    run(sample, "--json", report);
    for (Map.Entry<PublishedSchema, String> document :
        List.of(
            Map.entry(
                PublishedSchema.KEY, run("key", "/./", sample, "-j", "-", "-k", "--show-values")),
            Map.entry(PublishedSchema.PAGES, run("explain", "-j", "-")),
            Map.entry(PublishedSchema.VERIFICATION, run("verify-evidence", report, "-j", "-")))) {
      assertEquals(
          List.of(), closed(document.getKey()).validate(MAPPER.readTree(document.getValue())));
    }
  }

  @Test
  void aStartFollowsItsSchema() throws IOException {
    TestConsole test = new TestConsole();
    assertEquals(
        1, Program.run(test.console, "start", "samples/captured/unclean-election", "--json", "-"));
    assertEquals(List.of(), closed(PublishedSchema.START).validate(MAPPER.readTree(test.out())));
  }

  @Test
  void surveysOfTransactionsFollowTheirSchema() throws IOException {
    Schema schema = closed(PublishedSchema.SURVEY);
    for (String sample :
        List.of("hanging-on-all", "stuck-lso-tv2-killed", "healthy-transactions-tv2")) {
      for (String option : List.of("--verbose", "--aborted")) {
        String text = run("txns", "samples/captured/" + sample, option, "--json", "-");
        assertEquals(List.of(), schema.validate(MAPPER.readTree(text)), text);
      }
    }
    String open = run("txns", "samples/captured/hanging-on-all", "--producer", "0", "--json", "-");
    assertEquals(List.of(), closed(PublishedSchema.PRODUCER).validate(MAPPER.readTree(open)));
  }

  @Test
  void transactionsAcrossPartitionsFollowTheirSchema() throws IOException {
    TestConsole test = new TestConsole();
    assertEquals(
        1,
        Program.run(
            test.console,
            "txns",
            "samples/captured/lost-abort-marker-read-tv2-killed",
            "--transactional-id",
            "payments",
            "--json",
            "-"));
    assertEquals(List.of(), closed(PublishedSchema.PRODUCER).validate(MAPPER.readTree(test.out())));
  }

  @Test
  void whatExportAndSalvageWriteFollowsItsSchema() throws IOException {
    Path logDir =
        Samples.named("stuck-lso-tv2-killed").copyTo(temporary.resolve("copy")).broker("kafka2");
    new Mutation.AppendCopy("foo-0/" + "0".repeat(20) + ".log", 0, 30).apply(logDir);
    Path records = temporary.resolve("records");
    run("export", logDir.toString(), "-p", "foo-0", "--skip-open", "--out", records.toString());
    assertEquals(
        List.of(),
        closed(PublishedSchema.RECORD)
            .validate(MAPPER.readTree(Files.readAllLines(records).get(0))));
    for (PublishedSchema schema : List.of(PublishedSchema.EXPORT, PublishedSchema.SALVAGE)) {
      String command = schema == PublishedSchema.EXPORT ? "export" : "salvage";
      JsonNode report =
          MAPPER.readTree(
              run(
                  command,
                  logDir.toString(),
                  "-p",
                  "foo-0",
                  "--out",
                  temporary + "/" + command,
                  "--json",
                  "-"));
      assertEquals(1, report.required("holes").size());
      assertEquals(List.of(), closed(schema).validate(report));
    }
  }

  @Test
  void whatExportWritesOfWholeTopicsFollowsItsSchema() throws IOException {
    JsonNode report =
        MAPPER.readTree(
            run(
                "export",
                "samples/usage/kafka1",
                "-t",
                "*",
                "--as",
                "kcat",
                "--out",
                temporary + "/all",
                "--json",
                "-"));
    assertEquals(
        List.of("tiered-storage"),
        report.findValuesAsString("location").stream()
            .filter(where -> where.startsWith("tiered"))
            .distinct()
            .toList());
    assertEquals(List.of(), closed(PublishedSchema.TOPIC_EXPORT).validate(report));
  }

  @Test
  void rowsOfAFleetFollowTheirSchema() throws IOException {
    Samples.named("lost-tombstone").copyTo(temporary.resolve("fleet"));
    Files.createDirectory(temporary.resolve("fleet/empty"));
    run("fleet", temporary + "/fleet", "--out", temporary + "/out");
    for (String cluster : List.of("lost-tombstone", "empty")) {
      for (String row :
          Files.readAllLines(temporary.resolve("out/clusters/" + cluster + ".jsonl"))) {
        assertEquals(List.of(), closed(PublishedSchema.FLEET).validate(MAPPER.readTree(row)));
      }
    }
  }
}
