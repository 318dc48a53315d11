package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/**
 * The question is about foo-0. A fault of foo-1 changes the plan only if that plan starts the
 * broker which has the fault.
 */
class PlanScopeLawTest {
  private static final String FIRST = "00000000000000000000";
  private static final String FIRST_OF_OTHER = "00000000000000000020";

  /** What happens to foo-1. A start makes the first two a loss. */
  private enum Mishap {
    CORRUPT_BATCH,
    DELETED_SEGMENT,
    STRAY_DIRECTORY
  }

  @TempDir Path folder;
  private EditedCluster cluster;

  static IntStream seeds() {
    return IntStream.range(0, Mishap.values().length * Effort.of(2, 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void runningBrokersStayUpAndOtherPartitionsGetNoRepair(int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    int wrong = 2 + random.nextInt(2);
    inSyncWithDamageOn(wrong);
    if (random.nextBoolean()) {
      cluster.withIsr(1, 5 - wrong);
    }
    cause(Mishap.values()[seed % Mishap.values().length], wrong);
    cluster.copiedNow(1, 2, 3).idleFor(30).copiedNow(1);

    for (String command : List.of("compare", "check", "risk", "txns")) {
      List<JsonNode> actions = actionsOf(command);
      assertWithinQuestion(actions);
      assertEquals(List.of(), startsAndStopsIn(actions), command);
    }
    assertTrue(typesOf(actionsOf("compare")).contains("rebuild-by-reassignment"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aBrokerThatThePlanStartsIsRepairedAsAWhole(int seed) throws IOException {
    int wrong = 2 + new SplittableRandom(seed).nextInt(2);
    inSyncWithDamageOn(wrong).withIsr(1, 5 - wrong).fenced(wrong);
    cause(seed % 2 == 0 ? Mishap.CORRUPT_BATCH : Mishap.DELETED_SEGMENT, wrong);
    cluster.copiedNow(1, 2, 3);

    for (String command : List.of("compare", "check", "risk")) {
      List<JsonNode> actions = actionsOf(command);
      assertTrue(
          actions.stream()
              .anyMatch(
                  each -> typeOf(each).equals("keep-stopped") && each.toString().contains("foo-1")),
          command + typesOf(actions));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aStoppedBrokerThatThePlanDoesNotNeedIsLeftAlone(int seed) throws IOException {
    int wrong = 2 + new SplittableRandom(seed).nextInt(2);
    int other = 5 - wrong;
    inSyncWithDamageOn(wrong).assignedTo(1, wrong).fenced(other);
    Files.move(cluster.broker(other).resolve("foo-0"), folder.resolve("reassigned"));
    Files.createFile(cluster.broker(other).resolve(".kafka_cleanshutdown"));
    cause(Mishap.values()[seed % Mishap.values().length], other);
    cluster.copiedNow(1, 2, 3);

    for (String command : List.of("compare", "check", "risk", "txns")) {
      List<JsonNode> actions = actionsOf(command);
      assertWithinQuestion(actions);
      assertEquals(List.of(), startsAndStopsIn(actions), command);
    }
  }

  @Test
  void aBrokerThatMayHaveCrashedGetsOneLineAndNoSimulatedStart() throws IOException {
    inSyncWithDamageOn(2).copiedNow(1, 2, 3);
    List<String> expected = typesOf(actionsOf("compare"));
    cause(Mishap.DELETED_SEGMENT, 2);
    assertEquals(expected, typesOf(actionsOf("compare")));

    cause(Mishap.CORRUPT_BATCH, 2);
    cluster.copiedNow(1, 2, 3);
    assertEquals(
        expected.stream().filter(type -> !type.equals("keep-uncommitted-tail")).toList(),
        typesOf(actionsOf("compare", "--brokers-were", "running")));
    assertTrue(typesOf(actionsOf("compare", "--brokers-were", "down")).contains("keep-stopped"));
    assertEquals(expected, typesOf(actionsOf("compare")));

    String line = "If any broker is down, first run logdiff start on all log dirs.";
    for (String text : List.of(textOf(), textOf("--plan"))) {
      assertTrue(text.contains(line) && !text.contains("foo-1"), text);
    }
    assertFalse(textOf("--brokers-were", "running").contains(line));
  }

  /** The metadata log still names a leader, and any member of the ISR can be elected. */
  @Test
  void aPlanForCrashedBrokersStartsThemInOrder() throws IOException {
    inSyncWithDamageOn(2).copiedNow(1, 2, 3);

    assertFalse(typesOf(actionsOf("compare")).contains("start-in-order"));
    List<String> steps = typesOf(actionsOf("compare", "--brokers-were", "down"));
    assertTrue(steps.contains("start-in-order"), steps::toString);
  }

  /** Whoever asks about the start of the whole ISR has no leader, whatever the metadata says. */
  @Test
  void thePlanOfStartStartsBrokersBeforeItNeedsThem() throws IOException {
    inSyncWithDamageOn(2).copiedNow(1, 2, 3);

    JsonNode steps =
        JsonRun.of("start", cluster.broker(1), cluster.broker(2), cluster.broker(3))
            .at("/plan/steps");
    List<String> types = steps.findValuesAsString("type");
    int rebuild = types.indexOf("rebuild-on-disk");
    assertTrue(
        rebuild > 0 && types.subList(0, rebuild).contains("start-when-safe"), types::toString);
  }

  /** The short replica may be in another partition, or on a broker that is not given. */
  @ParameterizedTest
  @ValueSource(strings = {"123", "23", "12", "13"})
  void aPlanSavesTheLogTailsBeforeItNeedsBrokersThatMayHaveCrashed(String given)
      throws IOException {
    inSyncWithDamageOn(given.contains("2") ? 2 : 3)
        .set("cleanup.policy", "compact")
        .copiedNow(1, 2, 3);
    List<Integer> nodes = given.chars().map(Character::getNumericValue).boxed().toList();

    assertEquals("keep-uncommitted-tail", firstSaveOrPause(actionsOn(nodes, "compare")));
    assertEquals(
        "pause-compaction",
        firstSaveOrPause(actionsOn(nodes, "compare", "--brokers-were", "running")));
  }

  private static String firstSaveOrPause(List<JsonNode> actions) {
    return typesOf(actions).stream()
        .filter(List.of("keep-uncommitted-tail", "pause-compaction")::contains)
        .findFirst()
        .orElseGet(typesOf(actions)::toString);
  }

  private String textOf(String... options) {
    List<String> words = new ArrayList<>(List.of("-p", "foo-0"));
    IntStream.rangeClosed(1, 3).forEach(node -> words.add(cluster.broker(node).toString()));
    words.addAll(List.of(options));
    TestConsole test = new TestConsole();
    Program.run(test.console, words.toArray(String[]::new));
    return test.out();
  }

  @Test
  void checkNamesTheRunThatRepairsOtherPartitions() throws IOException {
    cluster = new EditedCluster(folder.resolve("cluster")).inSync(0).inSync(1);
    cause(Mishap.STRAY_DIRECTORY, 2);
    cluster.copiedNow(1, 2, 3);

    List<JsonNode> actions = actionsOf("check");
    assertEquals(List.of("run-start"), typesOf(actions));
    assertTrue(actions.toString().contains("run logdiff check without -p and -t"));
    assertTrue(typesOf(actionsOf("check", "-p", "foo-1")).contains("restore-stray-directory"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aWrongIndexStopsOnlyABrokerThatNoOtherCanReplace(int node) throws IOException {
    cluster = new EditedCluster(folder.resolve("cluster")).inSync(0).inSync(1);
    Files.write(
        cluster.broker(node).resolve("foo-0/" + FIRST + ".index"),
        new byte[] {0, 0, 0, 1, 0, 0, 0, 5});
    cluster.copiedNow(1, 2, 3);

    List<JsonNode> actions = actionsOf("check", "--brokers-were", "running");
    assertTrue(typesOf(actions).contains("rebuild-by-reassignment"));
    assertEquals(List.of(), startsAndStopsIn(actions));
    assertEquals(node == 1, actions.toString().contains("hand the leadership"));
    assertTrue(typesOf(actionsOf("check", "--brokers-were", "down")).contains("rebuild-indexes"));
    cluster.withIsr(1, 2).copiedNow(1, 2, 3);
    assertTrue(
        typesOf(actionsOf("check", "--brokers-were", "running")).contains("rebuild-indexes"));
  }

  private EditedCluster inSyncWithDamageOn(int node) throws IOException {
    cluster =
        new EditedCluster(folder.resolve("cluster")).inSync(0).inSync(1).set("retention.ms", "-1");
    corrupt(cluster.broker(node).resolve("foo-0/" + FIRST + ".log"));
    return cluster;
  }

  private void cause(Mishap mishap, int node) throws IOException {
    Path directory = cluster.broker(node).resolve("foo-1");
    switch (mishap) {
      case CORRUPT_BATCH -> corrupt(directory.resolve("00000000000000000030.log"));
      case DELETED_SEGMENT -> {
        for (String suffix : List.of(".log", ".index", ".timeindex")) {
          Files.move(
              directory.resolve(FIRST_OF_OTHER + suffix),
              directory.resolve(FIRST_OF_OTHER + suffix + ".deleted"));
        }
      }
      case STRAY_DIRECTORY -> {
        for (int each = 1; each <= 3; each++) {
          Path own = cluster.broker(each).resolve("foo-1");
          Files.move(
              own,
              each == node
                  ? own.resolveSibling("foo-1." + "a".repeat(32) + "-stray")
                  : folder.resolve("not-copied-" + each));
        }
      }
    }
  }

  private static void corrupt(Path log) throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    bytes[RecordBatchHeader.SIZE_BYTES] ^= 1;
    Files.write(log, bytes);
  }

  /** Without the alternatives. */
  private List<JsonNode> actionsOf(String command, String... options) throws IOException {
    return actionsOn(List.of(1, 2, 3), command, options);
  }

  private List<JsonNode> actionsOn(List<Integer> nodes, String command, String... options)
      throws IOException {
    List<Object> words = new ArrayList<>(List.of(command, "-p", "foo-0"));
    nodes.forEach(node -> words.add(cluster.broker(node)));
    words.addAll(List.of(options));
    return JsonRun.of(words.toArray())
        .at("/plan/steps")
        .valueStream()
        .flatMap(step -> step.path("actions").valueStream())
        .toList();
  }

  private static void assertWithinQuestion(List<JsonNode> actions) {
    for (JsonNode action : actions) {
      assertTrue(
          typeOf(action).equals("run-start") || !action.toString().contains("foo-1"),
          action::toString);
    }
  }

  private static List<String> startsAndStopsIn(List<JsonNode> actions) {
    return actions.stream()
        .flatMap(action -> action.path("operations").valueStream())
        .map(PlanScopeLawTest::typeOf)
        .filter(type -> !type.startsWith("wait-"))
        .toList();
  }

  private static List<String> typesOf(List<JsonNode> actions) {
    return actions.stream().map(PlanScopeLawTest::typeOf).toList();
  }

  private static String typeOf(JsonNode node) {
    return node.path("type").asString();
  }
}
