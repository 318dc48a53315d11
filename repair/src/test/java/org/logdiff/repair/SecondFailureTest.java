package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.Reports;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * A broker dies while the script rebuilds broker 2, with three replicas and min.insync.replicas=2.
 */
@Tag(Effort.SLOW)
class SecondFailureTest {
  private static final int CHANGES = 8;
  private static final int TAKEN_OUT = 4;
  @TempDir Path directory;
  private final ModelCluster cluster = new ModelCluster();
  private final ModelCluster.Topic foo = cluster.topic("foo");
  private final String before = cluster.state();
  private Host tools;

  @BeforeEach
  void writeScript() throws Exception {
    tools = new Host(directory, cluster);
    PartitionReport report =
        Compared.of("foo", 9, 0, List.of(Reports.lostTombstone().withCauses(List.of())));
    tools.write("script", Comparison.resultOf(EvidenceView.shared(), Reports.of(report)).plan());
  }

  /**
   * Each broker dies at the worst moment. At the others they take turns, except in the nightly
   * tier.
   */
  static Stream<Arguments> failures() {
    List<Integer> brokers = List.of(1, 2, 3);
    return IntStream.rangeClosed(1, CHANGES)
        .boxed()
        .flatMap(change ->
            (change == TAKEN_OUT ? brokers : Effort.oneIn(3, change + 1, brokers))
                .stream().map(broker -> Arguments.of(change, broker)));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void writesGoOnAndAllReplicasComeBack(int change, int broker) throws Exception {
    cluster.events.put(change, () -> cluster.kill(broker));
    execute();
    assertEquals(2, foo.isr.size());

    cluster.start(broker);
    execute().ends(0, "is carried out");
    assertEquals(before, cluster.state());
    assertEquals(1, foo.copiedLeaders.size());
    assertFalse(foo.copiedLeaders.contains(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--execute", "--restore"})
  void aLaterRunEndsTheOutage(String option) throws Exception {
    interruptWithoutBroker1();
    tools
        .run("script", "yes\n", option, SERVER)
        .ends(1, "Writes with acks=all fail in foo-0", "Writes are accepted again");
    assertEquals(List.of(1, 3, 2), foo.replicas);

    cluster.start(1);
    tools.run("script", "yes\n", option, SERVER).ends(0);
    assertEquals(before, cluster.state());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--execute", "--restore"})
  void aLowerReplicationFactorHasToBeAccepted(String option) throws Exception {
    interruptWithoutBroker1();
    foo.replicas = List.of(3, 2);
    foo.copiedLeaders.add(3);
    foo.isr.add(2);
    cluster.start(1);

    tools.run("script", "yes\nyes\n", option, SERVER).ends(1, "3,2 instead of 2,1,3");
    tools
        .run("script", option.equals("--restore") ? "yes\naccept\n" : "accept\n", option, SERVER)
        .ends(0);
  }

  @Test
  void aReplicaThatIsNoSourceIsNotCopied() throws Exception {
    tools.replan("script", ": [1, 3]", ": [1]");
    cluster.events.put(TAKEN_OUT, () -> cluster.kill(1));
    execute().ends(1, "no correct replica of foo-0 is in the ISR", "Writes with acks=all fail");

    cluster.start(1);
    cluster.events.put(TAKEN_OUT + 3, () -> cluster.kill(1));
    execute().ends(1, "may have copied a wrong log");

    cluster.start(1);
    // The look shows that the copy equals the source after all, so the proof holds without another.
    execute().ends(0, "Proven for");
    assertEquals(List.of(1), foo.copiedLeaders);
  }

  @Test
  void aDryRunEndsWithItsRefusals() throws Exception {
    foo.settings.put("min.insync.replicas", "3");
    String said = tools.run("script", "", SERVER).ends(1).said();
    assertTrue(
        said.substring(said.indexOf("Nothing was changed")).contains("min.insync.replicas is 3"),
        said);
  }

  private void interruptWithoutBroker1() throws Exception {
    cluster.events.put(
        TAKEN_OUT,
        () -> {
          cluster.kill(1);
          cluster.refusedOnce.put("^reassign 1,3,2", ModelCluster.Answer.failed("Timed out"));
        });
    execute().ends(1, "Writes with acks=all fail", "a replica too few");
  }

  private Host.Run execute() throws Exception {
    return tools.run("script", "", "--execute", SERVER);
  }

  /** Until the controller fences it, a dead broker seems to lead. */
  private void killBroker1Unfenced() {
    cluster.events.put(TAKEN_OUT, () -> cluster.stopped.add(1));
    cluster.whileSleeping =
        () -> {
          if (cluster.stopped.contains(1)) {
            cluster.kill(1);
          }
        };
  }

  @Test
  void noListIsSentWhileAWrongReplicaMayBeAboutToLead() throws Exception {
    tools.replan("script", ": [1, 3]", ": [1]");
    killBroker1Unfenced();

    execute().ends(1, "answers, or has left it", "no correct replica of foo-0 is in the ISR");

    assertFalse(foo.replicas.contains(2));
  }

  @Test
  void theReplicaComesBackAtOnceIfAllOthersAreSources() throws Exception {
    killBroker1Unfenced();

    execute().ends(1).never("answers, or has left it");

    assertEquals(List.of(1, 3, 2), foo.replicas);
  }
}
