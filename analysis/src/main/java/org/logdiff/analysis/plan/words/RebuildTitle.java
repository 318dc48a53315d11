package org.logdiff.analysis.plan.words;

import java.util.List;
import org.logdiff.analysis.plan.Precondition;
import org.logdiff.analysis.plan.Provision;
import org.logdiff.analysis.plan.Target;

/**
 * The title of a rebuild. It is all that the first screen shows, so it has the step's condition.
 */
record RebuildTitle(Subject subject) {

  String on(String brokers) {
    String rebuild = "rebuild " + subject.partitions() + " on " + brokers;
    List<Target> all = subject.targets();
    List<Target> unproven = subject.targets(Provision.RESTS_ON_OWNERS_ANSWER);
    String condition = "the answer proves " + (unproven.size() == 1 ? "it" : "them") + " wrong";
    if (unproven.size() == all.size()) {
      return "If " + condition + ", " + rebuild;
    }
    if (!unproven.isEmpty()) {
      return "After the answer, "
          + rebuild
          + " (%d %s only if proven wrong)"
              .formatted(unproven.size(), unproven.size() == 1 ? "replica" : "replicas");
    }
    if (anyRequires(all, Precondition.KEYS_DECIDED)) {
      return "After the answer, " + rebuild;
    }
    // Where only this replica was examined, it may be the best one.
    return anyRequires(all, Precondition.SOURCE_COMPARED)
        ? "If another replica is correct, " + rebuild
        : "Rebuild " + subject.partitions() + " on " + brokers;
  }

  private static boolean anyRequires(List<Target> targets, Precondition precondition) {
    return targets.stream().anyMatch(each -> each.preconditions().contains(precondition));
  }
}
