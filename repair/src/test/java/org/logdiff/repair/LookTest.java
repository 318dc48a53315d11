package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.collect.ForRepair;
import org.logdiff.repair.run.Lists;
import org.logdiff.samples.Effort;

/** Broker 2 leads foo-0, and has missed tombstones. Then the replicas change after the plan. */
@Tag(Effort.SLOW)
class LookTest {
  private static final int LIVE_KEYS = 20;
  private static final int DELETED_KEYS = 6;

  @TempDir Path directory;
  private MockIncident incident;
  private ModelCluster.Topic foo;
  private Host host;
  private String before;

  @BeforeEach
  void stage() throws Exception {
    incident = new MockIncident(directory);
    host = incident.tools;
    IntStream.range(100, 100 + LIVE_KEYS).forEach(key -> incident.produce("" + key, "value"));
    IntStream.range(0, DELETED_KEYS).forEach(key -> incident.append("" + key, "deleted", 2));
    incident.log.leaveEmptyBatches(2, LIVE_KEYS, LIVE_KEYS + DELETED_KEYS, 1, 3);
    IntStream.range(0, DELETED_KEYS).forEach(_ -> incident.log.skipOffset());
    incident.produce("999", "value");
    foo = incident.cluster.topic("foo");
    foo.replicas = List.of(2, 1, 3);
    foo.leader = 2;
    incident.cluster.afterMove.run();
    incident.compare("--away=2", "--no-unclean-election");
    before = incident.cluster.state();
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  private Host.Run execute(String... options) {
    return host.run(
        "script",
        "",
        Stream.concat(Stream.of(options), Stream.of("--execute", SERVER)).toArray(String[]::new));
  }

  /** As the cleaner does once the tombstones of the first five keys have expired. */
  private void removeFiveValuesFrom(List<Integer> brokers) {
    for (int offset = 0; offset < 5; offset++) {
      for (int broker : brokers) {
        incident.log.remove(broker, offset);
      }
      incident.log.skipOffset();
    }
    incident.produce("998", "value");
  }

  private void letPlanAge() {
    foo.settings.put("delete.retention.ms", "0");
    before = incident.cluster.state();
  }

  /** The others have missed these tombstones, or these brokers have lost a segment. */
  @ParameterizedTest
  @ValueSource(strings = {"2", "2,3", "1", "1,3"})
  void aDifferenceThatThePlanHasNotSeenGetsANewPlan(String brokers) {
    removeFiveValuesFrom(Lists.parseIds(brokers));
    List<Set<String>> served = incident.served();

    execute()
        .ends(1, "lacks 5 values that another replica serves", "The new plan is in")
        .never("is still paused")
        .never("still moved");

    assertEquals(served, incident.served());
    assertEquals(before, incident.cluster.state());
    assertTrue(Files.exists(host.file("script.next.sh")));
  }

  @Test
  void anOldPlanMovesNoLeaderBeforeItsLook() {
    letPlanAge();
    removeFiveValuesFrom(List.of(1));

    execute().ends(1, "The new plan is in");

    assertEquals(List.of("configure foo", "configure foo"), incident.cluster.changes);
  }

  @Test
  void anOldPlanThatStillFitsIsCarriedOutWithTwoFetches() throws IOException {
    letPlanAge();
    incident.produce("0", "created again");

    String said = execute().ends(0).never("What to do").never("Rebuild or write").said();

    assertEquals(
        List.of("configure foo", "reassign 1,3,2"), incident.cluster.changes.subList(0, 2));
    assertTrue(said.lines().toList().getLast().startsWith("Proven for 22 keys of foo-0"), said);
    assertTrue(incident.isRight());
    assertEquals(
        2,
        incident.cluster.calls.stream()
            .filter(call -> call.contains("--bootstrap-server") && !call.contains(ForRepair.FROM))
            .count());
    try (Stream<Path> files = Files.list(host.folder())) {
      assertEquals(
          List.of(
              "backup",
              "backup.change.csv",
              "backup.disputed-keys.txt",
              "backup.disputed-values.journal",
              "backup.disputed-values.jsonl",
              "backup.incident.json",
              "backup.partitions",
              "closing.html",
              "closing.json",
              "repair.log"),
          files
              .map(each -> each.getFileName().toString().replaceFirst("change-\\w+", "change"))
              .distinct()
              .sorted()
              .toList());
    }
  }

  @Test
  void aSourceThatHasLeftTheIsrIsLookedAtAgain() {
    boolean[] hasLeft = {false};
    incident.cluster.edits.put(
        "logdiff compare.*--disputed-keys",
        answer -> {
          incident.cluster.kill(3);
          incident.cluster.tick();
          removeFiveValuesFrom(List.of(3));
          incident.cluster.start(3);
          hasLeft[0] = true;
          return answer;
        });

    execute().ends(1, "has changed since the backup", "broker 3 lacks 5 values");

    assertTrue(hasLeft[0]);
    assertEquals(List.of(), foo.copiedLeaders);
  }

  @Test
  void replicasThatHaveAllCopiedTheWrongOneAreNotCalledRepaired() {
    incident.log.reassign(List.of(2));
    incident.log.reassign(foo.replicas);

    execute().ends(1, "serves 6 values that only other replicas had", "may be equally wrong");

    assertEquals(before, incident.cluster.state());
  }

  @Test
  void aFinishedPlanComparesTheReplicasAgain() {
    execute().ends(0);
    removeFiveValuesFrom(List.of(2, 3));

    execute().ends(1, "The next round is in").never("is carried out");
  }

  @Test
  void aFinishedPlanWithItsDecisionsHasNothingLeft() throws Exception {
    incident.compare();
    letPlanAge();
    String table = incident.table(incident.live::contains);
    incident.answer(table, "approve\n").ends(0, "is carried out");
    incident.cluster.changes.clear();
    host.environment.put("STATE_DIR", host.file("other").toString());

    incident.answer(table, "").ends(0, "Nothing is left to repair");

    assertEquals(List.of("configure foo", "configure foo"), incident.cluster.changes);
    assertEquals(before, incident.cluster.state());
  }

  /** Release 1.0.0 wrote neither the differences nor the time of the evidence. */
  @Test
  void aScriptWithoutItsDifferencesGetsANewPlanThatRepairs() throws IOException {
    String script = Files.readString(host.file("script"));
    host.replan("script", script.replaceFirst("(?s).*(  seenAt: [^\n]*\n).*", "$1"), "");
    Files.writeString(
        host.file("script"),
        Files.readString(host.file("script"))
            .replaceFirst("(?s)\\[differences\\].*(?=END-OF)", ""));

    execute().ends(1, "The new plan is in");

    assertFalse(incident.cluster.changes.contains("elect"));
    host.run("script.next.sh", "none\n", "--execute", SERVER).ends(0, "Proven for 21 keys");
    assertTrue(incident.isRight());
  }
}
