package org.logdiff.cli.compare.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.logdiff.cli.compare.script.StandIns.SERVER;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
import org.logdiff.cli.compare.script.ModelCluster.Answer;
import org.logdiff.cli.compare.script.StandIns.Run;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** The plan's script against a model cluster: broker 2 has lost a tombstone, and is the leader. */
@Tag(Effort.SLOW)
class PlanScriptTest {
  private static final String MIN_LAG = CompactionPause.MIN_LAG;
  private static final String MAX_LAG = CompactionPause.MAX_LAG;
  private static final String QUESTION = "Type yes";
  private static final String LOG_DIRS = "kafka-log-dirs";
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
  private StandIns tools;

  @BeforeEach
  void writeScript() throws Exception {
    tools = new StandIns(directory, cluster);
    write(
        "script",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(lostTombstone("foo"))).plan());
  }

  @Test
  void itActsOnlyWhenToldAndOnlyOnce() throws Exception {
    String before = cluster.state();
    tools.run("script", "").ends(0, "about 3.0 MiB to copy", "No cluster was asked");
    tools.run("script", "", SERVER).ends(0, "replicas for a moment 1,3");
    assertEquals(List.of(), cluster.changes);
    assertFalse(Files.exists(tools.file(".local")));
    execute().ends(0, "Fetching all replicas", "Comparing", "is carried out").never(QUESTION);
    execute().ends(0, "Done in an earlier run");
    assertEquals(ALL_CHANGES, cluster.changes);
    assertEquals(before, cluster.state());
  }

  @Test
  void theLastComparisonUpdatesTheStateFileThatThePlanCameFrom() throws Exception {
    Path state = Files.writeString(directory.resolve("it's a.state"), "");
    writeWith(state);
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
    write("script", Comparison.resultOf(EvidenceView.shared(), Reports.of(report)).plan());
    execute();
    assertEquals("reassign 1,3,2", cluster.changes.get(0));
  }

  @Test
  void aStateFileOfAnotherHostIsNamedAndNotCreated() throws Exception {
    writeWith(directory.resolve("absent.state"));
    execute().ends(0, "absent.state is not here", "is carried out");
    assertTrue(cluster.calls.stream().noneMatch(call -> call.contains("--state")));
  }

  private void writeWith(Path stateFile) throws Exception {
    StringWriter script = new StringWriter();
    new PlanScript(
            Compared.TOOL, Compared.RUN, Optional.of(stateFile), RecordDecoder.NONE, List.of())
        .render(
            Comparison.resultOf(EvidenceView.shared(), Reports.of(lostTombstone("foo"))).plan(),
            script);
    Files.writeString(tools.file("script"), script.toString());
  }

  @Test
  void withoutLogdiffItGoesNoFurtherThanWasConfirmed() throws Exception {
    tools.environment.put("LOGDIFF", "none");
    tools.run("script", "", "--execute").ends(2, "usage");
    answering("no\n").ends(1, "not confirmed", "Compaction is still paused");
    assertEquals(ALL_CHANGES.subList(0, 3), cluster.changes);
    answering("yes\n")
        .ends(1, "Only your own copies can undo", "It must cover foo-0", "not confirmed");
    assertEquals(ALL_CHANGES.subList(0, 5), cluster.changes);
  }

  @Test
  void nothingIsRebuiltAfterABackupThatFailed() throws Exception {
    cluster.refusals.put("logdiff collect", new Answer(2, "broker 3 is down\n", ""));
    execute().ends(1, "broker 3 is down", "Are copies of all these replicas saved?");
    assertEquals(ALL_CHANGES.subList(0, 3), cluster.changes);
  }

  /** The number is that of the changes that are made before it stops. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "0 # kafka-cluster # ID:.* # ID: other # is of cluster other",
        "0 # kafka-topics # Isr: \\S+ # Isr: 2 # has none of the brokers 1,3",
        "3 # kafka-topics # TopicId: \\S+ # TopicId: other # the id of topic foo is other",
        "3 # kafka-topics # Leader: 1 # Leader: 2 # the leader of foo-0 is 2",
        "3 # kafka-topics # Isr: \\S+ # Isr: 1,2 # min.insync.replicas is 2",
        "3 # kafka-topics # insync.replicas=2 # insync.replicas=3 # min.insync.replicas is 3",
        "3 # kafka-topics # Replicas: 1,3,2 # Replicas: 1,3,4 # has no replica of foo-0",
        "3 # kafka-log-dirs # \"error\":null # \"error\":\"Storage\" # is offline",
        "4 # kafka-log-dirs # \"partitions\":\\[ # $0{\"partition\":\"foo-0\"} # has deleted its directories. Run",
        "5 # kafka-topics # Leader: 1(.*)Isr: \\S+ # Leader: 4$1Isr: 4 # the leader of foo-0 is 4"
      })
  void itStopsBeforeAStepThatIsNotSafe(
      int changes, String tool, String pattern, String other, String reason) throws Exception {
    Runnable edit = () -> cluster.edit(tool, pattern, other);
    if (changes == 0) {
      edit.run();
    }
    cluster.events.put(changes, edit);
    execute().ends(1, reason);
    assertEquals(ALL_CHANGES.subList(0, changes), cluster.changes);
  }

  @Test
  void noReplicaIsTakenFromABrokerThatIsDown() throws Exception {
    cluster.refusals.put(LOG_DIRS, TIMEOUT);
    execute().ends(1, LOG_DIRS + ".sh failed");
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
    write(
        "second",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(lostTombstone("bar"))).plan());
    tools.run("second", "", "--execute", SERVER).ends(0, "is carried out").never("still");
    assertTrue(cluster.calls.stream().anyMatch(call -> call.contains("=bar-0 --partition=foo-0")));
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
    write(
        "first",
        Planner.of(
            List.of(
                Planner.resultOf(PartitionFacts.of(lostTombstone("foo"))),
                Planner.resultOf(
                    PartitionFacts.of(
                        open.withBackground(open.background().withPremises(asking)))))));
    tools
        .run("first", "", "--execute", SERVER)
        .ends(1, "depends on the answer", "Which brokers were down");
    assertTrue(bar.settings.containsKey(MIN_LAG));
    assertFalse(foo.settings.containsKey(MIN_LAG));
    assertEquals(List.of(2, 1, 3), foo.replicas);
    assertTrue(cluster.calls.stream().noneMatch(call -> call.matches("logdiff compare.*bar-0.*")));

    write(
        "second",
        Comparison.resultOf(EvidenceView.shared(), Reports.of(lostTombstone("bar"))).plan());
    tools.run("second", "", "--execute", SERVER).ends(0, "is carried out");
    assertEquals(before, cluster.state());
  }

  @Test
  void aPlanWithoutStepsFinishesEarlierRounds() throws Exception {
    String before = cluster.state();
    write("empty", Plan.NONE);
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
    execute().ends(1, "The next round is in script.next.sh", "leaders are still moved: foo-0");
    assertEquals("the next round", Files.readString(tools.file("script.next.sh")));
    cluster.edits.clear();
  }

  @Test
  void allMissingAclsAreNamedBeforeAnyChange() throws Exception {
    cluster.denied.addAll(List.of("Alter -", "Describe -", "AlterConfigs foo", "Read foo"));
    execute()
        .ends(
            1,
            "Alter on the cluster",
            "Describe on the cluster",
            "AlterConfigs on topic foo",
            "--operation Read --topic foo");
    cluster.denied.clear();
    cluster.denied.add("AlterConfigs -");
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
    // Two changes try the right, and two set the throttle.
    cluster.events.put(8, () -> cluster.refusals.put(LOG_DIRS, TIMEOUT));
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
    PartitionReport report = lostTombstone("foo");
    write(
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
    "false|, 0, has strimzi.io/managed=false",
    "|ResourceConflict, 0, is reconciled again",
    "|KafkaError, 1, has not confirmed the pause of kafkatopics.kafka.strimzi.io/resource"
  })
  void itWaitsOnlyForAKafkaTopicThatTheOperatorReconciles(String resource, int status, String said)
      throws Exception {
    writeScriptUnderStrimzi();
    tools.environment.put("TOPIC_NAMESPACE", "kafka");
    cluster.resourceStatus = resource;
    execute().ends(status, said).never("needs the rights");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"cluster", "topics", "configs", "transactions", "log-dirs", "leader-election"})
  void aMissingToolStopsItOnceAndBeforeAnyChange(String tool) throws Exception {
    Files.delete(tools.file("bin/kafka-" + tool + ".sh"));
    assertEquals(
        List.of(
            "Stopped: kafka-%s.sh is not on the PATH. Add the bin directory of Kafka to it."
                .formatted(tool)),
        execute().ends(1).said().lines().toList());
    assertEquals(List.of(), cluster.changes);
  }

  /** One cluster refuses each reassignment, the other only one that drops a replica. */
  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aClusterThatRefusesReassignmentsEndsAsItBegan(int changes) throws Exception {
    String before = cluster.state();
    String call = "kafka-reassign.*--execute";
    Answer refusal = new Answer(1, "Error reassigning partition(s):\nfoo-0: not allowed\n", "");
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
    PartitionReport report = lostTombstone("foo");
    Placement placement =
        new Placement(foo.replicas, List.of(1, 3), List.of(), 1, null, null, Set.of(), Map.of());
    write(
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
    execute().ends(0, "is carried out").never(QUESTION);
  }

  @Test
  void aPauseByHandStaysWhileAnotherPartitionOfItsTopicHasAnError() throws Exception {
    foo.settings.putAll(CompactionPause.settings(Map.of()));
    cluster.edit("kafka-topics", "(.*Partition: )0(.*\n)", "$0$11$2");
    cluster.refusals.put("logdiff compare .*foo-1", Answer.failed("damaged-batch"));
    execute().ends(1, "damaged-batch", "The pause may also protect foo-1");
    assertTrue(foo.settings.containsKey(MIN_LAG));
    cluster.refusals.clear();
    execute().ends(0, "is carried out").never(QUESTION);
    assertFalse(foo.settings.containsKey(MIN_LAG));
  }

  @Test
  void thePauseStaysWhileAPartitionThatThePlanLeftOutHasAnError() throws Exception {
    cluster.edit("kafka-topics", "(.*Partition: )0(.*\n)", "$0$11$2");
    cluster.refusals.put("logdiff compare .*foo-1", Answer.failed("lost-tombstone"));
    execute().ends(1, "lost-tombstone");
    assertTrue(foo.settings.containsKey(MIN_LAG));

    // The script of any other plan ends by undoing what earlier scripts have left.
    write("other", Plan.NONE);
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
        Stream.of(lostTombstone("foo"), Compared.of("bar", 9, 0, List.of(), id -> id != 2))
            .map(each -> each.withBackground(each.background().withPlacement(placement)))
            .toArray(PartitionReport[]::new);
    write("script", Comparison.resultOf(EvidenceView.shared(), Reports.of(reports)).plan());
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

  @Test
  void aChangeThatItCanOnlyShowIsNamedAtTheEndOfEachRun() throws Exception {
    Finding finding =
        Reports.finding(FindingKind.UNREACHABLE_LOG_END, Bytes.ofUtf8("K")).withCauses(List.of());
    write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(), Reports.of(Compared.of("foo", 9, 0, List.of(finding))))
            .plan());
    for (int run = 0; run < 2; run++) {
      execute().ends(0, "These steps are left to you: 1.").never(QUESTION);
    }
  }

  private void writeForStoppedCluster() throws Exception {
    PartitionReport report = lostTombstone("foo");
    Placement offline =
        new Placement(foo.replicas, List.of(), List.of(1), -1, null, null, Set.of(), Map.of());
    write(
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
    write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(),
                Reports.of(
                    Compared.of("foo", 9, 0, lostTombstone("foo").findings(), id -> id == 2)))
            .plan());
    cluster.refusedOnce.put("--script-step rebuild", Answer.failed("refused"));
    answering("yes\n".repeat(3)).ends(1, "the rebuild does not begin").never("out of the replicas");
    execute().ends(1, "out of the replicas", "Have you done it?");
  }

  @Test
  void itNeverAsksAboutDoingNothing() throws Exception {
    PartitionReport report = lostTombstone("foo");
    Plan plan =
        Planner.resultOf(
                PartitionFacts.of(report).withAboutToStart(List.of(new Broker("kafka2", 2))))
            .plan();
    assertEquals(ClusterAction.KEEP_STOPPED, plan.actions().get(0).type());
    write("script", plan);
    String said = execute().said();
    assertFalse(said.substring(0, said.indexOf("Step 2")).contains(QUESTION), said);
  }

  @Test
  void theStepsAndTheSettingsAreAtTheTopAndTheRestIsAlwaysTheSame() throws Exception {
    String script = Files.readString(tools.file("script"));
    String top = script.substring(0, script.indexOf("\n\n"));
    String steps = tools.run("script", "").said();
    assertEquals(
        found("(?m)^Step (\\d+[a-z]?: .{10})", steps),
        found("(?m)^# +(\\d+[a-z]?: .{10})", top.replace(". ", ": ")));
    Plan plan = Comparison.resultOf(EvidenceView.shared(), Reports.of(lostTombstone("foo"))).plan();
    assertEquals(
        IntStream.range(0, plan.steps().size())
            .boxed()
            .flatMap(
                i -> plan.steps().get(i).actions().stream().map(any -> Integer.toString(i + 1)))
            .toList(),
        found("(?m)^Step (\\d+)", steps));
    Files.write(tools.file("sums"), found("(?m)^# +(sed .*)", top.replace("FILE", "script")));
    assertEquals(
        found("(?m)^# +([0-9a-f]{64})$", top),
        found("([0-9a-f]{64})", tools.run("sums", "").ends(0, " -").said()));
    for (String variable : found("(?m)^#     ([A-Z_]+) ", top)) {
      assertTrue(script.contains("${" + variable + ":-"), variable);
    }

    write("empty", Plan.NONE);
    String other = Files.readString(tools.file("empty"));
    String line = "\n# ==== The rest is the same";
    assertEquals(other.substring(other.indexOf(line)), script.substring(script.indexOf(line)));
    assertTrue(script.substring(0, script.indexOf(line)).lines().count() < 150, script);
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }

  @Test
  void bothScriptsPassShellcheck() throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v shellcheck").start().waitFor() == 0);
    StringWriter remedy = new StringWriter();
    new RemedyScript(Compared.TOOL, Compared.RUN, Optional.empty())
        .render(
            Comparison.resultOf(EvidenceView.shared(), Reports.of(lostTombstone("foo"))), remedy);
    Path file = Files.writeString(tools.file("remedy"), remedy.toString());
    Process check =
        new ProcessBuilder("shellcheck", file.toString(), tools.file("script").toString())
            .redirectErrorStream(true)
            .start();
    assertEquals("", new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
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

  private static PartitionReport lostTombstone(String topic) {
    return Compared.of(topic, 9, 0, List.of(Reports.lostTombstone().withCauses(List.of())));
  }

  private void write(String name, Plan plan) throws Exception {
    StringWriter script = new StringWriter();
    new PlanScript(Compared.TOOL, Compared.RUN, Optional.empty(), RecordDecoder.NONE, List.of())
        .render(plan, script);
    Files.writeString(tools.file(name), script.toString());
  }
}
