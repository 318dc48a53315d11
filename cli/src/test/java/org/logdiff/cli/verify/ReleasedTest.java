package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.Golden;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.json.Names;
import org.logdiff.samples.Sample;

/**
 * What a release has offered and written goes on working. {@code bin/record-release} records it.
 */
class ReleasedTest {
  private static final Path RELEASED = Golden.RESOURCES.resolve("released/96e1a64a");
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @ParameterizedTest
  @CsvSource({
    "evidence.json, EVIDENCE",
    "evidence-of-marker.json, EVIDENCE",
    "export.json, EVIDENCE",
    "check.json, CHECK",
    "risk.json, RISK",
    "clean.json, CLEAN",
    "transactions.json, TRANSACTIONS",
    "inspection.jsonl, INSPECTION"
  })
  void documentsFollowTodaysSchemas(String file, PublishedSchema schema) throws IOException {
    for (JsonNode document : documents(Files.readString(RELEASED.resolve(file)))) {
      assertEquals(List.of(), EvidenceSchema.problems(document, MAPPER.readTree(schema.text())));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "evidence.json",
        "evidence-of-marker.json",
        "check.json",
        "risk.json",
        "clean.json",
        "transactions.json",
        "inspection.jsonl",
        "verification.json",
        "pages.json"
      })
  void theSameCommandStillWritesAllFields(String file) throws IOException {
    List<JsonNode> released = documents(Files.readString(RELEASED.resolve(file)));
    List<String> command = new ArrayList<>();
    released
        .get(0)
        .at("/tool/commandLine")
        .forEach(
            word ->
                command.add(
                    word.asText().endsWith(".json")
                        ? RELEASED.resolve(word.asText()).toString()
                        : word.asText()));
    TestConsole test = new TestConsole();
    Program.run(test.console, command.toArray(String[]::new));
    Set<String> gone = fields(released);
    gone.removeAll(fields(documents(test.out())));
    assertEquals(Set.of(), gone);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVIDENCE", "CHECK", "RISK", "CLEAN", "TRANSACTIONS", "INSPECTION"})
  void schemasLoseNothingAndRequireNothingNew(PublishedSchema schema) throws IOException {
    assertKept(
        "",
        MAPPER.readTree(RELEASED.resolve(schema.fileName()).toFile()),
        MAPPER.readTree(schema.text()));
  }

  private static void assertKept(String at, JsonNode released, JsonNode today) {
    assertEquals(released.path("required"), today.path("required"), at);
    if (released.isValueNode() && !at.endsWith("/description")) {
      assertEquals(released, today, at);
    }
    released
        .properties()
        .forEach(
            field ->
                assertKept(
                    at + "/" + field.getKey(), field.getValue(), today.path(field.getKey())));
    for (int i = 0; released.isArray() && i < released.size(); i++) {
      assertKept(at + "/" + i, released.get(i), today.path(i));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "evidence.json, lost-tombstone",
    "export.json, lost-tombstone",
    "evidence-of-marker.json, stuck-lso-gravestone-tv2-killed"
  })
  void evidenceHolds(String file, String sample) {
    assertTrue(
        succeeding(
                "verify-evidence", RELEASED.resolve(file).toString(), "samples/captured/" + sample)
            .contains("The evidence holds."));
  }

  @Test
  void anotherJudgementOfAnOlderDocumentIsNoFailure(@TempDir Path folder) throws IOException {
    JsonNode document = MAPPER.readTree(RELEASED.resolve("evidence.json").toFile());
    ((ObjectNode) document.at("/partitions/0/findings/0")).put("fingerprint", "0".repeat(24));
    Path file = Files.writeString(folder.resolve("older.json"), document.toString());
    String said = succeeding("verify-evidence", file.toString(), "samples/captured/lost-tombstone");
    assertTrue(said.contains("judged differently today"), said);
  }

  @ParameterizedTest
  @MethodSource("org.logdiff.samples.Samples#all")
  void knownFindingsStayKnown(Sample sample) {
    assumeFalse(
        Stream.of("lost-abort-marker-read-tv2-killed", "unclean-tail-on-two")
            .anyMatch(sample.directory()::endsWith),
        "no sample of the release");
    succeeding(
        sample.broker("kafka1").toString(),
        sample.broker("kafka2").toString(),
        sample.broker("kafka3").toString(),
        "--known",
        RELEASED.resolve("samples.known").toString());
  }

  @Test
  void optionsStay() throws IOException {
    for (String line : Files.readAllLines(RELEASED.resolve("options.txt"))) {
      String[] parts = line.split(": ");
      List<String> words =
          List.of(succeeding((parts[0] + " --help").strip().split(" ")).split("[\\s,=\\[]+"));
      assertTrue(words.containsAll(List.of(parts[1].split(" "))), line);
    }
  }

  @Test
  void findingsKeepTheirIdsAndSeverities() throws IOException {
    List<String> gone = new ArrayList<>(Files.readAllLines(RELEASED.resolve("findings.txt")));
    Arrays.stream(FindingKind.values())
        .forEach(kind -> gone.remove(kind.id() + " " + Names.of(kind.severity())));
    assertEquals(List.of(), gone);
  }

  private static String succeeding(String... arguments) {
    TestConsole test = new TestConsole();
    assertEquals(0, Program.run(test.console, arguments), () -> test.err() + test.out());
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
