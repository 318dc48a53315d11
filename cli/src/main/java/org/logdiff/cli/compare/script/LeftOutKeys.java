package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KeyFact;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;

/** The keys of a partition on which the replicas differ, and for which no tombstone is written. */
final class LeftOutKeys {
  private static final String IS_INTERNAL = "only Kafka itself may write to that topic";

  private final Assessment partition;
  private final Map<String, List<Bytes>> byReason = new LinkedHashMap<>();

  /**
   * @param deleted the findings whose keys get a tombstone
   */
  LeftOutKeys(Assessment partition, DifferingKeys differing, List<Finding> deleted) {
    this.partition = partition;
    Set<Bytes> examples =
        deleted.stream()
            .map(finding -> finding.key().bytes())
            .collect(Collectors.toCollection(HashSet::new));
    List<Finding> lost =
        partition.findings().stream()
            .filter(
                finding -> finding.kind() == FindingKind.LOST_TOMBSTONE && finding.key() != null)
            .toList();
    lost.stream()
        .filter(finding -> examples.add(finding.key().bytes()))
        .collect(Collectors.groupingBy(this::whyNot, LinkedHashMap::new, Collectors.toList()))
        .forEach((why, findings) -> add(why, FurtherKeys.keys(findings)));
    String otherwise =
        partition.isInternal()
            ? IS_INTERNAL
            : "the replicas differ there, but the evidence does not show a lost tombstone";
    add(
        otherwise,
        KeyLists.without(
            LazyList.map(differing.listed(), each -> each.key().bytes()),
            key -> key,
            FurtherKeys.keys(lost)));
  }

  private void add(String reason, List<Bytes> keys) {
    if (!keys.isEmpty()) {
      byReason.merge(reason, keys, (some, more) -> LazyList.concat(List.of(some, more)));
    }
  }

  private String whyNot(Finding finding) {
    if (partition.isInternal()) {
      return IS_INTERNAL;
    }
    if (!partition.mayBeWritten()) {
      return "a framework's topic is rebuilt, and not written";
    }
    return finding.detail().key() == KeyFact.IN_UNDECIDED_TRANSACTION
        ? "an open transaction has written a later record, which a tombstone would delete"
        : "the evidence does not rule out a good value, which a tombstone would delete";
  }

  /** A sentence for each reason. */
  List<String> omissions() {
    List<String> omissions = new ArrayList<>();
    new TreeMap<>(byReason)
        .forEach((why, keys) ->
            omissions.add(
                "%s of %s, since %s. The script lists them, and --plan says what to do."
                    .formatted(Figures.count(keys.size(), "key"), partition.partition(), why)));
    if (partition.hasUnlistedFindings()) {
      omissions.add(Scripted.unlisted(partition));
    }
    return omissions;
  }

  void countIn(ScriptedKeys counts) {
    byReason.forEach((why, keys) -> counts.leaveOut(keys.size(), why));
  }

  /** A line for each key. */
  List<String> lines() {
    return LazyList.map(
        LazyList.concat(List.copyOf(byReason.values())),
        key -> partition.partition() + " " + KeyArgument.of(key));
  }
}
