package org.logdiff.cli.compare.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.compare.script.StandIns.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.assess.CompactionPause;
import org.logdiff.cli.Released;
import org.logdiff.cli.writer.Message;
import org.logdiff.samples.Effort;

/**
 * Commit 4fd4bca7 has begun to repair the {@link MockIncident} of seed 1, and was interrupted after
 * it had overwritten a producer's record. The archive has its script, filled table, state and
 * journal.
 */
@Tag(Effort.SLOW)
class ReleasedRepairTest {
  private static final String SAVED = "saved.disputed-values.jsonl";

  @TempDir Path directory;
  private MockIncident incident;
  private StandIns tools;
  private String before;

  @BeforeEach
  void interrupt() throws Exception {
    incident = new MockIncident(directory, new Random(1));
    tools = incident.tools;
    Path released = Released.file("repair-4fd4bca7");
    try (Stream<Path> files = Files.walk(released)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, tools.file(released.relativize(file).toString()));
      }
    }
    Path note = tools.file("state/values");
    Files.writeString(note, Files.readString(note).replace("/repair", tools.file("").toString()));
    tools.environment.put("STATE_DIR", tools.file("state").toString());
    tools.environment.put("BACKUP_DIR", tools.file("").toString());
    before = incident.cluster.state();
    incident.cluster.topic("foo").settings.putAll(CompactionPause.settings(Map.of()));
    List<String> keys = incident.disputed;
    write(keys.subList(0, 2), "saved".getBytes(UTF_8));
    incident.produce(keys.get(5), "raced");
    write(keys.subList(2, keys.size()), null);
    assertFalse(incident.isRight());
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  private void write(List<String> keys, byte[] value) {
    incident.cluster.leaders.send(
        new TopicPartition("foo", 0),
        keys.stream().map(key -> new Message(key, value, List.of(), 1000)).toList());
  }

  @Test
  void itsOwnScriptFinishesItWithTodaysProgram() throws Exception {
    String said = tools.run("script", "", "--execute", SERVER).ends(1, "LOGDIFF_APPROVE=").said();
    tools.environment.put(
        "LOGDIFF_APPROVE", said.replaceFirst("(?s).*LOGDIFF_APPROVE=(\\w+).*", "$1"));
    tools.run("script", "", "--execute", SERVER).ends(0, "is carried out");
    assertTrue(incident.isRight());
    assertEquals(before, incident.cluster.state());
  }

  @Test
  void todaysScriptFinishesItAndRecognisesItsRecords() throws Exception {
    incident.compare();
    String saved = tools.file(SAVED).toString();
    tools
        .run(
            "script",
            "approve\n",
            "--execute",
            "--write-keys",
            saved,
            "--decisions",
            tools.file("table.csv").toString(),
            SERVER)
        .ends(0, "answers for 22 keys", "21 keys that the script has already written");
    tools.run("script", "", "--execute", SERVER).ends(0, "is carried out");
    assertEquals(before, incident.cluster.state());
    incident.live.add(incident.disputed.get(2));
    tools
        .run(
            "script",
            "",
            "--execute",
            "--write-keys",
            saved,
            "--put-back",
            incident.disputed.get(2),
            SERVER)
        .ends(0);
    tools
        .run(
            "script",
            "",
            "--execute",
            "--write-keys",
            saved,
            "--put-back",
            incident.disputed.get(5),
            SERVER)
        .ends(1, "is not put back");
    assertTrue(incident.isRight());
  }
}
