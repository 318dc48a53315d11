package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.ExtraValues;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.AskedEntries;
import org.logdiff.analysis.plan.AskedKeys;
import org.logdiff.analysis.plan.ClusterAction;
import org.logdiff.analysis.plan.Leaders;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;

/** What decisions.sh and questions.sh need to know of a plan. */
record KeyRows(Plan plan, RecordDecoder decoder) {
  /** The columns that follow a partition: up to where it was compared, and its correct brokers. */
  private static String scope(Assessment partition) {
    return partition.disputes().endOffset() + " " + PlanScript.ids(partition.correct());
  }

  static String scope(Target target) {
    return scope(target.assessment());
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
            + partitionsOf(ClusterAction.SAVE_DISPUTED_VALUES).anyMatch(KeyRows::needsSavedValues));
    script.table(
        "key_partitions",
        partitionsOf(ClusterAction.WRITE_KEYS).map(each -> row(each, scope(each))).toList());
    script.table(
        "sample_partitions",
        sampled().stream().map(each -> row(each, PlanScript.ids(leadersAfterSome(each)))).toList());
    script.table(
        "sample_keys",
        askedKeys()
            .map(
                key ->
                    String.join(
                        "\t",
                        key.partition().partition(),
                        KeyArgument.of(key.example().key().bytes()),
                        readable(key)))
            .toList());
  }

  /** For a run that only shows the steps. */
  List<String> sampleText() {
    List<String> lines =
        new ArrayList<>(List.of("  The owners fill in a table, or list the keys that exist."));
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

  /** As move_leadership takes them. */
  List<String> movesAfterNone() {
    return sampled().stream()
        .filter(each -> !rebuiltAfterNone(each).isEmpty())
        .map(each -> row(each, sources(each), PlanScript.ids(extra(each).holders()), "false"))
        .toList();
  }

  /** By broker, as rebuild_by_reassignment takes them. */
  Map<Integer, List<String>> rebuildsAfterNone() {
    Map<Integer, List<String>> rows = new TreeMap<>();
    for (Assessment each : sampled()) {
      for (AssessedReplica holder : rebuiltAfterNone(each)) {
        rows.computeIfAbsent(holder.broker().nodeId(), any -> new ArrayList<>())
            .add(row(each, sources(each), PlanScript.list(new Leaders(each).assigned())));
      }
    }
    return rows;
  }

  /** The plan's own rebuild of a holder is enough, unless it may have copied another holder. */
  private static List<AssessedReplica> rebuiltAfterNone(Assessment partition) {
    return extra(partition).sources().containsAll(partition.sources())
        ? holdersNotRebuilt(partition)
        : extra(partition).holders();
  }

  /** None if the plan rebuilds a replica, because that needs a source as the leader. */
  private static List<AssessedReplica> leadersAfterSome(Assessment partition) {
    return partition.keyRepair().orElseThrow().rebuilt().isEmpty()
        ? extra(partition).holders()
        : List.of();
  }

  private static List<AssessedReplica> holdersNotRebuilt(Assessment partition) {
    List<AssessedReplica> rebuilt = partition.keyRepair().orElseThrow().rebuilt();
    return extra(partition).holders().stream().filter(each -> !rebuilt.contains(each)).toList();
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
