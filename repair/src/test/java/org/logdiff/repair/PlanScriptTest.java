package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.CheckpointEntries;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Reading;
import org.logdiff.cli.Reports;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.Host.Run;
import org.logdiff.repair.ModelCluster.Answer;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.samples.Effort;

/** The plan's script against a model cluster: broker 2 has lost a tombstone, and is the leader. */
@Tag(Effort.SLOW)
class PlanScriptTest {
  private static final String MIN_LAG = CompactionPause.MIN_LAG;
  private static final String MAX_LAG = CompactionPause.MAX_LAG;
  private static final String QUESTION = "Type yes";
  private static final String LOG_DIRS = "log-dirs 2";
  private static final Answer TIMEOUT = Answer.failed("TimeoutException: Timed out");
  private static final List<String> ALL_CHANGES =
      List.of(
          "reassign 1,3,2",
          "elect",
          "configure foo",
          "reassign 1,3",
          "reassign 1,3,2",
          "configure foo",
          "reassign 2,1,3",
          "elect");

  @TempDir Path directory;
  private final ModelCluster cluster = new ModelCluster();
  private final ModelCluster.Topic foo = cluster.topic("foo");
  private Host tools;

  @BeforeEach
  void writeScript() throws Exception {
    tools = new Host(directory, cluster);
    tools.write(
        "script",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(Compared.lostTombstone("foo")))
            .plan());
  }

  @Test
  void itActsOnlyWhenToldAndOnlyOnce() throws Exception {
    String before = cluster.state();
    tools.run("script", "").ends(0, "about 3.0 MiB to copy", "No cluster was asked");
    tools
        .run("script", "", SERVER)
        .ends(
            0,
            "foo-0: replicas in the order 1,3,2 instead of 2,1,3, and broker 1 leads instead of broker 2",
            "foo-0: replicas for a moment 1,3",
            "foo-0: replicas in the order 2,1,3 instead of 1,3,2");
    assertEquals(List.of(), cluster.changes);
    assertFalse(Files.exists(tools.file(".local")));
    execute()
        .ends(0, "Fetching all replicas", "is carried out", "Proven for 2 keys of foo-0")
        .never(QUESTION);
    execute().ends(0, "Comparing", "are consistent").never("Step 1").never("Step 3");
    assertEquals(ALL_CHANGES, cluster.changes);
    assertEquals(before, cluster.state());
  }

  @Test
  void theLastComparisonUpdatesTheStateFileThatThePlanCameFrom() throws Exception {
    Path state = Files.writeString(directory.resolve("it's a.state"), "");
    tools.write(
        "script",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(Compared.lostTombstone("foo")))
            .plan(),
        Optional.of(state));
    execute().ends(0, "is carried out").never("The state file");
    assertEquals(
        List.of(true),
        cluster.calls.stream()
            .filter(call -> call.contains("--state"))
            .map(call -> call.startsWith("logdiff compare") && call.contains("--state=" + state))
            .toList());
  }

  @Test
  void aShortReplicaGoesLastAlthoughACompleteOneLeads() throws Exception {
    foo.replicas = List.of(1, 2, 3);
    foo.leader = 1;
    PartitionReport report =
        Compared.of(
            "foo",
            9,
            0,
            List.of(
                Reports.finding(FindingKind.MISSING_BEGINNING, Bytes.ofUtf8("K"))
                    .withCauses(List.of())));
    tools.write("script", Comparison.resultOf(EvidenceView.shared(), Reports.of(report)).plan());
    execute();
    assertEquals("reassign 1,3,2", cluster.changes.get(0));
  }

  @Test
  void aStateFileOfAnotherHostIsNamedAndNotCreated() throws Exception {
    tools.write(
        "script",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(Compared.lostTombstone("foo")))
            .plan(),
        Optional.of(directory.resolve("absent.state")));
    execute().ends(0, "absent.state is not here", "is carried out");
    assertTrue(cluster.calls.stream().noneMatch(call -> call.contains("--state")));
  }

  @Test
  void nothingIsRebuiltAfterABackupThatFailed() throws Exception {
    cluster.refusals.put("logdiff collect", new Answer(2, "broker 3 is down\n", ""));
    execute().ends(1, "broker 3 is down", "no replica is rebuilt without a backup");
    assertEquals(ALL_CHANGES.subList(0, 3), cluster.changes);
  }

  @Test
  void noReplicaIsTakenFromABrokerThatIsDown() throws Exception {
    cluster.events.put(3, () -> cluster.refusals.put(LOG_DIRS, TIMEOUT));
    execute().ends(1, "broker 2 is down");
    assertEquals(ALL_CHANGES.subList(0, 3), cluster.changes);
  }

  @Test
  void afterAnInterruptionTheReplicationFactorComesBack() throws Exception {
    cluster.events.put(4, () -> cluster.refusals.put(LOG_DIRS, TIMEOUT));
    execute().ends(1, "a replica too few");
    cluster.refusals.clear();
    execute().ends(0, "was interrupted");
    assertEquals(ALL_CHANGES, cluster.changes);
  }

  @ParameterizedTest
  @CsvSource({",", "0,", ",86400000", "60000,86400000", "5,9223372036854775807"})
  void aLaterRoundRestoresWhatTheFirstHasChanged(String min, String max) throws Exception {
    Map<String, String> lags = new HashMap<>();
    lags.compute(MIN_LAG, (name, none) -> min);
    lags.compute(MAX_LAG, (name, none) -> max);
    foo.settings.putAll(lags);
    cluster.topic("bar");
    String before = cluster.state();
    failFirstComparison();
    assertTrue(foo.settings.entrySet().containsAll(CompactionPause.settings(lags).entrySet()));

    // The second plan knows nothing of foo.
    tools.write(
        "second",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(Compared.lostTombstone("bar")))
            .plan());
    int calls = cluster.calls.size();
    tools.run("second", "", "--execute", SERVER).ends(0, "is carried out").never("still");
    for (String partition : List.of("bar-0", "foo-0")) {
      assertTrue(
          cluster.calls.stream()
              .skip(calls)
              .anyMatch(call -> call.matches("logdiff compare.*=" + partition + ".*")));
    }
    assertEquals(before, cluster.state());
  }

  @Test
  void aQuestionLeavesOnlyItsOwnTopicsPaused() throws Exception {
    ModelCluster.Topic bar = cluster.topic("bar");
    String before = cluster.state();
    Finding lost = Reports.lostTombstone().withCauses(List.of());
    PartitionReport open =
        Compared.of(
            "bar",
            9,
            0,
            List.of(
                lost.withCauses(
                    List.of(
                        new Reading(FindingKind.LOST_TOMBSTONE, List.of()),
                        new Reading(FindingKind.UNEXPLAINED_LOSS, "kafka1", List.of()),
                        new Reading(FindingKind.UNEXPLAINED_LOSS, "kafka3", List.of())))));
    Premises asking =
        new Premises(
            List.of(),
            List.of(),
            new Premises.Question("Who was away?", List.of(), List.of("--away")));
    tools.write(
        "first",
        Planner.of(
            List.of(
                Planner.resultOf(PartitionFacts.of(Compared.lostTombstone("foo"))),
                Planner.resultOf(
                    PartitionFacts.of(
                        open.withBackground(open.background().withPremises(asking)))))));
    tools
        .run("first", "", "--execute", SERVER)
        .ends(1, "depends on the answer", "Which brokers were down");
    assertTrue(bar.settings.containsKey(MIN_LAG));
    assertFalse(foo.settings.containsKey(MIN_LAG));
    assertEquals(List.of(2, 1, 3), foo.replicas);
    assertTrue(
        cluster.calls.stream()
            .noneMatch(
                call -> call.matches("logdiff compare.*bar-0.*") && !call.contains("--incident")));

    tools.write(
        "second",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(Compared.lostTombstone("bar")))
            .plan());
    tools.run("second", "", "--execute", SERVER).ends(0, "is carried out");
    assertEquals(before, cluster.state());
  }

  @Test
  void aPlanWithoutStepsFinishesEarlierRounds() throws Exception {
    String before = cluster.state();
    tools.write("empty", Plan.NONE);
    tools.run("empty", "", "--execute", SERVER).ends(0, "There is nothing to do");
    failFirstComparison();
    tools.run("empty", "", "--execute", SERVER).ends(0, "Undoing the changes of earlier rounds");
    assertEquals(before, cluster.state());
  }

  @Test
  void aRepairCanBeGivenUp() throws Exception {
    String before = cluster.state();
    failFirstComparison();
    tools.run("script", "", "--restore", SERVER).ends(1, "not confirmed");
    tools.run("script", "yes\n", "--restore", SERVER).ends(0, "are undone");
    assertEquals(before, cluster.state());
  }

  private void failFirstComparison() throws Exception {
    cluster.edits.put("logdiff compare", any -> new Answer(1, "", ""));
    execute()
        .ends(
            1,
            "The next round is in " + tools.file("script.next.sh"),
            "leaders are still moved: foo-0");
    assertEquals("the next round", Files.readString(tools.file("script.next.sh")));
    cluster.edits.clear();
  }

  @Test
  void allMissingAclsAreNamedBeforeAnyChange() throws Exception {
    cluster.denied.addAll(List.of("ALTER -", "DESCRIBE -", "ALTER_CONFIGS foo", "READ foo"));
    execute()
        .ends(
            1,
            "Alter on the cluster",
            "Describe on the cluster",
            "AlterConfigs on topic foo",
            "--operation Read --topic foo");
    cluster.denied.clear();
    cluster.denied.add("ALTER_CONFIGS -");
    execute("--throttle", "1M").ends(1, "AlterConfigs on the cluster").never("still");
    assertEquals(List.of(), cluster.changes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theThrottleIsSetForTheCopyAndTakenBack(boolean hadOne) throws Exception {
    String rate = "follower.replication.throttled.rate";
    String replicas = "follower.replication.throttled.replicas";
    if (hadOne) {
      cluster.brokerSettings.put(rate, "7");
      foo.settings.put(replicas, "4:1,5:1");
    }
    String before = cluster.state();
    // Two changes set the throttle.
    cluster.events.put(6, () -> cluster.refusals.put(LOG_DIRS, TIMEOUT));
    execute("--throttle", "512K").ends(1, "a replica too few", "throttle is still set");
    assertTrue(cluster.calls.stream().anyMatch(call -> call.endsWith("--io-nice 1048576")));
    assertEquals("524288", cluster.brokerSettings.get(rate));
    assertEquals(hadOne ? "4:1,5:1,0:2" : "0:2", foo.settings.get(replicas));
    cluster.refusals.clear();
    execute().ends(0);
    assertEquals(before, cluster.state());
  }

  @Test
  void aPauseThatIsRevertedStopsTheScript() throws Exception {
    String before = cluster.state();
    cluster.events.put(3, this::revertPause);
    execute().ends(1, "compaction of foo is no longer paused").never("Compaction is still paused");
    assertEquals(ALL_CHANGES.subList(0, 3), cluster.changes);

    // While a replica is missing, the script pauses again and goes on.
    cluster.events.put(5, this::revertPause);
    execute().ends(0, "It is set again");
    assertEquals(before, cluster.state());
  }

  private void revertPause() {
    foo.settings.keySet().removeAll(List.of(MIN_LAG, MAX_LAG));
  }

  private void writeScriptUnderStrimzi() throws Exception {
    PartitionReport report = Compared.lostTombstone("foo");
    tools.write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(),
                Reports.of(
                    report.withBackground(
                        report.background().withPlacement(Placement.UNKNOWN.underStrimzi()))))
            .plan());
  }

  @Test
  void withoutKubectlBothCommandsForStrimziArePrinted() throws Exception {
    writeScriptUnderStrimzi();
    answering("yes\n").ends(0, "pause-reconciliation=true", "strimzi.io/pause-reconciliation-");
  }

  @Test
  void strimziIsPausedFirstAndResumedLast() throws Exception {
    writeScriptUnderStrimzi();
    execute().ends(1, "pause-reconciliation=true", "Have you done it?");
    assertTrue(cluster.calls.stream().noneMatch(call -> call.startsWith("kubectl")));
    tools.environment.put("TOPIC_NAMESPACE", "kafka");
    execute().ends(0).never(QUESTION);
    List<String> expected = new ArrayList<>(ALL_CHANGES);
    expected.add(0, "annotate resource");
    expected.add("annotate resource");
    assertEquals(expected, cluster.changes);
    assertEquals("", cluster.annotation);
  }

  @ParameterizedTest
  @CsvSource({
    "false, '', 0, has strimzi.io/managed=false",
    "'', ResourceConflict, 0, is reconciled again",
    "'', KafkaError, 1, has not confirmed the pause of kafkatopics.kafka.strimzi.io/resource"
  })
  void itWaitsOnlyForAKafkaTopicThatTheOperatorReconciles(
      String managed, String reason, int status, String said) throws Exception {
    writeScriptUnderStrimzi();
    tools.environment.put("TOPIC_NAMESPACE", "kafka");
    cluster.managed = managed;
    cluster.conditionReason = reason;
    execute().ends(status, said).never("needs the rights");
  }

  /** One cluster refuses each reassignment, the other only one that drops a replica. */
  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aClusterThatRefusesReassignmentsEndsAsItBegan(int changes) throws Exception {
    String before = cluster.state();
    String call = "^reassign";
    Answer refusal = new Answer(ModelCluster.REFUSED, "", "not allowed");
    if (changes == 0) {
      cluster.refusals.put(call, refusal);
    }
    cluster.events.put(3, () -> cluster.refusedOnce.put(call, refusal));
    execute().ends(1, "refuses reassignments", "foo-0: write the lost tombstones").never("still");
    assertEquals(before, cluster.state());
  }

  @Test
  void aStoppedBrokerIsCheckedBeforeItsStart() throws Exception {
    foo.leader = 1;
    foo.replicas = List.of(1, 2, 3);
    foo.isr.remove(2);
    PartitionReport report = Compared.lostTombstone("foo");
    Placement placement =
        new Placement(foo.replicas, List.of(1, 3), List.of(), 1, null, null, Set.of(), Map.of());
    tools.write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(),
                Reports.of(report.withBackground(report.background().withPlacement(placement))))
            .plan());
    Path logDir = Files.createDirectories(tools.file("data/foo-0")).getParent();
    Files.writeString(logDir.resolve("meta.properties"), "node.id=2\n");
    tools.environment.put("BROKER_LOG_DIR", logDir.toString());
    answering("yes\nyes\n").ends(1, "the directories have left").never("Start broker");
    Files.delete(logDir.resolve("foo-0"));
    Path cleaned = logDir.resolve("cleaner-offset-checkpoint");
    Files.writeString(cleaned, "0\n2\nfoo 0 7\nfoo 1 9\n");
    answering("yes\nyes\n")
        .ends(1, CheckpointEntries.resetCleaner(List.of("foo-0")).text(), "directories have left")
        .never("Start broker");
    Files.writeString(cleaned, "0\n1\nfoo 1 9\n");
    cluster.refusals.put("logdiff start", Answer.failed("DO NOT START"));
    answering("yes\nyes\n").ends(1, "DO NOT START", "Do you accept").never("Start broker");
    cluster.refusals.clear();
    execute().ends(1, "Start broker 2 now", "until broker 2 is in the ISR").never(QUESTION);
    foo.isr.add(2);
    foo.copiedLeaders.add(1);
    execute().ends(0, "is carried out").never(QUESTION);
  }

  @Test
  void aPauseByHandStaysWhileAnotherPartitionOfItsTopicHasAnError() throws Exception {
    foo.settings.putAll(CompactionPause.settings(Map.of()));
    foo.partitions = 2;
    cluster.refusals.put("logdiff compare .*foo-1", Answer.failed("damaged-batch"));
    execute().ends(1, "damaged-batch", "The pause may also protect foo-1");
    assertTrue(foo.settings.containsKey(MIN_LAG));
    cluster.refusals.clear();
    execute().ends(0, "is carried out").never(QUESTION);
    assertFalse(foo.settings.containsKey(MIN_LAG));
  }

  @Test
  void thePauseStaysWhileAPartitionThatThePlanLeftOutHasAnError() throws Exception {
    foo.partitions = 2;
    cluster.refusals.put("logdiff compare .*foo-1", Answer.failed("lost-tombstone"));
    execute().ends(1, "lost-tombstone");
    assertTrue(foo.settings.containsKey(MIN_LAG));

    // The script of any other plan ends by undoing what earlier scripts have left.
    tools.write("other", Plan.NONE);
    tools.run("other", "", "--execute", SERVER).ends(1, "lost-tombstone");
    assertTrue(foo.settings.containsKey(MIN_LAG));
  }

  /** Nothing shows that the leader of bar has all batches of broker 2. */
  @Test
  void theLogTailsAreSavedBeforeAStart() throws Exception {
    foo.leader = 1;
    foo.isr.remove(2);
    Placement placement =
        new Placement(foo.replicas, List.of(1, 3), List.of(), 1, null, null, Set.of(), Map.of());
    PartitionReport[] reports =
        Stream.of(Compared.lostTombstone("foo"), Compared.of("bar", 9, 0, List.of(), id -> id != 2))
            .map(each -> each.withBackground(each.background().withPlacement(placement)))
            .toArray(PartitionReport[]::new);
    tools.write("script", Comparison.resultOf(EvidenceView.shared(), Reports.of(reports)).plan());
    Path logDir = Files.createDirectories(tools.file("the data"));
    tools.environment.put("BROKER_LOG_DIR", logDir.toString());
    String rebuild = "Is broker 2 stopped?";

    Files.writeString(logDir.resolve("meta.properties"), "node.id=1\n");
    execute().ends(1, "--tails", "Have you done it?").never(rebuild);
    Files.writeString(logDir.resolve("meta.properties"), "node.id=2\n");
    cluster.refusedOnce.put("logdiff export", Answer.failed("No space left"));
    execute().ends(1, "No space left", "Save the rest by hand").never(rebuild);
    execute().ends(1, "They are saved in", rebuild);
    String export = "logdiff export " + logDir + " --tails --out ";
    assertEquals(2, cluster.calls.stream().filter(call -> call.startsWith(export)).count());
  }

  /** The files do not show whether the brokers run, and no replica is proven correct. */
  @Test
  void aClusterThatAnswersNeedsNoSaveOfLogTails() throws Exception {
    Placement placement =
        new Placement(foo.replicas, List.of(1, 2, 3), List.of(), 2, null, null, Set.of(), Map.of());
    Finding loss =
        Reports.finding(FindingKind.LOST_TOMBSTONE, Bytes.ofUtf8("K"))
            .withCauses(
                List.of(
                    new Reading(FindingKind.LOST_TOMBSTONE, List.of()),
                    new Reading(FindingKind.UNEXPLAINED_LOSS, "kafka1", List.of())));
    PartitionReport[] reports =
        Stream.of(
                Compared.of("foo", 9, 1, List.of(loss)),
                Compared.of("bar", 9, 0, List.of(), id -> id != 2))
            .map(each -> each.withBackground(each.background().withPlacement(placement)))
            .toArray(PartitionReport[]::new);
    Plan plan = Comparison.resultOf(EvidenceView.shared(), Reports.of(reports)).plan();
    assertTrue(plan.actions().getFirst().isForUnplannedStart());
    tools.write("script", plan);

    execute().ends(1).never("--tails");
    assertEquals(List.of("reassign 1,3,2", "elect"), cluster.changes.subList(0, 2));
  }

  @Test
  void aChangeThatItCanOnlyShowIsNamedAtTheEndOfEachRun() throws Exception {
    Finding finding =
        Reports.finding(FindingKind.UNREACHABLE_LOG_END, Bytes.ofUtf8("K")).withCauses(List.of());
    tools.write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(), Reports.of(Compared.of("foo", 9, 0, List.of(finding))))
            .plan());
    for (int run = 0; run < 2; run++) {
      execute().ends(0, "These steps are left to you: 1.").never(QUESTION);
    }
  }

  private void writeForStoppedCluster() throws Exception {
    PartitionReport report = Compared.lostTombstone("foo");
    Placement offline =
        new Placement(foo.replicas, List.of(), List.of(1), -1, null, null, Set.of(), Map.of());
    tools.write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(),
                Reports.of(report.withBackground(report.background().withPlacement(offline))))
            .plan());
  }

  @Test
  void aBrokerThatWasStartedSinceTheEvidenceIsReassigned() throws Exception {
    writeForStoppedCluster();
    execute().ends(0, "is carried out").never(QUESTION);
    assertEquals(ALL_CHANGES, cluster.changes);
  }

  @Test
  void aBrokerThatIsStillStoppedIsInNoReassignment() throws Exception {
    writeForStoppedCluster();
    foo.leader = 1;
    foo.isr.remove(2);
    cluster.refusals.put(LOG_DIRS, TIMEOUT);
    answering("yes\n".repeat(4)).ends(1, "move these directories", "Start broker 2 now");
    assertEquals(List.of("configure foo"), cluster.changes);
  }

  @Test
  void aRebuildThatIsLeftToTheOperatorPassesTheGateToo() throws Exception {
    tools.write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(),
                Reports.of(
                    Compared.of(
                        "foo", 9, 0, Compared.lostTombstone("foo").findings(), id -> id == 2)))
            .plan());
    cluster.refusals.put("logdiff collect", Answer.failed("disk full"));
    answering("yes\n".repeat(4))
        .ends(1, "can neither look at it nor prove")
        .never("out of the replicas");
    cluster.refusals.clear();
    execute().ends(1, "broker 2 is saved in", "out of the replicas", "Have you done it?");
  }

  @Test
  void itNeverAsksAboutDoingNothing() throws Exception {
    PartitionReport report = Compared.lostTombstone("foo");
    Plan plan =
        Planner.resultOf(
                PartitionFacts.of(report).withAboutToStart(List.of(new Broker("kafka2", 2))))
            .plan();
    assertEquals(ClusterAction.KEEP_STOPPED, plan.actions().get(0).type());
    tools.write("script", plan);
    String said = execute().said();
    assertFalse(said.substring(0, said.indexOf("Step 2")).contains(QUESTION), said);
  }

  private Run execute(String... options) throws Exception {
    return tools.run(
        "script",
        "",
        Stream.concat(Stream.of(options), Stream.of("--execute", SERVER)).toArray(String[]::new));
  }

  private Run answering(String typed) throws Exception {
    return tools.run("script", typed, "--execute", SERVER);
  }

  /** The number is that of the changes that are made before it stops. */
  static Stream<Arguments> dangers() {
    return Stream.of(
        danger(0, cluster -> cluster.id = "other", "is of cluster other"),
        danger(
            0,
            cluster -> cluster.topic("foo").isr.retainAll(Set.of(2)),
            "has none of the brokers 1,3"),
        danger(3, cluster -> cluster.topic("foo").id = "other", "the id of topic foo is other"),
        danger(3, cluster -> cluster.topic("foo").leader = 4, "the leader of foo-0 is 4, but"),
        danger(3, cluster -> cluster.topic("foo").isr.remove(3), "min.insync.replicas is 2"),
        danger(
            3,
            cluster -> cluster.topic("foo").settings.put("min.insync.replicas", "3"),
            "min.insync.replicas is 3"),
        danger(
            3,
            cluster -> cluster.topic("foo").replicas = List.of(1, 3, 4),
            "has no replica of foo-0"),
        danger(3, cluster -> cluster.stopped.add(3), "broker 3 is down"),
        danger(
            3,
            cluster -> cluster.shownLogDirs = was -> new Cluster.LogDirs(Map.of(), true),
            "is offline"),
        danger(
            3,
            cluster ->
                cluster.shown =
                    was -> new PartitionState(1, was.replicas(), was.isr(), List.of(), true),
            "is being reassigned"),
        danger(
            4,
            cluster ->
                cluster.shownLogDirs =
                    was -> new Cluster.LogDirs(Map.of(new TopicPartition("foo", 0), 1L), false),
            "has deleted its directories. Run"),
        danger(5, cluster -> cluster.topic("foo").leader = 4, "the leader of foo-0 is 4"));
  }

  private static Arguments danger(int changes, Consumer<ModelCluster> event, String reason) {
    return Arguments.of(reason, changes, event);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dangers")
  void itStopsBeforeAStepThatIsNotSafe(String reason, int changes, Consumer<ModelCluster> event)
      throws Exception {
    if (changes == 0) {
      event.accept(cluster);
    }
    cluster.events.put(changes, () -> event.accept(cluster));

    execute().ends(1, reason);

    assertEquals(ALL_CHANGES.subList(0, changes), cluster.changes);
  }

  @Test
  void aSourceIsElectedAgainIfTheWrongReplicaHasTakenOver() throws Exception {
    cluster.events.put(3, () -> cluster.topic("foo").leader = 2);

    execute().ends(0, "Proven");

    assertEquals(List.of("elect", "reassign 1,3"), cluster.changes.subList(4, 6));
  }

  @Test
  void aBrokerInTheElrDoesNotLoseItsDirectory() throws Exception {
    writeForStoppedCluster();
    cluster.kill(2);
    cluster.shown =
        was -> new PartitionState(was.leader(), was.replicas(), was.isr(), List.of(2), false);
    answering("yes\n".repeat(4)).ends(1, "in the ISR or the ELR").never("move these directories");
  }

  @Test
  void theLogHasTheUserAndEachChangeAndALongWaitShowsItsProgress() throws Exception {
    cluster.events.put(5, () -> foo.isr.remove(2));
    execute()
        .ends(
            1,
            "Still waiting after 1",
            "0 of 1 replica is in the ISR. Broker 2 has 1.0 KiB",
            "waited 60 seconds");
    foo.isr.add(2);
    String said = execute().ends(0).said();

    Path log = Path.of(said.replaceFirst("(?s).*The log of this run is in (\\S*)\\.\n.*", "$1"));
    List<String> lines = Files.readAllLines(log);
    assertTrue(
        lines.stream().allMatch(line -> line.matches("\\d{4}-\\d\\d-\\d\\dT\\S+Z [a-z ]+: .*")),
        lines::toString);
    assertTrue(
        lines.getFirst().contains(" start: " + System.getProperty("user.name") + "@"),
        lines.getFirst());
    assertEquals(
        ALL_CHANGES.size(), lines.stream().filter(line -> line.contains(" change: ")).count());
    assertEquals(
        List.of("status 1", "status 0"),
        lines.stream()
            .filter(line -> line.contains(" end: "))
            .map(line -> line.replaceFirst(".* end: ", ""))
            .toList());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(log)));
  }

  @Test
  void aDamagedStateIsRefusedBeforeAnyChange() throws Exception {
    tools.environment.put("STATE_DIR", Files.createDirectory(tools.file("state")).toString());
    Files.writeString(tools.file("state/order"), "foo 0\n");
    execute().ends(1, "state/order is damaged");
    assertEquals(List.of(), cluster.changes);
    execute().ends(1, "state/order is damaged"); // so the first run has released its lock
  }
}
