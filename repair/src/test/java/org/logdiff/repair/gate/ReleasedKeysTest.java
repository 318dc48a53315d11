package org.logdiff.repair.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.cli.Released;
import org.logdiff.cli.verify.RecordedCluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The tables and the saved keys of each release still decide keys. */
class ReleasedKeysTest {
  static List<Path> tablesWithStructuredKeys() throws IOException {
    return Released.all("structured/table.csv");
  }

  static List<Path> disputedKeys() throws IOException {
    return Released.all("disputed-keys.jsonl");
  }

  /** Owners can take days to answer, and logdiff may be upgraded in that time. */
  @ParameterizedTest
  @MethodSource("tablesWithStructuredKeys")
  void aFilledTableDecidesStructuredKeys(Path table, @TempDir Path work) throws IOException {
    String filled =
        Files.readString(table)
            .replace(",,delete,orders,0,", ",keep 0,delete,orders,0,")
            .replace(",,delete,orders,1,", ",delete,delete,orders,1,")
            .replace(",,,orders,", ",keep,,orders,");
    assertTrue(filled.contains(",key.order_id,key.day,"), filled);
    Files.copy(table.resolveSibling("saved.jsonl"), work.resolve("saved.jsonl"));
    GateRun gate = new GateRun(work);
    gate.copies = table.resolveSibling("copies");
    gate.include("orders", 0, 5);
    gate.include("orders", 1, 6);

    gate.decide(0, "--answer=" + Files.writeString(work.resolve("filled.csv"), filled));

    assertEquals(
        Map.of(RecordedCluster.key(0), "saved", RecordedCluster.key(1), "delete"), gate.decided());
  }

  /** After a rebuild, such a file can be the only place that still has a value. */
  @ParameterizedTest
  @MethodSource("disputedKeys")
  void savedValuesCanBePutBack(Path file, @TempDir Path work) throws IOException {
    try (SavedTopic topic = new SavedTopic(work)) {
      Files.copy(file, topic.saved);
      topic.gate.include("foo", 0, 1_000_000);
      topic.log.append("another", "key");
      topic.fetch();
      for (JsonNode line :
          new ObjectMapper()
              .readerFor(JsonNode.class)
              .<JsonNode>readValues(file.toFile())
              .readAll()) {
        String key = line.at("/key/text").asString();
        topic.gate.decide(0, "--put-back=" + key);
        topic.gate.decide(0, "--put-back=" + key, "--approve=" + topic.gate.passage.code());
        assertEquals(
            Map.of(key, line.path("replicas").findValuesAsString("text").getFirst()),
            topic.decided());
      }
    }
  }
}
