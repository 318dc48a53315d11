package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.verify.PublishedSchema;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/** The folder of a repair is the evidence of the incident, and has its closing report. */
@Tag(Effort.SLOW)
class ClosingTest {
  @TempDir Path directory;
  private MockIncident incident;

  @BeforeEach
  void stage() throws Exception {
    incident = new MockIncident(directory);
    incident.append("secret-key", "secret-value", 2);
    incident.log.leaveEmptyBatches(2, 0, 1, 1, 3);
    incident.log.skipOffset();
    incident.produce("other", "value");
    incident.compare("--away=2", "--no-unclean-election");
  }

  @AfterEach
  void stop() throws IOException {
    incident.close();
  }

  private String read(String name) throws IOException {
    return Files.readString(incident.tools.folder().resolve(name));
  }

  private Host.Run verify(Path folder) {
    TestConsole test = TestConsole.pipe();
    int status = Program.run(test.console, "verify-evidence", folder.toString());
    return new Host.Run(status, (test.out() + test.err()).replaceAll("\\s+", " "));
  }

  private Host.Run repair() {
    return incident.tools.run("script", "no\n", "--execute", SERVER);
  }

  @Test
  void theFolderVerifiesElsewhereAfterTheRepair() throws Exception {
    repair().ends(0, "closing.html and closing.json");
    JsonNode closing = JsonTree.read(read("closing.json").getBytes(StandardCharsets.UTF_8));
    String page = read("closing.html");
    incident.close();

    assertEquals("repaired", closing.path("status").asString());
    assertEquals("lost-tombstone", closing.at("/losses/0/id").asString());
    assertFalse(closing.path("changes").isEmpty());
    assertTrue(closing.at("/proofs/0/summary").asString().startsWith("Proven for"));
    assertTrue(page.contains("<h1>Repaired: the replicas of foo-0 are consistent.</h1>"), page);
    assertFalse(page.contains("kafka-"), page);
    assertFalse((page + closing).contains("secret"), page);
    assertEquals(
        List.of(),
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(PublishedSchema.CLOSING.text())
            .validate(closing));
    verify(Files.move(incident.tools.folder(), directory.resolve("moved")))
        .ends(
            0,
            "The report is verified.",
            "1 of 1 finding found again",
            "The closing document follows");
  }

  @ParameterizedTest
  @CsvSource({
    "closing.json, broker 2, broker 3, closing.json /losses",
    "closing.html, Repaired, Fine, closing.html",
    "repair.log, min.compaction, max.compaction, closing.json /changes",
    "backup.incident.json, broker 2, broker 3, backup.incident.json /losses"
  })
  void anEditedFileFailsTheVerification(String file, String text, String other, String named)
      throws IOException {
    repair().ends(0);
    Files.writeString(incident.tools.folder().resolve(file), read(file).replace(text, other));

    verify(incident.tools.folder()).ends(1, "failed verification", named);
  }

  @Test
  void aRunThatStopsSaysWhatIsOpenUntilTheNextRunEndsIt() throws IOException {
    incident.cluster.refusals.put(
        "^logdiff collect.*/copies", new ModelCluster.Answer(2, "", "no room"));
    repair().ends(1, "closing.html");

    String page = read("closing.html");
    assertTrue(page.contains("<h1>Not repaired yet.</h1>"), page);
    assertTrue(
        page.matches(
            "(?s).*<main><h2>What is still open</h2>\\s*<ul><li>The last run has stopped in step.*"),
        page);
    verify(incident.tools.folder()).ends(0, "The report is verified.");

    incident.cluster.refusals.clear();
    repair().ends(0);
    assertTrue(read("closing.html").contains("<h1>Repaired"));
    verify(incident.tools.folder()).ends(0, "The report is verified.");
  }
}
