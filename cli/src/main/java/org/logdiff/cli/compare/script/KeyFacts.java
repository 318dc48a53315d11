package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.RebuildNeed;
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
import org.logdiff.format.Bytes;

/** What logdiff-repair needs to know of a plan, to decide keys and to let a rebuild begin. */
record KeyFacts(Plan plan, RecordDecoder decoder) {
  private static final Set<ActionType> GATED =
      Set.of(
          ClusterAction.DECIDE_KEYS,
          ClusterAction.ASK_ABOUT_APPLICATIONS,
          ClusterAction.REBUILD_BY_REASSIGNMENT,
          ClusterAction.REBUILD_ON_DISK,
          ClusterAction.WRITE_KEYS);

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

  /** Whether a rebuild of the partition may lose values that are right. */
  private static boolean needsSavedValues(Assessment partition) {
    return partition.keyRepair().isPresent();
  }

  List<Assessment> gated() {
    return plan.actions().stream()
        .flatMap(action ->
            Scripted.targetsOfTopics(action).stream()
                .map(Target::assessment)
                .filter(each -> isGated(action, each)))
        .distinct()
        .toList();
  }

  Map<TopicPartition, RepairPlan.Keys> keys() {
    return Scripted.byPartition(
        Stream.concat(gated().stream(), partitionsOf(ClusterAction.WRITE_FOR_CONSUMERS)),
        each ->
            RepairPlan.Keys.of(
                each.disputes().endOffset(),
                Scripted.ids(each.provenSources()),
                RepairScope.of(plan, each)));
  }

  /** A proven rebuild saves its keys too, in case the proof is wrong. */
  Map<TopicPartition, Step.Saving> saves() {
    return Scripted.byPartition(
        Stream.concat(partitionsOf(ClusterAction.SAVE_DISPUTED_VALUES), gated().stream()),
        each -> new Step.Saving(DifferingValues.count(each), needsSavedValues(each)));
  }

  /** The script is private, so it has the names in full. */
  static List<String> entries(Action question) {
    return AskedEntries.of(question)
        .map(name -> "  " + new Printable(true).text(name.text(NamedText.Name::value)))
        .toList();
  }

  /** The answers can need a rebuild of any partition whose keys are decided. */
  Map<TopicPartition, RepairPlan.Reason> reasons() {
    Set<Assessment> asked =
        partitionsOf(ClusterAction.ASK_ABOUT_ENTRIES).collect(Collectors.toSet());
    return Scripted.byPartition(
        Stream.concat(
            Stream.of(ClusterAction.REBUILD_BY_REASSIGNMENT, ClusterAction.REBUILD_ON_DISK)
                .flatMap(this::partitionsOf),
            gated().stream()),
        each ->
            new RepairPlan.Reason(
                RebuildNeed.faults(each).map(finding -> finding.kind().id()).distinct().toList(),
                RebuildNeed.showsInFetch(each),
                groundOf(each, asked),
                copiesWithValues(each)));
  }

  private static Ruling.Ground groundOf(Assessment partition, Set<Assessment> asked) {
    if (asked.contains(partition)) {
      return Ruling.Ground.ENTRIES;
    }
    return partition.restsOnStatement() ? Ruling.Ground.STATEMENT : Ruling.Ground.COMPARISON;
  }

  private static Map<Integer, String> copiesWithValues(Assessment partition) {
    Map<Integer, String> copies = new TreeMap<>();
    for (AssessedReplica each : partition.replicas()) {
      if (each.broker().nodeId() != null
          && each.directory() != null
          && partition.facts().copies().holding(each.directory()).isEmpty()) {
        copies.put(each.broker().nodeId(), each.directory().toAbsolutePath().toString());
      }
    }
    return copies;
  }

  /** For a run that only shows the steps. */
  List<String> sampleText() {
    List<String> lines =
        new ArrayList<>(List.of("The topics' teams fill in a table, or list the keys that exist."));
    if (sampled().findAny().isPresent()) {
      lines.add("Or they say whether any of these keys should exist today:");
      askedKeys()
          .forEach(key -> lines.add("  " + key.partition().partition() + ": " + readable(key)));
    }
    return lines;
  }

  Map<TopicPartition, RepairPlan.Sample> samples() {
    Map<Assessment, Map<String, String>> asked = new HashMap<>();
    askedKeys()
        .forEach(key ->
            asked
                .computeIfAbsent(key.partition(), any -> new LinkedHashMap<>())
                .put(idOf(key), readable(key)));
    return Scripted.byPartition(
        sampled(),
        each -> {
          ExtraValues extra = each.extraValues().orElseThrow();
          List<Integer> holders = Scripted.ids(extra.holders());
          return new RepairPlan.Sample(
              Scripted.ids(extra.sources()),
              holders,
              each.keyRepair().orElseThrow().faulty().isEmpty() ? holders : List.of(),
              each.allowsRebuild(),
              asked.getOrDefault(each, Map.of()));
        });
  }

  private Stream<Assessment> sampled() {
    return questions()
        .flatMap(action -> Scripted.targetsOfTopics(action).stream())
        .map(Target::assessment)
        .filter(each ->
            each.replicas().stream().allMatch(replica -> replica.broker().nodeId() != null));
  }

  private static String idOf(AskedKeys.Key key) {
    return DisputedKey.idOf(
        key.partition().topic(),
        key.partition().topicPartition().orElseThrow().partition(),
        key.example().key().bytes());
  }

  private Stream<Assessment> partitionsOf(ClusterAction type) {
    return plan.actions().stream()
        .filter(action -> action.type() == type)
        .flatMap(action -> Scripted.targetsOfTopics(action).stream())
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
        .filter(key -> Scripted.isOfTopic(key.partition()));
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
