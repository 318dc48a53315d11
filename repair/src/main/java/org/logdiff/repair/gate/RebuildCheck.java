package org.logdiff.repair.gate;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.Rebuild;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.compare.script.PlanFields;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.cli.key.history.DisputedKeysFile;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.cluster.TopicState;

/**
 * Takes the rebuilds of one broker to the gate. It saves the keys of each partition that no earlier
 * step has taken there.
 *
 * @param planned by partition, why the plan rebuilds it
 * @param present the topics as the cluster describes them
 */
public record RebuildCheck(
    DisputedKeysFile keysFile,
    Map<TopicPartition, RepairPlan.Reason> planned,
    Map<String, TopicState> present,
    long memoryBytes) {

  /**
   * @param file gets the saved keys
   */
  public RebuildResult examine(List<Rebuild> rebuilds, Path file) throws IOException {
    Map<String, ScopedPartition> scope = new LinkedHashMap<>();
    List<String> incomplete = new ArrayList<>();
    List<Rebuild> examined = new ArrayList<>();
    try (Writer out = Files.newBufferedWriter(file)) {
      for (Rebuild each : rebuilds) {
        examined.add(each.areKeysSaved() ? each : saveKeys(each, out, scope, incomplete));
      }
    }
    SavedFile saved = new SavedFile(file);
    Decisions decisions = new Decisions(saved, scope, new AnswerStore(saved.size(), new byte[0]));
    Gate gate =
        new Gate(decisions, Optional.empty(), new Gate.Request(false, true, false, key -> true));
    return new RebuildResult(gate, saved, examined, incomplete);
  }

  private Rebuild saveKeys(
      Rebuild rebuild, Appendable out, Map<String, ScopedPartition> scope, List<String> incomplete)
      throws IOException {
    String name = rebuild.partition();
    Optional<RepairPlan.Reason> reason = reasonOf(name);
    Optional<Result<ComparisonReport>> result =
        reason
            .flatMap(each -> rebuild.copiesToCompare(evidenceOnThisHost(each)))
            .map(copies ->
                FreshCopies.compare(
                    keysFile.view(),
                    List.of(name),
                    copies.equals(rebuild.backup()) ? logDirsOfBackup(rebuild) : copies.values(),
                    memoryBytes));
    Optional<Assessment> compared =
        result.stream()
            .flatMap(each -> each.partitions().stream())
            .map(PartitionResult::assessment)
            .filter(each -> isOf(rebuild, each))
            .findFirst();
    if (compared.isEmpty()) {
      incomplete.add(name);
      return rebuild;
    }
    List<String> gaps = new ArrayList<>();
    keysFile.write(result.orElseThrow(), true, out, gaps);
    if (!gaps.isEmpty()) {
      incomplete.add(name);
    }
    scope.put(name, scoped(rebuild, reason.orElseThrow().restsOn(), compared.get()));
    return rebuild.after(compared.get(), gaps.isEmpty());
  }

  private ScopedPartition scoped(Rebuild rebuild, Ruling.Ground ground, Assessment compared) {
    TopicPartition partition = PlanFields.partition(rebuild.partition());
    return new ScopedPartition(
        partition.topic(),
        partition.partition(),
        compared.disputes().endOffset(),
        rebuild.sources(),
        Optional.ofNullable(present.get(partition.topic()))
            .map(topic -> topic.partitions().get(partition))
            .map(PartitionState::leader)
            .orElse(SavedKey.NONE),
        0,
        Optional.of(
            new RepairScope(
                rebuild.sources(),
                rebuild.sources(),
                Set.of(rebuild.broker()),
                true,
                ground == Ruling.Ground.STATEMENT
                    ? RepairScope.Basis.STATED
                    : RepairScope.Basis.PROVEN,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                false,
                false)),
        Optional.empty(),
        Optional.of(ground).filter(Ruling.Ground.ENTRIES::equals));
  }

  private Optional<RepairPlan.Reason> reasonOf(String partition) {
    return Optional.ofNullable(planned.get(PlanFields.partition(partition)));
  }

  private static Map<Integer, Path> evidenceOnThisHost(RepairPlan.Reason reason) {
    Map<Integer, Path> evidence = new TreeMap<>();
    reason.evidence().forEach((broker, directory) -> evidence.put(broker, Path.of(directory)));
    evidence.values().removeIf(directory -> !Files.isDirectory(directory));
    return evidence;
  }

  /** The log dirs of a backup have the coordinators' logs too. */
  private static List<Path> logDirsOfBackup(Rebuild rebuild) {
    return rebuild.backup().values().stream().map(Path::getParent).toList();
  }

  /** Other copies may have taken the place of those that the plan was made from. */
  private boolean isOf(Rebuild rebuild, Assessment compared) {
    TopicState topic = present.get(compared.topic());
    return (compared.topicId() == null || (topic != null && compared.topicId().equals(topic.id())))
        && rebuild.showsChange(
            compared.replicas().stream()
                .map(each -> each.broker().nodeId())
                .collect(Collectors.toSet()));
  }
}
