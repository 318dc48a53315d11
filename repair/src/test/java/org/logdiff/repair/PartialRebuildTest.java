package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.Reports;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Broker 2 is rebuilt in parts: in batches, and without the partitions of a stopped broker. */
class PartialRebuildTest {
  @TempDir Path directory;
  private final ModelCluster cluster = new ModelCluster();
  private final Set<String> doubted = new HashSet<>();
  private Host tools;

  @Test
  void theJsonHasOneActionForEachBatch() {
    Plan plan = plan(IntStream.range(0, 11).mapToObj(i -> "t" + i).toArray(String[]::new));
    JsonNode actions = new ObjectMapper().valueToTree(PlanJson.of(plan)).at("/steps/2/actions");

    assertEquals(
        List.of(10, 1), actions.findValues("targets").stream().map(JsonNode::size).toList());
    assertFalse(actions.toString().contains("BATCH"));
  }

  @Test
  void thePlanStartsAStoppedBrokerBeforeAListNamesIt() {
    stopBroker4In("bar");
    Plan plan = plan("bar", "foo");
    List<Action> parts = plan.steps().get(2).actions();

    assertEquals(
        "[rebuild-by-reassignment kafka2 [foo-0], rebuild-by-reassignment kafka2 [bar-0]]",
        parts.toString());
    assertEquals(Operation.Type.START_WHEN_SAFE, parts.get(1).operations().get(0).type());
    assertTrue(PlanWords.of(parts.get(1)).title().endsWith("once broker 4 is started"));
    assertEquals(
        List.of(false, true),
        PlanWords.of(plan.steps().get(0).actions().get(0)).instructions().stream()
            .flatMap(each -> each.commands().stream())
            .map(Command::text)
            .filter(text -> text.startsWith("echo"))
            .map(text -> text.contains("bar"))
            .toList());
  }

  @Test
  @Tag(Effort.SLOW)
  void anInterruptedScriptGoesOnWithTheNextBatch() throws Exception {
    write(plan("a", "b", "c"));
    String before = cluster.state();
    tools.environment.put("BATCH_PARTITIONS", "0");
    execute().ends(2, "must be a positive number");
    tools.environment.put("BATCH_PARTITIONS", "2");
    cluster.events.put(7, () -> cluster.topic("a").isr.remove(2));
    execute().ends(1, "Batch 1 of 2", "until broker 2 is in the ISR").never("Batch 2");

    cluster.topic("a").isr.add(2);
    execute().ends(0, "is carried out");
    assertEquals(
        List.of(
            "reassign 1,3",
            "reassign 1,3,2",
            "reassign 1,3 1,3",
            "reassign 1,3,2 1,3,2",
            "configure a"),
        cluster.changes.subList(5, 10));
    assertEquals(before, cluster.state());
  }

  @Test
  @Tag(Effort.SLOW)
  void theScriptFinishesThePartitionsWithoutTheStoppedBroker() throws Exception {
    stopBroker4In("bar");
    write(plan("bar", "foo"));
    execute().ends(1, "Broker 4 is not running", "--through none");
    assertEquals(List.of(), cluster.changes);
    tools
        .run("script", "", "--execute", "--through", "none", Host.SERVER)
        .ends(1, "broker 4", "Left out: the repair of bar-0", "the logs grow: bar.")
        .never("still moved")
        .never("is carried out");
    assertTrue(cluster.changes.contains("reassign 1,3"));

    // The backup of this plan lacks bar-0.
    startBroker4In("bar");
    cluster.changes.clear();
    execute().ends(1, "compare again with --plan-script");
    assertEquals(List.of(), cluster.changes);

    write(plan("bar"));
    execute().ends(0, "is carried out").never("still");
  }

  @Test
  @Tag(Effort.SLOW)
  void aScriptWhosePartitionsAllWaitCanBeRunAgain() throws Exception {
    stopBroker4In("bar");
    write(plan("bar"));
    execute().ends(1, "start it, and run this script again");
    assertEquals(List.of("configure bar"), cluster.changes);

    startBroker4In("bar");
    execute()
        .ends(0, "Fetching all replicas", "replicas for a moment 1,3,4", "is carried out")
        .never("still");
  }

