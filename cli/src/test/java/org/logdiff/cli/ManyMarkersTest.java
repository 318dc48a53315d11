package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.LargeLossTest.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A report has only a few examples of many lost markers, but every output covers all of them. */
@Tag(Effort.SLOW)
class ManyMarkersTest {
  private static final int MARKERS = 60;
  private static final int KEYS_EACH = 10;

  @TempDir static Path cluster;
  private static JsonNode findings;

  @TempDir Path results;

  @BeforeAll
  static void loseMarkers() throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            new String[] {
              cluster.toString(),
              "--shape",
              "lost-aborts",
              "--records-per-batch",
              "5",
              "--records",
              "" + MARKERS * KEYS_EACH,
              "--producers",
              "" + MARKERS
            }));
    findings = JsonRun.of(cluster, "--max-keys", 1).at("/partitions/0/findings");
  }

  @Test
  void theJsonHasEachMarkerWithItsProof() {
    assertEquals(MARKERS, Set.copyOf(findings.findValuesAsString("fingerprint")).size());
    for (JsonNode finding : findings) {
      assertTrue(finding.at("/exhibits/0/header").isObject(), finding::toString);
      assertEquals(findings.at("/0/remedy"), finding.get("remedy"));
    }
  }

  @Test
  void theRowCountsTheProducersAndTheKeys() {
    assertRow(MARKERS, run(1, cluster));
  }

  @Test
  void knownMarkersAreNotCounted() throws IOException {
    Path known =
        Files.write(
            results.resolve("known"), findings.findValuesAsString("fingerprint").subList(0, 25));
    assertRow(MARKERS - 25, run(1, cluster, "--known", known));
  }

  @Test
  void theLastingFingerprintOfEarlierMarkersMutesNoLaterOne() throws IOException {
    List<String> later = new ArrayList<>();
    findings.forEach(each -> {
      if (each.get("producerId").asInt() >= 1040) {
        later.add(each.get("fingerprint").asString());
      }
    });
    Path known = Files.write(results.resolve("known"), later);
    JsonNode earlier = incident("--known", known);
    Files.writeString(known, earlier.get("lastingFingerprint").asString());
    assertEquals(40, earlier.get("count").asInt());
    assertRow(later.size(), run(1, cluster, "--known", known));
  }

  @Test
  void theIncidentDocumentNamesEachProducerAndMutesAll() throws IOException {
    JsonNode loss = incident();
    assertEquals(MARKERS, loss.get("producerIds").size());
    assertEquals(MARKERS * KEYS_EACH, loss.get("keys").asInt());
    run(0, "verify-evidence", results.resolve("incident.json"), cluster);
    run(0, cluster, "--known", results.resolve("incident.json"));
  }

  @Test
  void anyMarkerCanBeChosen() throws IOException {
    JsonNode chosen = findings.get(MARKERS / 2);
    JsonNode excerpt =
        JsonRun.of(cluster, "--finding", chosen.get("fingerprint").asString())
            .at("/partitions/0/findings");
    assertEquals(1, excerpt.size());
    assertEquals(chosen.get("exhibits"), excerpt.at("/0/exhibits"));
  }

  @Test
  void theTransactionsOfAnyProducerHaveItsLostMarker() {
    String text = run(1, "txns", cluster, "--producer", 1030);
    assertTrue(text.contains("ABORT marker"), text);
  }

  @Test
  void aStartNamesThePartitionOfEachMarker() throws IOException {
    Path json = results.resolve("start.json");
    run(
        1,
        "start",
        cluster.resolve("kafka2"),
        "--beside",
        cluster.resolve("kafka1"),
        "--json",
        json);
    assertEquals(
        MARKERS,
        new ObjectMapper()
                .readTree(json.toFile())
                .at("/brokers/0/findings")
                .findValuesAsString("summary")
                .stream()
                .filter(each -> each.startsWith("foo-0: broker 2 missed"))
                .count());
  }

  private JsonNode incident(Object... options) throws IOException {
    Path json = results.resolve("incident.json");
    run(1, Stream.concat(Stream.of(cluster, "--incident", json), Stream.of(options)).toArray());
    return new ObjectMapper().readTree(json.toFile()).at("/losses/0");
  }

  private static void assertRow(int markers, String text) {
    for (String words :
        List.of(
            markers + " ABORT markers", markers + " producers", markers * KEYS_EACH + " keys")) {
      assertTrue(text.contains(words), text);
    }
  }
}
