package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.PartitionReport;

/** Checks a report's list of differing keys against what consumers of the model's replicas read. */
final class KeyListCheck {
  static final String KEY_NOT_LISTED = "KEY_NOT_LISTED";
  static final String KEY_LISTED_IN_VAIN = "KEY_LISTED_IN_VAIN";

  private final Aftermath aftermath;

  KeyListCheck(Aftermath aftermath) {
    this.aftermath = aftermath;
  }

  /** One entry for each key that is wrongly missing from the list, or wrongly on it. */
  List<String> flaws(PartitionReport partition) {
    Set<String> listed = new TreeSet<>();
    partition
        .background()
        .differingKeys()
        .listed()
        .forEach(each -> listed.add(each.key().bytes().toString()));
    Set<String> mayBeListed = differing(aftermath.replicas(), IsolationLevel.READ_COMMITTED);
    mayBeListed.addAll(differing(aftermath.replicas(), IsolationLevel.READ_UNCOMMITTED));

    List<String> flaws = new ArrayList<>();
    mustBeListed().stream()
        .filter(key -> !listed.contains(key))
        .forEach(key -> flaws.add(KEY_NOT_LISTED));
    listed.stream()
        .filter(key -> !mayBeListed.contains(key))
        .forEach(key -> flaws.add(KEY_LISTED_IN_VAIN));
    return flaws;
  }

  /** The keys on which read_committed consumers of the whole replicas in the ISR disagree. */
  Set<String> mustBeListed() {
    return differing(
        aftermath.replicas().stream()
            .filter(ReplicaState::inSync)
            .filter(replica -> !aftermath.truth().parted().contains(replica.nodeId()))
            .toList(),
        IsolationLevel.READ_COMMITTED);
  }

  /** A value below another replica's log start is no disagreement with that replica. */
  private static Set<String> differing(List<ReplicaState> replicas, IsolationLevel isolation) {
    List<Map<String, Long>> views = replicas.stream().map(r -> values(r, isolation)).toList();
    Set<String> keys = new TreeSet<>();
    for (Map<String, Long> view : views) {
      for (int other = 0; other < views.size(); other++) {
        for (Map.Entry<String, Long> value : view.entrySet()) {
          if (value.getValue() >= replicas.get(other).logStartOffset()
              && !value.getValue().equals(views.get(other).get(value.getKey()))) {
            keys.add(value.getKey());
          }
        }
      }
    }
    return keys;
  }

  /** For each key that a consumer ends with, the offset of its value. */
  private static Map<String, Long> values(ReplicaState replica, IsolationLevel isolation) {
    Map<String, Long> values = new HashMap<>();
    for (ModelRecord record : ConsumerView.of(replica, isolation)) {
      if (record.key() != null) {
        values.compute(record.key(), (key, old) -> record.isTombstone() ? null : record.offset());
      }
    }
    return values;
  }
}
