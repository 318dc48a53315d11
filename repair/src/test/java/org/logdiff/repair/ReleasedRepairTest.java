package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.cli.Released;
import org.logdiff.cli.row.Message;
import org.logdiff.samples.Effort;

/**
 * A release has begun to repair the {@link MockIncident} of seed 1, and was interrupted: after it
 * had overwritten a producer's record, or after it had taken a replica out. The archives have its
 * script, filled table, state and journal, and from commit 0d9cb169 on its backup and change file.
 */
@Tag(Effort.SLOW)
class ReleasedRepairTest {
  private static final String SAVED = "saved.disputed-values.jsonl";
  private static final long SAVED_AT_MS = 1000;

  @TempDir Path directory;
  private MockIncident incident;
  private Host tools;
  private String before;

  private void unpack(String repair) throws Exception {
    incident = new MockIncident(directory, new Random(1));
    tools = incident.tools;
    Path released = Released.file("repair-" + repair);
    try (Stream<Path> files = Files.walk(released)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, tools.file(released.relativize(file).toString()));
      }
    }
    try (Stream<Path> notes = Files.list(tools.file("state"))) {
      for (Path note : notes.filter(Files::isRegularFile).toList()) {
        Files.writeString(
            note,
            Files.readString(note, ISO_8859_1).replace("/repair", tools.file("").toString()),
            ISO_8859_1);
      }
    }
    tools.environment.put("STATE_DIR", tools.file("state").toString());
    tools.environment.put("BACKUP_DIR", tools.file("").toString());
    before = incident.cluster.state();
    incident.cluster.topic("foo").settings.putAll(CompactionPause.settings(Map.of()));
  }

  /** The table keeps all keys, so brokers 1 and 3 are rebuilt. Broker 1 is taken out. */
  private void interruptRebuild(String release) throws Exception {
    unpack(release + "/rebuild");
    incident.live.addAll(incident.disputed);
    ModelCluster.Topic foo = incident.cluster.topic("foo");
    foo.leader = 2;
    foo.replicas = List.of(2, 3);
    foo.isr.remove(1);
    incident.log.elect(foo.leader);
    incident.log.reassign(foo.replicas);
  }

  private void interruptWrite() throws Exception {
    unpack("4fd4bca7");
    List<String> keys = incident.disputed;
    write(keys.subList(0, 2), "saved".getBytes(UTF_8), SAVED_AT_MS);
    incident.produce(keys.get(5), "raced");
    write(keys.subList(2, keys.size()), null, SAVED_AT_MS);
    assertFalse(incident.isRight());
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  private void write(List<String> keys, byte[] value, long timestampMs) {
    incident.cluster.leaders.send(
        new TopicPartition("foo", 0),
        keys.stream().map(key -> new Message(key, value, List.of(), timestampMs)).toList());
  }

  private Path fileEndingIn(String end) throws IOException {
    try (Stream<Path> files = Files.list(tools.file(""))) {
      return files.filter(file -> file.toString().endsWith(end)).findFirst().orElseThrow();
    }
  }

  private void assertRepaired() {
    assertTrue(incident.isRight());
    assertEquals(before, incident.cluster.state());
  }

  @Test
  void todaysScriptFinishesAnApprovedWriteWithoutAnotherApproval() throws Exception {
    unpack("0d9cb169/write");
    // The records have the offsets and the timestamps that the journal has noted.
    List<String> keys = incident.disputed;
    incident.produce(keys.get(5), "raced");
    write(keys.subList(0, 2), "saved".getBytes(UTF_8), SAVED_AT_MS);
    write(keys.subList(2, keys.size()), null, 1_798_872_216_702L);
    assertFalse(incident.isRight());

    incident.compare();
    tools
        .run(
            "script",
            "",
            "--execute",
            "--write-keys",
            fileEndingIn("values.jsonl").toString(),
            SERVER)
        .ends(0, "is written again");
    tools.run("script", "", "--execute", SERVER).ends(0, "is carried out");
    assertRepaired();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0d9cb169", "3548fc2f"})
  void todaysScriptAddsTheReplicaThatWasTakenOut(String release) throws Exception {
    interruptRebuild(release);
    incident.compare();
    incident.answer(Files.readString(tools.file("answer")), "approve\n").ends(0);
    assertRepaired();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0d9cb169", "3548fc2f"})
  void theCodeOfAReviewedChangeFileApprovesTheSameChangeToday(String release) throws Exception {
    unpack(release + "/rebuild");
    Path change = fileEndingIn(".csv");
    String code = change.toString().replaceFirst(".*change-(\\w+)\\.csv", "$1");
    incident.live.addAll(incident.disputed);
    incident.compare();
    tools.environment.put("STATE_DIR", tools.file("other").toString());
    String said =
        tools
            .run(
                "script",
                "",
                "--execute",
                "--decisions",
                tools.file("answer").toString(),
                "--approve",
                code,
                SERVER)
            .ends(0)
            .said();
    Path today = Path.of(said.replaceFirst("(?s).*?this change is in (\\S+).*", "$1"));
    assertEquals(Files.readString(change), Files.readString(today));
    assertTrue(incident.isRight());
  }

  @Test
  void todaysScriptFinishesItAndRecognisesItsRecords() throws Exception {
    interruptWrite();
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
