package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A support engineer fills in a ticket from the incident document alone. */
class TicketTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "lost-tombstone, still has the deleted value",
    "lost-abort-marker-tv2-killed, serves the aborted records",
    "lost-commit-marker-tv2-killed, hides the committed records",
    "stuck-lso-tv2-killed, is stuck at 5"
  })
  @Tag(Effort.SLOW)
  void theQueryOfTheManualAnswersEachOfTheFourProblems(String sample, String effect)
      throws Exception {
    RewoundSample led = RewoundSample.of(sample, 2, folder);
    led.partition().run("compare", "-k", "--incident=" + folder.resolve("ticket.json"));
    TrueLoss truth = TrueLoss.allIn(led.partition()).get(0);

    JsonNode ticket = truth.among(query());

    assertEquals("foo-0", ticket.get("partition").asString());
    assertEquals("proven", ticket.get("certainty").asString());
    assertEquals(JSON.valueToTree(truth.keys()), ticket.get("keys"));
    assertEquals(
        truth.transaction().map(each -> each.get("transactionalId").asString()).orElse(null),
        ticket.get("transactionalId").stringValue(null));
    assertEquals(truth.transaction().isPresent(), ticket.hasNonNull("decided"));
    assertEquals("yes", ticket.get("affectedNow").asString());
    assertTrue(ticket.get("effect").asString().contains(effect), ticket::toString);
    assertEquals(
        led.electedMs(), Instant.parse(ticket.get("leaderSince").asString()).toEpochMilli());
    assertTrue(
        Instant.parse(ticket.get("firstLeaderAt").asString()).toEpochMilli() <= led.electedMs());
    assertTrue(Files.size(folder.resolve("ticket.json")) < 20_000);
  }

  private Stream<JsonNode> query() throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v jq").start().waitFor() == 0, "needs jq");
    Matcher query =
        Pattern.compile("jq '([^']+)' ticket.json")
            .matcher(Files.readString(Path.of("docs/07-browsing.md")));
    assertTrue(query.find());
    Process jq =
        new ProcessBuilder("jq", "[" + query.group(1) + "]", "ticket.json")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(jq.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, jq.waitFor(), output);
    return JSON.readTree(output).valueStream();
  }

  @Test
  void theShellWritesTheSameDocumentWithItsNotes() throws IOException {
    SamplePartition partition =
        SamplePartition.of(Samples.named("lost-commit-marker-tv2-killed"), "foo-0");
    Path file = folder.resolve("ticket.json");

    String session =
        partition.run(
            "shell",
            "-c",
            "diff; set keys; note 'case 17'; export --incident "
                + file
                + "; verify-evidence "
                + file);

    JsonNode written = JSON.readTree(file.toFile());
    assertTrue(session.contains("The report is verified."), session);
    assertEquals("case 17", written.at("/session/notes/0/text").asString());
    assertEquals(
        partition.json("compare", "-k", "--incident=-").get("losses"), written.get("losses"));
  }

  @Test
  void eachViewOfALostCommitHasTheEntriesOfTheTransactionIndexes() throws IOException {
    SamplePartition partition =
        SamplePartition.of(Samples.named("lost-commit-marker-tv2-killed"), "foo-0");
    List<String> expected = List.of("37..38", "5..38", "37..38");

    List<String> cited = new ArrayList<>();
    for (JsonNode exhibit : partition.json("compare", "--incident=-").findParents("shows")) {
      if (exhibit.get("file").asString().endsWith(".txnindex")) {
        ByteBuffer entry =
            ByteBuffer.wrap(
                    Files.readAllBytes(Path.of(exhibit.get("file").asString())),
                    exhibit.get("position").asInt(),
                    exhibit.get("length").asInt())
                .slice();
        cited.add(entry.getLong(10) + ".." + entry.getLong(18));
      }
    }

    assertEquals(expected, cited);
    for (String commands : List.of("finding lost-commit-marker; txn", "txn 37")) {
      OldCluster.assertSays(
          partition.run("shell", "-c", commands),
          "broker 1 broker 2 broker 3 " + String.join(" ", expected));
    }
    assertTrue(partition.run("compare", "--report=-").contains(String.join("</td><td>", expected)));
  }
}
