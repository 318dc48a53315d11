package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Groups and sibling partitions, held against what the consumers and the producer of a capture
 * wrote down.
 */
@Tag(Effort.SLOW)
class AcrossPartitionsTest {
  private static final String SAMPLE = "lost-abort-marker-read-tv2-killed";
  private static final String FIRST_ABORTED_OFFSET = "3";

  @TempDir Path folder;

  @Test
  void thoseHaveReadItThatGotTheAbortedRecords() throws IOException {
    Path sample = Samples.named(SAMPLE).directory();
    Map<String, String> told = standings(sample);
    Map<String, Boolean> got =
        Pattern.compile("Group (\\w+) got \\[(.*)]")
            .matcher(Files.readString(sample.resolve("TRUTH.md")))
            .results()
            .collect(
                Collectors.toMap(
                    fact -> fact.group(1),
                    fact -> List.of(fact.group(2).split(", ")).contains(FIRST_ABORTED_OFFSET)));
    assertEquals(got.keySet(), told.keySet());
    got.forEach((group, hasGot) -> assertEquals(hasGot, told.get(group).equals("has-read"), group));
    assertEquals("not-yet", told.get("behind"));
    // It has no members, so no record would show that it has read from the beginning again.
    assertEquals("may-have-read", told.get("early"));
  }

  @Test
  void withoutLeadersOnlyAPositionWithinTheRecordsProvesIt() throws IOException {
    Map<String, String> told = standings(without("__cluster_metadata-0"));
    assertEquals("has-read", told.get("victim"));
    assertEquals("may-have-read", told.get("bulk"));
    assertEquals("may-have-read", told.get("queue"));
  }

  @Test
  void siblingsProveTheKindOfMarker() throws IOException {
    JsonNode findings =
        JsonRun.of(without("__transaction_state-0"), "-p", "foo-0").at("/partitions/0/findings");
    assertEquals(
        List.of("lost-abort-marker", "split-transaction"), findings.findValuesAsString("id"));
    assertTrue(
        findings
            .get(0)
            .path("reasoning")
            .toString()
            .contains("orders-0 has this producer's ABORT"));
  }

  @Test
  void redactionHidesGroupsAndSiblings() throws IOException {
    JsonNode document =
        JsonRun.of(
            Samples.named(SAMPLE).directory(),
            "-p",
            "foo-0",
            "--redact-topics",
            "--redact",
            Files.writeString(folder.resolve("salt"), "sixteen bytes or more"));
    assertEquals(
        document.at("/partitions/0/findings/0/fingerprint"),
        document.at("/partitions/0/readers/0/fingerprints/0"));
    for (String name : List.of("victim", "queue", "orders", "shipments", "payments", "foo")) {
      assertFalse(document.toString().contains(name), name);
    }
  }

  /** Under both protocols. */
  @ParameterizedTest
  @ValueSource(strings = {"healthy-transactions-tv0", "healthy-transactions-tv2", SAMPLE})
  void wholeTransactionsAreThoseThatProducersWrote(String name) throws IOException {
    Sample sample = Samples.named(name);
    int seen = 0;
    for (JsonNode written :
        new ObjectMapper()
            .readTree(sample.directory().resolve("truth.json").toFile())
            .path("transactions")) {
      for (JsonNode whole :
          JsonRun.of(
                  "txns",
                  sample.broker("kafka1"),
                  sample.broker("kafka2"),
                  "--producer",
                  written.path("producerId"))
              .path("transactions")) {
        for (JsonNode part : whole.path("parts")) {
          if (part.path("partition").equals(written.path("partition"))
              && part.at("/data/0").equals(written.path("firstOffset"))) {
            seen++;
            String outcome = written.path("outcome").asString().toLowerCase(Locale.ROOT);
            assertTrue(whole.path("outcome").asString().startsWith(outcome), written::toString);
            assertEquals(
                name.equals(SAMPLE) && outcome.equals("abort"),
                whole.path("holdsInPart").asBoolean(),
                whole::toString);
          }
        }
      }
    }
    assertTrue(seen > 2);
  }

  private Path without(String partition) throws IOException {
    Sample sample = Samples.named(SAMPLE).copyTo(Files.createDirectory(folder.resolve("copy")));
    for (Path broker : sample.brokers()) {
      Files.move(broker.resolve(partition), folder.resolve(broker.getFileName()));
    }
    return sample.directory();
  }

  private static Map<String, String> standings(Path sample) throws IOException {
    Map<String, String> told = new HashMap<>();
    JsonRun.of(sample, "-p", "foo-0")
        .at("/partitions/0/readers")
        .forEach(reader ->
            told.put(reader.path("group").asString(), reader.path("standing").asString()));
    return told;
  }
}
