package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Broker 2 has missed a COMMIT, so the producer's next ABORT covers committed records there. */
class AbortedViewsTest {
  private static final String SAMPLE = "samples/captured/lost-commit-marker-tv2-killed";

  @Test
  void eachViewHasItsOwnRow() {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, "txns", SAMPLE, "--topic", "foo", "--aborted");
    List<String> rows = test.out().lines().filter(line -> line.startsWith("  foo-0")).toList();
    assertEquals(2, rows.size(), test::out);
    assertTrue(rows.get(0).matches(".* 1 +producer .*brokers? 1.* and .*3.*"), test::out);
    assertTrue(rows.get(1).matches(".* 4 +lost marker.*broker 2"), test::out);
  }

  @Test
  void theJsonSaysWhoseViewAnEntryIs() throws IOException {
    JsonNode aborts = JsonRun.of("txns", SAMPLE, "--topic", "foo", "--aborted").get("aborts");
    assertEquals(List.of("false", "true"), aborts.findValuesAsString("lacksEarlierMarker"));
    assertEquals("kafka2", aborts.at("/1/replicas/0").asString());
  }
}
