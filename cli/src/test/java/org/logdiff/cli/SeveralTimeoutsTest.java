package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Corpus;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * On Kafka 4.4.0, an application died three times with an offset commit pending, and took a new
 * transactional id each time. The first transaction timed out at 14:34. The group got its stable
 * offset only after the third timeout, at 14:42.
 */
class SeveralTimeoutsTest {
  @TempDir Path folder;
  private Path cluster;

  @BeforeEach
  void unpack() throws IOException {
    cluster =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "three-timeouts", folder);
  }

  private static String txns(Path directory, String... options) {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        Stream.concat(Stream.of("txns", directory.toString()), Stream.of(options))
            .toArray(String[]::new));
    return test.out().replaceAll("\\s+", " ");
  }

  @Test
  void onlyTheLastAbortReleasesTheConsumers() {
    for (String text :
        new String[] {
          txns(cluster, "--open"), txns(cluster.resolve("kafka1"), "-p", "__consumer_offsets-0")
        }) {
      assertTrue(
          text.contains("between 2027-01-05 14:34:45 UTC and 2027-01-05 14:42:49 UTC"), text);
      assertTrue(
          text.contains(
              "only when all 3 have ended. The last one times out at 2027-01-05 14:42:49 UTC."),
          text);
      assertFalse(text.contains("releases the consumers"), text);
    }
  }

  @Test
  void theAnswerAboutOneProducerPromisesNoRelease() {
    String text = txns(cluster, "--producer", "1000");
    assertTrue(text.contains("aborts it at 2027-01-05 14:34:45 UTC"), text);
    assertFalse(text.contains("release"), text);
  }

  @Test
  void anAgeByTheMetadataLogIsAsCertainInTheJsonAsInTheText() throws IOException {
    assertTrue(txns(cluster, "--open").contains("(most likely for at least 12 min"));
    JsonNode certainty = JsonRun.of("txns", cluster, "--open").at("/blocked/0/open/0/certainty");
    assertEquals("probable", certainty.path("asOf").asString());
    assertEquals("proven", certainty.path("reason").asString());
  }
}
