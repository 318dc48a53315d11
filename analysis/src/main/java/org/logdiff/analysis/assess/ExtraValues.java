package org.logdiff.analysis.assess;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises;
import org.logdiff.format.Bytes;

/**
 * Values that some replicas have and the others lack, where these values are the only reason why no
 * replica is called correct. Whatever the cause is, a rebuild from the others can lose nothing
 * else. The conditions are the rows of docs/internals/semantics.md, 5.9.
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

  /** For a partition without a correct replica; empty if a row does not hold. */
  static Optional<ExtraValues> of(PartitionFacts facts, List<AssessedReplica> replicas) {
    if (!isExaminedWhole(facts)) {
      return Optional.empty();
    }
    List<DifferingKeys.Key> differing = facts.comparison().differingKeys().listed();
    List<Finding> doubted = facts.findings().stream().filter(ExtraValues::isInDoubt).toList();
    List<Finding> ofKeys = doubted.stream().filter(each -> each.key() != null).toList();
    List<Bytes> keysInDoubt = FurtherKeys.keys(ofKeys);
    List<DifferingKeys.Key> inDoubt = KeyLists.within(differing, ExtraValues::bytes, keysInDoubt);
    if (inDoubt.size() < keysInDoubt.size()
        || !ofKeys.stream().allMatch(ExtraValues::isOfValueTooMany)) { // c
      return Optional.empty();
    }
    boolean isAnyKeyInDoubt =
        ofKeys.size() < doubted.size()
            || facts.comparison().notExamined().stream().anyMatch(ExtraValues::isOfUnnamedKey);
    if (isAnyKeyInDoubt) { // d
      List<Finding> certain = facts.findings().stream().filter(each -> !isInDoubt(each)).toList();
      inDoubt = KeyLists.without(differing, ExtraValues::bytes, FurtherKeys.keys(certain));
    }
    if (inDoubt.isEmpty() || !inDoubt.stream().allMatch(DifferingKeys.Key::isReadCommitted)) { // e
      return Optional.empty();
    }
    Set<String> names = new HashSet<>(DifferingValues.holders(replicas, inDoubt));
    replicas.stream().filter(AssessedReplica::lacksSomething).forEach(r -> names.add(r.name()));
    List<String> correct =
        ReplicaStates.ifKeysWereDeleted(
                facts.findings().stream().filter(each -> !isDisputed(each)).toList(),
                facts.comparison().notExamined().stream()
                    .filter(note -> !isOfUnnamedKey(note))
                    .toList(),
                names)
            .names(facts.replicas(), ReplicaState.CORRECT);
    return correct.isEmpty() // f
        ? Optional.empty()
        : Optional.of(
            new ExtraValues(
                replicas.stream().filter(each -> names.contains(each.name())).toList(),
                replicas.stream().filter(each -> correct.contains(each.name())).toList(),
                examples(replicas, inDoubt, doubted)));
  }

  /** Rows a and b. */
  private static boolean isExaminedWhole(PartitionFacts facts) {
    DifferingKeys keys = facts.comparison().differingKeys();
    Premises.Question question = facts.comparison().premises().question();
    return !keys.listed().isEmpty()
        && !keys.hasUnreadableRecords()
        && keys.notListed() == 0
        && !facts.comparison().hasUnlistedFindings()
        && (question == null || !question.isDeclined())
        && facts.knownFindings().stream().noneMatch(KindMeaning::asksWhoIsCorrect)
        && facts.allFindings().stream()
            .noneMatch(
                each ->
                    each.mayBeOfIncompleteCopy()
                        || each.detail().has(Detail.Fact.NO_CAUSE_FITS)
                        || KindTable.of(each).divergence() != Divergence.NONE);
  }

  /** Whether the finding keeps a replica from being called correct that it does not name. */
  public static boolean isInDoubt(Finding finding) {
    return isDisputed(finding) || ReplicaStates.hasAlternative(finding);
  }

  private static boolean isDisputed(Finding finding) {
    return finding.kind() == FindingKind.DISPUTED_VALUE;
  }

  /** Not if the most likely cause has the key exist. */
  private static boolean isOfValueTooMany(Finding finding) {
    return isDisputed(finding) || KindTable.of(finding).lack() == Lack.TOMBSTONE;
  }

  private static boolean isOfUnnamedKey(NotExamined note) {
    return note.has(NotExamined.Cause.UNKNOWN_OUTCOME)
        || note.has(NotExamined.Cause.TRUNCATED_RECORD);
  }

  private static Bytes bytes(DifferingKeys.Key key) {
    return key.key().bytes();
  }

  /** The keys that have a finding of their own, and the oldest and the newest value. */
  private static List<Example> examples(
      List<AssessedReplica> replicas, List<DifferingKeys.Key> inDoubt, List<Finding> doubted) {
    Map<Bytes, Finding> findings = new HashMap<>();
    doubted.stream()
        .filter(each -> each.key() != null)
        .forEach(each -> findings.putIfAbsent(each.key().bytes(), each));
    List<DifferingKeys.Key> keys =
        new ArrayList<>(LazyList.filter(inDoubt, key -> findings.containsKey(bytes(key))));
    keys.add(inDoubt.get(0));
    keys.add(inDoubt.get(inDoubt.size() - 1));
    List<Example> examples = new ArrayList<>();
    for (DifferingKeys.Key key : keys.stream().distinct().toList()) {
      List<String> holders = DifferingValues.holders(replicas, List.of(key));
      Finding own = findings.get(bytes(key));
      examples.add(
          new Example(
              key.key(),
              holders.get(0),
              Collections.max(key.valueOffsets()),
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
