package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/** Brokers 1 and 3 each lack committed records that only the other one has. */
class TailCopiesTest {
  private static final String LAST_OF_FOO_1 = "foo-1/00000000000000000030.log";

  private EditedCluster cluster;
  @TempDir private Path backup;

  @BeforeEach
  void losePower(@TempDir Path folder) throws IOException {
    cluster = new EditedCluster(folder);
    cluster.killed(1, 2, 3).shortened(3, 0).shortened(2, 0).shortened(1, 1).shortened(2, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7})
  @Tag(Effort.SLOW)
  void afterTheCopiesTheLogsAreEqualAndAnyBrokerMayStart(int tornBytes) throws Exception {
    cluster.offline(0, 3, 2).offline(1, 1, 2);
    Files.write(
        cluster.broker(1).resolve(LAST_OF_FOO_1), new byte[tornBytes], StandardOpenOption.APPEND);

    JsonNode answer = start(1);
    assertFalse(answer.findValuesAsString("type").contains("start"), "no step starts a broker");
    assertEquals(List.of(0, 0, 0, 0), copyTails(answer));

    for (String partition : List.of("foo-0", "foo-1")) {
      assertArrayEquals(log(1, partition), log(3, partition));
    }
    for (int node = 1; node <= 3; node++) {
      assertEquals("safe", start(node).path("answer").asString());
    }
  }

