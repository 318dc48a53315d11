package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.Bytes;

/** The keys of a partition on which the replicas differ, and for which no tombstone is written. */
final class LeftOutKeys {
  private static final String IS_INTERNAL = "only Kafka itself may write to that topic";

  private final Assessment partition;
  private final DifferingKeys differing;
  private final Map<Bytes, String> reasons = new LinkedHashMap<>();

  /**
   * @param deleted the findings whose keys get a tombstone
   */
  LeftOutKeys(Assessment partition, DifferingKeys differing, List<Finding> deleted) {
    this.partition = partition;
    this.differing = differing;
    for (Finding finding : partition.findings()) {
      if (finding.kind() == FindingKind.LOST_TOMBSTONE && finding.key() != null) {
        reasons.putIfAbsent(finding.key().bytes(), whyNot(finding));
      }
    }
    String otherwise =
        partition.isInternal()
            ? IS_INTERNAL
            : "the replicas differ there, but the evidence does not show a lost tombstone";
    differing.listed().forEach(each -> reasons.putIfAbsent(each.key().bytes(), otherwise));
    deleted.forEach(finding -> reasons.remove(finding.key().bytes()));
  }

  private String whyNot(Finding finding) {
    if (partition.isInternal()) {
      return IS_INTERNAL;
    }
    return finding.detail().has(Detail.Fact.KEY_IN_UNDECIDED_TRANSACTION)
        ? "an open transaction has written a later record, which a tombstone would delete"
        : "the evidence does not rule out a good value, which a tombstone would delete";
  }

  /** A sentence for each reason. */
  List<String> omissions() {
    List<String> omissions = new ArrayList<>();
    reasons.values().stream()
        .collect(Collectors.groupingBy(why -> why, TreeMap::new, Collectors.counting()))
        .forEach(
            (why, count) ->
                omissions.add(
                    "%s of %s, since %s. See the plan in the comments of this script."
                        .formatted(
                            Phrases.count(count, "key", "keys"), partition.partition(), why)));
    if (partition.hasUnlistedFindings()) {
      omissions.add(PlanScript.unlisted(partition));
    } else if (differing.notListed() > 0) {
      omissions.add(
          "%s of %s on which the replicas differ, beyond the limit of the list. Raise --max-keys."
              .formatted(
                  Phrases.count(differing.notListed(), "more key", "more keys"),
                  partition.partition()));
    }
    return omissions;
  }

  /** A line for each key. */
  List<String> lines() {
    return reasons.keySet().stream()
        .map(key -> "  " + partition.partition() + " " + KeyArgument.of(key))
        .toList();
  }
}
