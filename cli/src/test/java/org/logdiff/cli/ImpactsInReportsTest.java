package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.output.key.KeyDigest;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** Real brokers gave group billing its deleted offset again, and group shipping none. */
class ImpactsInReportsTest {
  private static final List<Path> BROKERS = Samples.named("lost-group-offsets").brokers();
  private static final List<String> PARTITION = List.of("-p", "__consumer_offsets-0");

  @TempDir Path folder;

  @Test
  void namesAreShownOnlyIfAskedFor() throws IOException {
    for (String output : outputs(List.of("--show-keys"))) {
      assertTrue(output.contains("billing") && output.contains("shipping"), output);
    }
    for (String output : outputs(List.of())) {
      assertTrue(output.contains("UNSTABLE_OFFSET_COMMIT") && output.contains("foo-0"), output);
      assertFalse(output.contains("billing") || output.contains("shipping"), output);
    }
  }

  @Test
  void aRedactedReportHasNoHashThatCanBeGuessed() throws IOException {
    String plain = KeyDigest.of(Bytes.ofUtf8("shipping")).substring(0, 15);
    for (String output : outputs(List.of("--redact", secret(), "--redact-topics"))) {
      assertTrue(output.contains("UNSTABLE_OFFSET_COMMIT"), output);
      for (String hidden : List.of("billing", "shipping", "foo-0", plain)) {
        assertFalse(output.contains(hidden), hidden);
      }
    }
  }

  @Test
  void oneNameCanBeRevealed() throws IOException {
    String hash = KeyDigest.of(Bytes.ofUtf8("shipping"));
    SlimRuns.Run run = SlimRuns.run(BROKERS, PARTITION, "--reveal", hash);
    assertEquals("", run.err());
    assertTrue(run.out().contains("shipping") && !run.out().contains("billing"), run.out());
  }

  @Test
  void slimCopiesTellTheSame() throws IOException {
    JsonNode original = impacts(BROKERS);
    assertEquals(original, impacts(SlimRuns.collect(BROKERS, folder, PARTITION.toArray())));
    JsonNode redacted =
        impacts(SlimRuns.collect(BROKERS, folder, "-p", PARTITION.get(1), "--redact", secret()));
    assertEquals(original.size(), redacted.size());
    assertEquals("offset-pending", redacted.at("/0/kind").asString());
  }

  /** With broker 2 as the leader, a reader got a deleted key and stopped at a transaction. */
  @Test
  void aRealChangelogIsToldInOneSentence() throws IOException {
    JsonNode impacts =
        JsonRun.of(
                Samples.named("lost-in-streams-changelog").directory(),
                "-p",
                "carts-items-changelog-0")
            .at("/partitions/0/impacts");
    assertEquals(1, impacts.size());
    assertEquals("kafka2", impacts.at("/0/replica").asString());
    String statement = impacts.at("/0/statement").asString();
    assertTrue(statement.contains("brings deleted keys back and never finishes"), statement);
  }

  private Path secret() throws IOException {
    return Files.write(folder.resolve("secret"), new byte[32]);
  }

  private static JsonNode impacts(List<Path> brokers) throws IOException {
    return JsonRun.of(brokers.get(0), brokers.get(1), brokers.get(2), "-p", PARTITION.get(1))
        .at("/partitions/0/impacts");
  }

  /** The text, the page and the JSON. */
  private List<String> outputs(List<Object> options) throws IOException {
    Path place = Files.createTempDirectory(folder, "run");
    Path page = place.resolve("report.html");
    Path json = place.resolve("evidence.json");
    SlimRuns.Run run = SlimRuns.run(BROKERS, PARTITION, options, "--report", page, "--json", json);
    return List.of(run.out(), PageSource.read(page), Files.readString(json));
  }
}
