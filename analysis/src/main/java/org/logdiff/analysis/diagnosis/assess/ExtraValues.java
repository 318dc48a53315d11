package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.format.Bytes;

/**
 * The shortcut of a {@link KeyRepair} in which every key in doubt is a value that some replicas
 * have and the others lack. If the owners say that a sample of these keys was deleted, the holders
 * can be rebuilt. A sample decides no other key, so nothing is written, and a key that would change
 * on one replica's silence rules the shortcut out.
 *
 * @param holders the replicas that are rebuilt if the keys were deleted
 * @param sources the replicas that are correct if the keys were deleted
 * @param examples of the keys whose cause is in doubt; not empty
 */
public record ExtraValues(
    List<AssessedReplica> holders, List<AssessedReplica> sources, List<Example> examples) {
  /**
   * A key that has a value on a holder, and none on any source.
   *
   * @param holder the name of a replica with the value
   * @param rivals the events by which the key should exist
   */
  public record Example(KeyEvidence key, String holder, long offset, Set<LifeEvent> rivals) {}

  /** Empty unless a replica has no value of any key in doubt, and no finding against it. */
  static Optional<ExtraValues> of(Assessment partition, KeyRepair repair) {
    List<AssessedReplica> replicas = partition.replicas();
    List<Finding> doubted = partition.findings().stream().filter(ExtraValues::isInDoubt).toList();
    List<Disputes.Key> inDoubt = keysInDoubt(partition, doubted);
    List<AssessedReplica> withValues = DifferingValues.holders(replicas, inDoubt);
    List<AssessedReplica> holders =
        replicas.stream()
            .filter(each ->
                withValues.contains(each)
                    || each.lacksSomething()
                    || repair.faulty().contains(each))
            .toList();
    List<AssessedReplica> sources =
        repair.sources().stream().filter(each -> !holders.contains(each)).toList();
    return !partition.mayBeWritten()
            || inDoubt.isEmpty()
            || sources.isEmpty()
            || partition.restsOnSilence(sources)
            || partition.findings().stream()
                .anyMatch(each -> KindTable.of(each).divergence() == Divergence.ALREADY_TRUNCATED)
            || doubted.stream().anyMatch(ExtraValues::speaksAgainstDeletion)
        ? Optional.empty()
        : Optional.of(new ExtraValues(holders, sources, examples(replicas, inDoubt, doubted)));
  }

  /** A doubt that names no key can be about any key but those of the certain findings. */
  private static List<Disputes.Key> keysInDoubt(Assessment partition, List<Finding> doubted) {
    List<Disputes.Key> keys = partition.disputes().keys();
    if (doubted.stream().allMatch(each -> each.key() != null)
        && partition.facts().comparison().notExamined().stream()
            .noneMatch(KeyRepair::isAboutKeys)) {
      return KeyLists.within(keys, Disputes.Key::bytes, FurtherKeys.keys(doubted));
    }
    List<Finding> certain = partition.findings().stream().filter(each -> !isInDoubt(each)).toList();
    return KeyLists.without(keys, Disputes.Key::bytes, FurtherKeys.keys(certain));
  }

  /** Whether the finding keeps a replica from being called correct that it does not name. */
  public static boolean isInDoubt(Finding finding) {
    return isDisputed(finding) || ReplicaStates.hasAlternative(finding);
  }

  private static boolean isDisputed(Finding finding) {
    return finding.kind() == FindingKind.DISPUTED_VALUE;
  }

  private static boolean speaksAgainstDeletion(Finding finding) {
    return finding.detail().blame() == Blame.NO_CAUSE_FITS
        || finding.detail().key().hasTooFewOffsets()
        || (finding.key() != null
            && !isDisputed(finding)
            && KindTable.of(finding).lack() != Lack.TOMBSTONE);
  }

  /** The keys that have a finding of their own, and the oldest and the newest value. */
  private static List<Example> examples(
      List<AssessedReplica> replicas, List<Disputes.Key> inDoubt, List<Finding> doubted) {
    Map<Bytes, Finding> findings = new HashMap<>();
    doubted.stream()
        .filter(each -> each.key() != null)
        .forEach(each -> findings.putIfAbsent(each.key().bytes(), each));
    List<Disputes.Key> keys =
        new ArrayList<>(LazyList.filter(inDoubt, key -> findings.containsKey(key.bytes())));
    keys.add(inDoubt.get(0));
    keys.add(inDoubt.get(inDoubt.size() - 1));
    List<Example> examples = new ArrayList<>();
    for (Disputes.Key key : keys.stream().distinct().toList()) {
      List<String> holders =
          DifferingValues.holders(replicas, List.of(key)).stream()
              .map(AssessedReplica::name)
              .toList();
      Finding own = findings.get(key.bytes());
      examples.add(
          new Example(
              key.key(),
              holders.get(0),
              key.lastOffset(),
              rivals(own == null ? doubted : List.of(own), holders)));
    }
    return examples;
  }

  private static Set<LifeEvent> rivals(List<Finding> findings, List<String> holders) {
    return findings.stream()
        .flatMap(finding -> finding.readings().stream())
        .filter(cause -> cause.replica() != null && !holders.contains(cause.replica()))
        .flatMap(cause -> cause.faults().stream())
        .map(Fault::event)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
