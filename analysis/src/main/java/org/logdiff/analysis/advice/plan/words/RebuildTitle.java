package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.evidence.words.Figures;

/**
 * The title of a rebuild. It is all that the first screen shows, so it has the step's condition.
 */
record RebuildTitle(Subject subject) {

  String on(String brokers) {
    int some = someUnproven();
    return of(subject.partitions(), brokers)
        + (some == 0
            ? ""
            : " (%d %s only if proven wrong)".formatted(some, some == 1 ? "replica" : "replicas"));
  }

  /** Without the way in which the rebuild is done. */
  String inShort(String brokers) {
    long count = subject.targets().stream().map(Target::partition).distinct().count();
    return of(
        someUnproven() == 0 && !areSomeUnconfirmed()
            ? subject.partitions()
            : "up to " + Figures.count(count, "partition"),
        brokers);
  }

  /** Whether the faults of some partitions await a check, and those of others do not. */
  private boolean areSomeUnconfirmed() {
    return subject.targets().stream().map(Target::awaitsConfirmation).distinct().count() > 1;
  }

  private String of(String partitions, String brokers) {
    String rebuild = "rebuild " + partitions + " on " + brokers;
    List<Target> all = subject.targets();
    int unproven = subject.targets(Provision.RESTS_ON_OWNERS_ANSWER).size();
    if (unproven == all.size()) {
      return "If the answer proves " + subject.one("it", "them") + " wrong, " + rebuild;
    }
    if (unproven > 0 || anyRequires(all, Precondition.KEYS_DECIDED)) {
      return "After the answer, " + rebuild;
    }
    if (anyRequires(all, Precondition.FAULT_CONFIRMED) && !areSomeUnconfirmed()) {
      return "If the fault is confirmed, " + rebuild;
    }
    // Where only this replica was examined, it may be the best one.
    return anyRequires(all, Precondition.SOURCE_COMPARED)
        ? "If another replica is correct, " + rebuild
        : "Rebuild " + partitions + " on " + brokers;
  }

  /** For a step that only prepares such a rebuild. */
  static String afterAnswer(String title) {
    return "If the answer proves the leader wrong, " + PlanWords.asClause(title);
  }

  /** How many replicas wait for the answer to prove them wrong; 0 if all of them do. */
  private int someUnproven() {
    int unproven = subject.targets(Provision.RESTS_ON_OWNERS_ANSWER).size();
    return unproven == subject.targets().size() ? 0 : unproven;
  }

  private static boolean anyRequires(List<Target> targets, Precondition precondition) {
    return targets.stream().anyMatch(each -> each.preconditions().contains(precondition));
  }
}
