package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DifferingValues;
import org.logdiff.analysis.diagnosis.assess.ExtraValues;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.step.RebuildRow;
import org.logdiff.format.Bytes;

/** What decisions.sh and questions.sh need to know of a plan. */
record DecisionRows(Plan plan, RecordDecoder decoder) {
  private static final Set<ActionType> GATED =
      Set.of(
          ClusterAction.DECIDE_KEYS,
          ClusterAction.ASK_ABOUT_APPLICATIONS,
          ClusterAction.REBUILD_BY_REASSIGNMENT,
          ClusterAction.REBUILD_ON_DISK,
          ClusterAction.WRITE_KEYS);

  /** As decide_keys takes it. */
  String scopeRow(Assessment partition) {
    return row(
        partition,
        Long.toString(partition.disputes().endOffset()),
        PlanScript.ids(partition.provenSources()),
        RepairScope.of(plan, partition).word(),
        needsSavedValues(partition) && partition.mayBeWritten() ? "table" : ScriptText.UNKNOWN);
  }

  /**
   * Whether answers can decide the partition's keys. Damage can hide keys, and nobody may write to
   * an internal topic, so those come to the gate only with their rebuild.
   */
  static boolean isGated(Action action, Assessment partition) {
    return GATED.contains(action.type())
        && !partition.isInternal()
        && !partition.disputes().keys().isEmpty()
        && (needsSavedValues(partition)
            || (!partition.provenSources().isEmpty() && KeyRepair.differsOnlyInKeys(partition)));
  }

  List<String> gatedRows() {
    return gated().stream().map(this::scopeRow).toList();
  }

  private List<Assessment> gated() {
    return plan.actions().stream()
        .flatMap(action ->
            PlanScript.targetsOfTopics(action).stream()
                .map(Target::assessment)
                .filter(each -> isGated(action, each)))
        .distinct()
        .toList();
  }

  /**
   * As save_disputed_values takes them. A proven rebuild saves its keys too, in case the proof is
   * wrong.
   */
  List<String> savedRows() {
    return Stream.concat(partitionsOf(ClusterAction.SAVE_DISPUTED_VALUES), gated().stream())
        .distinct()
        .map(each ->
            row(each, Integer.toString(needsSavedValues(each) ? DifferingValues.count(each) : 0)))
        .toList();
  }

  /** Whether a rebuild of the partition may lose values that are right. */
  static boolean needsSavedValues(Assessment partition) {
    return partition.keyRepair().isPresent();
  }

  /** The script is private, so it has the names in full. */
  static List<String> entries(Action question) {
    return AskedEntries.of(question)
        .map(name -> "    " + new Printable(true).text(name.text(NamedText.Name::value)))
        .toList();
  }

  void writeTables(ScriptText script) throws IOException {
    script.line(
        "SAVES_DISPUTED_VALUES="
            + partitionsOf(ClusterAction.SAVE_DISPUTED_VALUES)
                .anyMatch(DecisionRows::needsSavedValues));
    script.table("key_partitions", gatedRows());
    script.table("rebuilt_partitions", rebuiltRows());
    script.table(
        "sample_partitions",
        sampled().stream()
            .map(each ->
                row(
                    each,
                    PlanScript.ids(leadersAfterSome(each)),
                    sources(each),
                    PlanScript.ids(extra(each).holders())))
            .toList());
    script.table(
        "sample_keys",
        askedKeys()
            .map(key -> row(key.partition(), '"' + idOf(key) + '"', readable(key)))
            .toList());
  }

  /** As gate_rebuild takes them. */
  private List<String> rebuiltRows() {
    Set<Assessment> asked =
        partitionsOf(ClusterAction.ASK_ABOUT_ENTRIES).collect(Collectors.toSet());
    return Stream.of(ClusterAction.REBUILD_BY_REASSIGNMENT, ClusterAction.REBUILD_ON_DISK)
        .flatMap(this::partitionsOf)
        .distinct()
        .map(each ->
            row(each, new RebuildRow(groundOf(each, asked), copiesWithValues(each)).columns()))
        .toList();
  }

  private static Ruling.Ground groundOf(Assessment partition, Set<Assessment> asked) {
    if (asked.contains(partition)) {
      return Ruling.Ground.ENTRIES;
    }
    return partition.restsOnStatement() ? Ruling.Ground.STATEMENT : Ruling.Ground.COMPARISON;
  }

  private static Map<Integer, Path> copiesWithValues(Assessment partition) {
    Map<Integer, Path> copies = new HashMap<>();
    for (AssessedReplica each : partition.replicas()) {
      if (each.broker().nodeId() != null
          && each.directory() != null
          && partition.facts().copies().holding(each.directory()).isEmpty()) {
        copies.put(each.broker().nodeId(), each.directory());
      }
    }
    return copies;
  }

  /** For a run that only shows the steps. */
  List<String> sampleText() {
    List<String> lines =
        new ArrayList<>(
            List.of("  The topics' teams fill in a table, or list the keys that exist."));
    if (!sampled().isEmpty()) {
      lines.add("  Or they say whether any of these keys should exist today:");
      askedKeys()
          .forEach(key -> lines.add("    " + key.partition().partition() + ": " + readable(key)));
    }
    return lines;
  }

  /** The partitions that the answer none rebuilds. */
  List<Assessment> sampled() {
    return questions()
        .flatMap(action -> PlanScript.targetsOfTopics(action).stream())
        .map(Target::assessment)
        .filter(
            each -> each.replicas().stream().allMatch(replica -> replica.broker().nodeId() != null))
        .toList();
  }

  private static String idOf(AskedKeys.Key key) {
    return DisputedKey.idOf(
        key.partition().topic(),
        key.partition().topicPartition().orElseThrow().partition(),
        key.example().key().bytes());
  }

  /** None if the plan rebuilds a replica, because that needs a source as the leader. */
  private static List<AssessedReplica> leadersAfterSome(Assessment partition) {
    return partition.keyRepair().orElseThrow().faulty().isEmpty()
        ? extra(partition).holders()
        : List.of();
  }

  private static ExtraValues extra(Assessment partition) {
    return partition.extraValues().orElseThrow();
  }

  private static String sources(Assessment partition) {
    return PlanScript.ids(extra(partition).sources());
  }

  private static String row(Assessment partition, String... columns) {
    return PlanScript.partition(partition) + " " + String.join(" ", columns);
  }

  private Stream<Assessment> partitionsOf(ClusterAction type) {
    return plan.actions().stream()
        .filter(action -> action.type() == type)
        .flatMap(action -> PlanScript.targetsOfTopics(action).stream())
        .map(Target::assessment);
  }

  private Stream<Action> questions() {
    return plan.steps().stream()
        .flatMap(step -> step.alternatives().stream())
        .filter(action -> action.type() == ClusterAction.ASK_ABOUT_KEYS);
  }

  private Stream<AskedKeys.Key> askedKeys() {
    return questions()
        .flatMap(action -> AskedKeys.of(action).stream())
        .filter(key -> ScriptText.isOfTopic(key.partition()));
  }

  /** A decoded key may be a guess, so its bytes stand beside it. */
  private String readable(AskedKeys.Key key) {
    Bytes bytes = key.example().key().bytes();
    String typed = KeyArgument.of(bytes);
    return ReadableKeys.of(decoder, key.partition().topic(), bytes, List.of())
        .or(() -> ReadableKeys.text(bytes))
        .filter(text -> !text.equals(typed))
        .map(text -> new Printable(true).text(text) + " (" + typed + ")")
        .orElse(typed);
  }
}
