package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.samples.Effort;

/**
 * Each change is undone by itself, only while it is the script's own, and while its topic exists.
 */
@Tag(Effort.SLOW)
class OwnChangesTest {
  private static final String RATE = "follower.replication.throttled.rate";
  private static final String REPLICAS = "follower.replication.throttled.replicas";

  @TempDir Path directory;
  private Rebuilding repair;
  private ModelCluster cluster;
  private ModelCluster.Topic foo;
  private Path state;

  @BeforeEach
  void writeScript() throws IOException {
    repair = new Rebuilding(directory, "foo", "bar");
    cluster = repair.cluster;
    foo = cluster.topic("foo");
    state = repair.host.file("state");
    repair.host.environment.put("STATE_DIR", state.toString());
  }

  private void assertAsBefore(ModelCluster.Topic topic, Host.Run run) {
    assertEquals(List.of(2, 1, 3), topic.replicas, run.said());
    assertEquals(new ModelCluster.Topic("").settings, topic.settings, run.said());
    assertEquals(Map.of(), cluster.brokerSettings, run.said());
  }

  /** With a spare, both topics are in one batch. */
  private void interrupt() {
    cluster.racks.put(4, "");
    repair.whileCopying(4, "foo", repair::killProgram);
    repair.execute("--throttle", "150K").ends(1, "killed");
  }

  @ParameterizedTest
  @CsvSource({"--execute, false", "--execute, true", "--restore, false", "--restore, true"})
  void aVanishedTopicIsForgotten(String option, boolean isRecreated) throws IOException {
    interrupt();
    cluster.topics.remove("bar");
    if (isRecreated) {
      cluster.topic("bar").id = "new";
    }
    Host.Run run = repair.host.run("script", "yes\n", option, Host.SERVER);
    assertAsBefore(foo, run.ends(option.equals("--restore") ? 0 : 1, "Topic bar is gone"));
    assertAsBefore(cluster.topic("bar"), run);
    try (Stream<Path> files = Files.list(state)) {
      for (Path file : files.filter(each -> each.toString().matches(".*/[a-z-]+")).toList()) {
        assertFalse(
            Files.isRegularFile(file) && Files.readString(file).contains("bar "), "" + file);
      }
    }
  }

  @Test
  void anotherScriptIsNotBlocked() throws IOException {
    interrupt();
    cluster.topics.remove("bar");
    repair.write("script", "baz");
    assertAsBefore(foo, repair.execute().ends(0, "Topic bar is gone"));
  }

  @Test
  void aTopicMayVanishAfterAnyChange() throws IOException {
    repair.execute("--throttle", "1M").ends(0);
    int changes = cluster.changes.size();
    for (int change = 1; change < changes; change++) {
      writeScript();
      cluster.events.put(change, () -> cluster.topics.remove("bar"));
      Host.Run run = repair.execute("--throttle", "1M");
      assertAsBefore(foo, run.never("Stopped").never("is still"));
      assertEquals(List.of(1), foo.copiedLeaders, run.said());
      assertTrue(run.said().contains("bar, which is gone") || change >= changes - 2, run.said());
    }
  }

  @Test
  void aTopicMayVanishWhileTheOwnersFillInTheTable() throws Exception {
    try (MockIncident incident = new MockIncident(directory, new Random(1))) {
      ProtocolMock.Topic bar = incident.brokers.createTopic("bar", 1);
      incident.cluster.topic("bar").id = bar.id().toString();
      incident.cluster.topic("bar").leader = 1;
      ProtocolMock.Partition log = bar.partitions().getFirst();
      log.append("7", "saved", 2);
      log.skipOffset();
      log.append("8", "value");
      incident.cluster.leaders.skipTo("bar", log.endOffset());
      incident.cluster.leaders.skipTo("foo", incident.log.endOffset());
      incident.compare();
      incident.tools.run("script", "", "--execute", Host.SERVER).ends(1, "grow: bar, foo");

      incident.cluster.topics.remove("bar");
      incident.brokers.deleteTopic("bar");
      String table = incident.table(incident.live::contains);
      assertTrue(table.contains("bar,0,"), table);
      incident.answer(table, "approve\n").ends(1, "bar, which is gone").never("Stopped");
      assertTrue(incident.isRight());
    }
  }

  @Test
  void aHiddenTopicIsNotForgotten() {
    interrupt();
    cluster.denied.add("DESCRIBE bar");
    repair.execute().ends(1, "lacks the ACL Describe", "state/rebuild").never("is gone");
    cluster.denied.clear();
    assertAsBefore(cluster.topic("bar"), repair.execute().ends(0));
  }

  @Test
  void aPartitionThatSomebodyMovesDuringTheCopyStaysThere() {
    repair.whileCopying(
        2,
        "foo",
        () -> {
          foo.adding = List.of();
          foo.replicas = List.of(1, 3, 4);
          foo.isr = new TreeSet<>(foo.replicas);
        });
    repair.execute().ends(0, "somebody else has made that 1,3,4").never("Still waiting");
    assertEquals(List.of(1, 3, 4), foo.replicas);
  }

  @Test
  void anOrderThatSomebodyHasChosenMeanwhileStays() {
    repair.when(() -> foo.adding.contains(2), () -> foo.replicas = List.of(3, 1, 2));
    repair.execute().ends(0, "foo-0 has moved from 2,1,3 to 3,1,2");
    assertEquals(List.of(3, 1, 2), foo.replicas);
  }

  @Test
  void aThrottleThatHasEndedMeanwhileDoesNotComeBack() {
    cluster.brokerSettings.put(RATE, "5000000");
    foo.settings.put(REPLICAS, "0:3");
    repair.whileCopying(
        2,
        "foo",
        () -> {
          cluster.brokerSettings.clear();
          foo.settings.remove(REPLICAS);
        });
    assertAsBefore(foo, repair.execute("--throttle", "150K").ends(0));
  }

  @Test
  void aThrottleOfOthersStaysAndIsNamed() {
    cluster.brokerSettings.put(RATE, "61440");
    repair.whileCopying(
        2,
        "foo",
        () -> {
          cluster.brokerSettings.put(RATE, "777");
          foo.settings.merge(REPLICAS, ",0:3", String::concat);
        });
    repair
        .execute("--throttle", "200K")
        .ends(0, "keeps " + RATE + "=777", "has its earlier " + RATE + "=777 again");
    assertEquals(Map.of(RATE, "777"), cluster.brokerSettings);
    assertEquals("0:3", foo.settings.get(REPLICAS));
  }

  @Test
  void aChangeThatCannotBeUndoneHoldsBackNoOther() {
    interrupt();
    cluster.refusals.put("configure bar", ModelCluster.Answer.failed("bar has timed out."));
    assertAsBefore(foo, repair.restore().ends(1, "bar has timed out", "the logs grow: bar."));
    assertTrue(cluster.topic("bar").settings.containsKey(CompactionPause.MIN_LAG));

    cluster.refusals.clear();
    assertAsBefore(cluster.topic("bar"), repair.restore().ends(0));
  }
}
