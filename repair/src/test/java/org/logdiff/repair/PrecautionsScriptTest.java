package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.repair.Host.Run;
import org.logdiff.repair.ModelCluster.Answer;
import org.logdiff.samples.Effort;

/** The saves and the pause around a marker that is written by hand. */
@Tag(Effort.SLOW)
class PrecautionsScriptTest {
  private static final String BY_HAND = "Have you done it?";
  private static final String CONFIRMATION = "team confirm that consumers get the right records?";

  @TempDir Path directory;
  private MockIncident incident;
  private Map<String, String> settings;

  /** All replicas are copied from one that lacks a COMMIT. */
  @BeforeEach
  void loseMarker() throws Exception {
    incident = new MockIncident(directory);
    settings = incident.cluster.topic("foo").settings;
    settings.put(CompactionPause.MIN_LAG, "60000");
    List.of("a", "b", "order").forEach(key -> incident.produce(key, "unpaid"));
    incident.log.appendInTransaction(7, "order", "paid");
    incident.log.appendMarker(7, true, 1, 3);
    incident.produce("later", "value");
    plan();
    incident.log.reassign(List.of(2));
    incident.log.reassign(List.of(2, 1, 3));
    plan();
    incident.cluster.refusals.put("logdiff compare", Answer.of(""));
    openTransactionAt(12);
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  @Test
  void eachRunSavesWhatIsOpenByThen() throws Exception {
    execute(0).ends(1, "They are saved in", BY_HAND);
    assertTrue(saved("foo-0.7-3.jsonl").contains("paid"));
    assertTrue(saved("foo-0.7-3.replaced.jsonl").contains("unpaid"));
    incident.log.appendInTransaction(7, "a", "meanwhile");
    execute(0).ends(1, BY_HAND);
    assertTrue(saved("foo-0.7-3.jsonl").contains("meanwhile"));
    incident.cluster.refusals.put("logdiff export", new Answer(3, "foo-0 is offline\n", ""));
    execute(0).ends(1, "is offline", "Save the rest by hand").never("Step 1b");
  }

  @Test
  void thePauseEndsForGoodWhenTheTeamConfirmsTheResult() throws Exception {
    Map<String, String> before = Map.copyOf(settings);
    execute(1).ends(1, CONFIRMATION, "Compaction is still paused");
    execute(1).ends(0, "is carried out");
    execute(0).ends(0, "is carried out").never("They are saved in");
    assertEquals(before, settings);
    assertEquals(List.of("configure foo", "configure foo"), incident.cluster.changes);
  }

  @Test
  void aPauseThatIsSetAgainEndsWithTheEarlierMaximumLag() throws Exception {
    settings.put(CompactionPause.MAX_LAG, "604800000");
    Map<String, String> before = Map.copyOf(settings);
    execute(0).ends(1, BY_HAND);
    settings.put(CompactionPause.MIN_LAG, "60000");
    execute(1).ends(1, CONFIRMATION);
    execute(1).ends(0, "is carried out");
    assertEquals(before, settings);
  }

  @Test
  void thePauseOfAnEarlierPlanNeedsThatConfirmationToo() throws Exception {
    Map<String, String> pause = CompactionPause.settings(Map.of());
    settings.putAll(pause);
    incident.topic.settings().putAll(pause);
    plan();
    execute(1).ends(1, "paused already", CONFIRMATION);
    assertEquals(List.of(), incident.cluster.changes);
    execute(1).ends(0, "Comparing foo-0", "is carried out");
    assertFalse(settings.containsKey(CompactionPause.MIN_LAG));
  }

  @Test
  void aMarkerByHandCountsOnlyIfTheLsoHasMoved() throws Exception {
    openTransactionAt(3);
    execute(3).ends(1, "still holds the LSO at offset 3", "stays paused").never(CONFIRMATION);
    incident.cluster.refusals.put("^producers", Answer.failed("Timed out"));
    execute(1).ends(1, "cannot see the open transactions");
    openTransactionAt(12);
    execute(2).ends(0, BY_HAND, "is carried out");
  }

  private void plan() {
    incident.compare("--state=" + incident.tools.file("state"));
  }

  private void openTransactionAt(long offset) {
    incident.cluster.refusals.remove("^producers");
    incident.cluster.firstOpenOffset = OptionalLong.of(offset);
  }

  /** The content of the files of all runs that have this name. */
  private String saved(String name) throws IOException {
    StringBuilder content = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(each -> each.endsWith(name)).toList()) {
        content.append(Files.readString(file));
      }
    }
    return content.toString();
  }

  private Run execute(int confirmations) throws Exception {
    return incident.tools.run("script", "yes\n".repeat(confirmations), "--execute", SERVER);
  }
}
