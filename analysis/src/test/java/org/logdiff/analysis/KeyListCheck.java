package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.InternalEntries;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.PartitionReport;

/** Checks a report's list of differing keys against what consumers of the model's replicas read. */
final class KeyListCheck {
  /** How the list can be inexact. */
  enum Flaw {
    KEY_NOT_LISTED,

    /** All replicas are equally far, and consumers of both isolation levels agree on the key. */
    KEY_LISTED_IN_VAIN
  }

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
        .forEach(each -> listed.add(InternalEntries.keyText(each.key().bytes())));
    Set<String> mayBeListed = differing(aftermath.replicas(), IsolationLevel.READ_COMMITTED);
    mayBeListed.addAll(differing(aftermath.replicas(), IsolationLevel.READ_UNCOMMITTED));

    List<Flaw> flaws = new ArrayList<>();
    for (String key : mustBeListed()) {
      if (!listed.contains(key)) {
        flaws.add(Flaw.KEY_NOT_LISTED);
      }
    }
    // The list also has what a lagging replica, or one with a stuck transaction, is going to serve.
    if (areEquallyFar(aftermath.replicas())) {
      listed.removeAll(mayBeListed);
      listed.forEach(key -> flaws.add(Flaw.KEY_LISTED_IN_VAIN));
    }
    return flaws.stream().map(Flaw::name).toList();
  }

  private static boolean areEquallyFar(List<ReplicaState> replicas) {
    return replicas.stream()
            .map(replica -> List.of(replica.logEndOffset(), replica.lastStableOffset()))
            .distinct()
            .count()
        == 1;
  }

  private List<ReplicaState> wholeInSync() {
    return aftermath.replicas().stream()
        .filter(ReplicaState::inSync)
        .filter(replica -> !aftermath.truth().parted().contains(replica.nodeId()))
        .toList();
  }

  /** The keys on which read_committed consumers of the whole replicas in the ISR disagree. */
  Set<String> mustBeListed() {
    return differing(wholeInSync(), IsolationLevel.READ_COMMITTED);
  }

  /** A value below another replica's log start is no disagreement with that replica. */
  private static Set<String> differing(List<ReplicaState> replicas, IsolationLevel isolation) {
    List<Map<String, ModelRecord>> views =
        replicas.stream().map(r -> values(r, isolation)).toList();
    Set<String> keys = new TreeSet<>();
    for (Map<String, ModelRecord> view : views) {
      for (int other = 0; other < views.size(); other++) {
        for (Map.Entry<String, ModelRecord> value : view.entrySet()) {
          if (value.getValue().offset() >= replicas.get(other).logStartOffset()
              && !value.getValue().equals(views.get(other).get(value.getKey()))) {
            keys.add(value.getKey());
          }
        }
      }
    }
    return keys;
  }

  /** For each key that a consumer ends with, the record of its value. */
  private static Map<String, ModelRecord> values(ReplicaState replica, IsolationLevel isolation) {
    Map<String, ModelRecord> values = new HashMap<>();
    for (ModelRecord record : ConsumerView.of(replica, isolation)) {
      if (record.key() != null) {
        values.compute(record.key(), (key, old) -> record.isTombstone() ? null : record);
      }
    }
    return values;
  }
}