  /** A crash leaves the indexes of the active segment at their preallocated size. */
  @Test
  void theCopiesLeaveNoIndexToRepair() throws Exception {
    cluster.offline(0, 3, 2).offline(1, 1, 2);
    Path timeIndex = cluster.broker(1).resolve(LAST_OF_FOO_1.replace(".log", ".timeindex"));
    Files.write(timeIndex, new byte[1200], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    Path transactionIndex = cluster.broker(1).resolve(LAST_OF_FOO_1.replace(".log", ".txnindex"));
    Files.createFile(transactionIndex);

    copyTails(start(1));
    assertFalse(start(1).findValuesAsString("type").contains("rebuild-indexes"));
    assertFalse(Files.exists(transactionIndex), "its entries can be for batches that have moved");
  }

  @Test
  void theComparisonOfOnePartitionCopiesTheTailsOfTheOthersToo() throws Exception {
    cluster.offline(0, 3, 2).offline(1, 1, 2);
    JsonNode answer = JsonRun.of(cluster.broker(1).getParent(), "-p", "foo-0");
    assertFalse(answer.findValuesAsString("type").contains("start"), "no step starts a broker");
    assertEquals(List.of(0, 0, 0, 0), copyTails(answer));
  }

  @Test
  void aSecondRunChangesNothing() throws Exception {
    cluster.offline(0, 3, 2).offline(1, 1, 2);
    JsonNode answer = start(1);
    copyTails(answer);

    assertEquals(List.of(0, 1, 0, 1), copyTails(answer));
    assertArrayEquals(log(1, "foo-1"), log(3, "foo-1"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aLogThatHasChangedSinceIsLeftAlone(int changed) throws Exception {
    cluster.offline(0, 3, 2).offline(1, 1, 2);
    JsonNode answer = start(1);
    Files.write(
        cluster.broker(changed).resolve(LAST_OF_FOO_1), new byte[1], StandardOpenOption.APPEND);
    byte[] before = log(1, "foo-1");

    assertEquals(1, copyTails(answer).get(1));
    assertArrayEquals(before, log(1, "foo-1"));
  }

  /** Each answer knows only the unclean elections that its own broker would win. */
  @Test
  void plansThatWaitForEachOtherOfferTheCopiesAsAnAlternative() throws Exception {
    cluster.offline(0, 1, 1).offline(1, 3, 3).set("unclean.leader.election.enable", "true");
    assertTrue(start(3).toString().contains(", start broker 1 first"));
    assertTrue(start(1).toString().contains(", start broker 3 first"));

    assertEquals(List.of(0, 0), copyTails(start(1)));
    assertEquals("safe", start(1).path("answer").asString());
  }

  @Test
  @Tag(Effort.SLOW)
  void theCopiesAlsoHelpIfTheControllersHaveLostPowerToo() throws Exception {
    cluster.inSync(0).inSync(1);
    Path checkpoint = cluster.broker(1).resolve("replication-offset-checkpoint");
    Files.writeString(checkpoint, Files.readString(checkpoint).replace("foo 1 36", "foo 1 40"));
    assertEquals("undetermined", start(1).path("answer").asString());
    assertTrue(start(1).at("/brokers/0/mustNotStart").asBoolean());

    assertEquals(Set.of(0), Set.copyOf(copyTails(start(1))));
    for (int node = 1; node <= 3; node++) {
      assertArrayEquals(log(1, "foo-0"), log(node, "foo-0"));
      assertArrayEquals(log(3, "foo-1"), log(node, "foo-1"));
      assertEquals(List.of(), start(node).path("brokers").findValuesAsString("id"));
    }
    assertEquals("safe", start(1).path("answer").asString());
  }

  @Test
  void aLogOfAnotherHistoryGetsNoBatches() throws Exception {
    cluster.offline(0, 3, 2).offline(1, 1, 2);
    Files.writeString(
        cluster.broker(3).resolve("foo-1/leader-epoch-checkpoint"), "0\n2\n0 0\n1 33\n");
    byte[] before = log(1, "foo-1");

    copyTails(start(1));
    assertArrayEquals(before, log(1, "foo-1"));
  }

  @Test
  void theLongestReplicaIsNotToldToStartFirstIfItHasLostRecordsToo() throws IOException {
    Path checkpoint = cluster.broker(1).resolve("replication-offset-checkpoint");
    String stored = Files.readString(checkpoint);
    cluster.shortened(1, 0).offline(0, 1, 1).offline(1, 3, 3);
    Files.writeString(checkpoint, stored);

    List<String> steps = start(1).findValuesAsString("type");
    assertTrue(steps.contains("restore-missing-files"), steps::toString);
    assertFalse(steps.contains("elect-complete-replica"), steps::toString);
  }

  @Test
  void withoutTheMetadataLogTheAnswerListsThePartitionsAtStake() throws IOException {
    for (int node = 1; node <= 3; node++) {
      Files.move(
          cluster.broker(node).resolve("__cluster_metadata-0"), backup.resolve("metadata-" + node));
    }
    JsonNode answer = start(1);
    assertEquals("undetermined", answer.path("answer").asString());
    assertEquals("[\"foo-0\",\"foo-1\"]", answer.at("/brokers/0/uncheckedElections").toString());
  }

  /** The exit status of each command. */
  private List<Integer> copyTails(JsonNode answer) throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (JsonNode action : answer.path("plan").findParents("instructions")) {
      if (action.path("type").asString().equals("copy-log-tails")) {
        for (JsonNode instruction : action.findParents("hosts")) {
          statuses.add(
              run(
                  instruction.at("/commands/0").asString(),
                  instruction.at("/hosts/listed/0/nodeId").asInt()));
        }
      }
    }
    return statuses;
  }

  private int run(String command, int node) throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-euc", command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    shell.environment().put("BROKER_LOG_DIR", cluster.broker(node).toString());
    shell.environment().put("BACKUP_DIR", backup.resolve("with a space").toString());
    return shell.start().waitFor();
  }

  private byte[] log(int node, String partition) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (Stream<Path> files = Files.list(cluster.broker(node).resolve(partition))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".log")).sorted().toList()) {
        Files.copy(file, all);
      }
    }
    return all.toByteArray();
  }

  private JsonNode start(int node) throws IOException {
    List<Object> words = new ArrayList<>(List.of("start", cluster.broker(node), "--beside"));
    Stream.of(1, 2, 3).filter(other -> other != node).map(cluster::broker).forEach(words::add);
    return JsonRun.of(words.toArray());
  }
}