  @Test
  void aFaultThatAwaitsItsCheckHasALaterStepWhoseCommandRefuses() throws Exception {
    doubted.add("bar");
    List<Plan.Step> rebuilds =
        plan("bar", "foo").steps().stream().filter(step -> step.phase() == Phase.REBUILD).toList();

    assertEquals(
        "[[rebuild-by-reassignment kafka2 [foo-0]], [rebuild-by-reassignment kafka2 [bar-0]]]",
        rebuilds.stream().map(Plan.Step::actions).toList().toString());
    assertEquals(List.of(true, false), takesOut(rebuilds, ""));
    assertEquals(List.of(true, false), takesOut(rebuilds, "CONFIRMED_ON_3=bar-0;"));
    assertEquals(List.of(true, false), takesOut(rebuilds, "CONFIRMED_ON_2=yes;"));
    assertEquals(List.of(true, false), takesOut(rebuilds, "CONFIRMED_ON_2=foo-0;"));
    assertEquals(List.of(true, true), takesOut(rebuilds, "CONFIRMED_ON_2=bar-0;"));
  }

  /** For each step, whether bash runs its first reassignment. */
  private static List<Boolean> takesOut(List<Plan.Step> steps, String setting) throws Exception {
    List<Boolean> runs = new ArrayList<>();
    for (Plan.Step step : steps) {
      String command = commands(step.actions().get(0), "kafka-reassign").get(0);
      String line = "kafka-reassign-partitions.sh() { :; };" + setting + command;
      runs.add(new ProcessBuilder("bash", "-c", line).start().waitFor() == 0);
    }
    return runs;
  }

  private static List<String> commands(Action action, String word) {
    return PlanWords.of(action).instructions().stream()
        .flatMap(each -> each.commands().stream())
        .map(Command::text)
        .filter(text -> text.contains(word))
        .toList();
  }

  @Test
  void aStoppedBrokerStartsOnceAndMovesAnUnconfirmedReplicaByItsOwnCommand() {
    doubted.add("bar");
    cluster.stopped.add(2);
    for (String topic : List.of("bar", "foo")) {
      cluster.topic(topic).isr.remove(2);
      cluster.topic(topic).leader = 1;
    }
    List<Action> rebuilds =
        plan("bar", "foo").actions().stream()
            .filter(each -> each.phase() == Phase.REBUILD)
            .toList();

    assertEquals("[rebuild-on-disk kafka2 [bar-0, foo-0]]", rebuilds.toString());
    assertEquals(
        List.of("foo-0", "CONFIRMED_ON_2 bar-0"),
        commands(rebuilds.get(0), " mv ").stream()
            .map(text ->
                Stream.of("CONFIRMED_ON_2", "bar-0", "foo-0")
                    .filter(text::contains)
                    .collect(Collectors.joining(" ")))
            .toList());
  }

  @Test
  @Tag(Effort.SLOW)
  void theScriptRebuildsAnUnconfirmedReplicaOnlyAfterAYes() throws Exception {
    doubted.add("bar");
    write(plan("bar", "foo"));

    tools
        .run("script", "no\n", "--execute", Host.SERVER)
        .ends(1, "Left out: the repair of bar-0", "the logs grow: bar.");
    assertEquals(1, Collections.frequency(cluster.changes, "reassign 1,3"));

    tools.run("script", "yes\n", "--execute", Host.SERVER).ends(0, "is carried out");
    assertEquals(2, Collections.frequency(cluster.changes, "reassign 1,3"));
  }

  private void stopBroker4In(String topic) {
    cluster.topic(topic).replicas = List.of(2, 1, 3, 4);
    cluster.stopped.add(4);
  }

  private void startBroker4In(String topic) {
    cluster.topic(topic).isr.add(4);
    cluster.stopped.clear();
  }

  private Plan plan(String... topics) {
    return Planner.of(
        Stream.of(topics)
            .map(this::lostTombstone)
            .map(PartitionFacts::of)
            .map(Planner::resultOf)
            .toList());
  }

  private PartitionReport lostTombstone(String name) {
    ModelCluster.Topic topic = cluster.topic(name);
    Finding finding = Reports.lostTombstone().withCauses(List.of());
    PartitionReport report =
        Compared.of(
            name,
            9,
            0,
            List.of(
                doubted.contains(name)
                    ? finding.toBuilder()
                        .doubted(CopyDoubt.Reason.SEGMENT_LEFT_OUT, null)
                        .confidence(Confidence.INFERRED)
                        .build()
                    : finding));
    Placement placement =
        new Placement(
            topic.replicas,
            List.copyOf(topic.isr),
            List.of(),
            topic.leader,
            null,
            null,
            Set.of(),
            Map.of());
    return report.withBackground(report.background().withPlacement(placement));
  }

  private void write(Plan plan) throws Exception {
    tools = tools == null ? new Host(directory, cluster) : tools;
    tools.write("script", plan);
  }

  private Host.Run execute() throws Exception {
    return tools.run("script", "", "--execute", Host.SERVER);
  }
}
