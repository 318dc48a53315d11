package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A fact that a command's text shows is also in its JSON, and the schema describes the field. */
class JsonFactsTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir Path folder;

  /** In the command lines, {@code @} stands for the folder of the captured samples. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          check samples/usage/kafka1 -p traces-0     | check        | local offsets 90          | /partitions/0/replica/remoteStartOffset | 0
          txns samples/usage/kafka1 -p traces-0      | transactions | log start offset 0, local | /replica/remoteStartOffset | 0
          clean samples/usage/kafka1 -p traces-0     | clean        | tiered storage, local     | /replica/remoteStartOffset | 0
          clean @lost-tombstone-and-abort-zookeeper/kafka1 -p foo-0 | clean        | version is unknown        | /profileKnown | false
          clean @lost-tombstone/kafka1 -p foo-0 --explain 2 | clean | whole log                 | /explanation/passNumber | null
          @lost-abort-marker-tv2-killed -p foo-0     | evidence     | was out of the ISR        | /partitions/0/findings/0/timeline/0/outOfIsr | true
          @stuck-lso-tv2-killed -p foo-0             | evidence     | do not see the key        | /partitions/0/findings/0/effects/0/seen/kind | nothing
          @stuck-lso-tv2-killed -p foo-0             | evidence     | brokers are stopped       | /partitions/0/placement/leader | null
          start @lost-tombstone/kafka2 --beside @lost-tombstone/kafka1 | start | has errors in foo-0 | /replicaErrors/0/partition | foo-0
          key /./ @stuck-lso-tv2-killed/kafka1 -t __transaction_state -k | key | transactional id | /histories/0/key/decoded | the state of transactional id payments
          """)
  void isInBoth(String commandLine, String schema, String words, String pointer, String value)
      throws IOException {
    Path file = folder.resolve("report.json");
    String text = run(commandLine + (schema.equals("key") ? "" : " --verbose"), file);
    assertTrue(text.contains(words), text);
    JsonNode document = MAPPER.readTree(file.toFile());
    assertTrue(
        document.requiredAt(pointer).asString("null").startsWith(value),
        document.at(pointer)::toString);
    assertDescribed(schema, document);
  }

  @Test
  void comparisonAndRiskGiveTheStartOfATieredLog() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder.resolve("tiered"));
    for (Path broker : sample.brokers()) {
      try (Stream<Path> files = Files.list(broker.resolve("foo-0"))) {
        for (Path file : files.filter(each -> each.toString().contains("0".repeat(20))).toList()) {
          Files.delete(file);
        }
      }
      // The sample's metadata log would say that the topic has no tiered storage.
      Files.move(broker.resolve("__cluster_metadata-0"), folder.resolve(broker.getFileName()));
      Files.writeString(broker.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 0\n");
    }
    for (String command : List.of("compare", "risk")) {
      Path file = folder.resolve(command + ".json");
      String text = run(command + " " + sample.directory() + " -p foo-0 --verbose", file);
      assertTrue(text.contains(" local "), text);
      JsonNode document = MAPPER.readTree(file.toFile());
      JsonNode replica = document.requiredAt("/partitions/0/replicas/0");
      assertEquals("0", replica.required("remoteStartOffset").asString());
      assertTrue(replica.required("logStartOffset").asLong() > 0);
      assertDescribed(command.replace("compare", "evidence"), document);
    }
  }

  @Test
  void anExportCountsTheDeletedKeysThatItLeavesOut() throws IOException {
    Path file = folder.resolve("report.json");
    String text =
        run("export @behind/kafka1 -p foo-0 --latest --out " + folder.resolve("records"), file);
    JsonNode document = MAPPER.readTree(file.toFile());
    assertTrue(
        text.contains("Left out as deleted: " + document.required("deletedKeys") + " key"), text);
    assertDescribed("export", document);
  }

  @Test
  void theTotalsOfAnInspectionAreThoseOfItsLines() throws IOException {
    Path file = folder.resolve("lines.jsonl");
    String text = run("inspect @stuck-lso-tv2-killed/kafka2/foo-0 --summary", file);
    List<JsonNode> lines =
        MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(Files.readString(file)).readAll();
    JsonNode totals = ofType("summary", lines).findFirst().orElseThrow();
    assertEquals("partition", totals.required("level").asString());
    assertEquals(ofType("batch", lines).count(), totals.required("batches").asLong());
    assertEquals(1 + totals.required("segments").asLong(), ofType("summary", lines).count());
    assertTrue(
        text.contains(
            "%s COMMIT, %s ABORT, %s open"
                .formatted(
                    totals.get("commits"), totals.get("aborts"), totals.get("openTransactions"))),
        text);
  }

  private static Stream<JsonNode> ofType(String type, List<JsonNode> lines) {
    return lines.stream().filter(line -> line.get("type").asString().equals(type));
  }

  private static String run(String commandLine, Path json) {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        (commandLine.replace("@", "samples/captured/") + " --json " + json).split(" "));
    return (test.out() + test.err()).replaceAll("\\s+", " ");
  }

  private static void assertDescribed(String name, JsonNode document) throws IOException {
    JsonNode schema = MAPPER.readTree(PublishedSchema.named(name).orElseThrow().text());
    assertEquals(List.of(), EvidenceSchema.problems(document, VerifyEvidenceTest.closed(schema)));
  }
}
