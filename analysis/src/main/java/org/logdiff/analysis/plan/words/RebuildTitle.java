package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.plan.Precondition;
import org.logdiff.analysis.plan.Provision;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.report.Words;

/**
 * The title of a rebuild. It is all that the first screen shows, so it has the step's condition.
 */
record RebuildTitle(Subject subject) {
  private static final int MOST_NAMED = 20;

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
        someUnproven() == 0 && someUnconfirmed().isEmpty()
            ? subject.partitions()
            : "up to " + count + (count == 1 ? " partition" : " partitions"),
        brokers);
  }

  /** For the instructions; empty unless an answer or a check may spare some of the replicas. */
  String condition() {
    List<String> sentences = new ArrayList<>();
    if (someUnproven() > 0) {
      sentences.add(
          "Rebuild "
              + subject.partitions(Provision.RESTS_ON_OWNERS_ANSWER)
              + " only if the answer proves "
              + subject.broker()
              + " wrong there.");
    }
    if (!someUnconfirmed().isEmpty()) {
      sentences.add(
          "Rebuild "
              + Words.some(someUnconfirmed(), MOST_NAMED)
              + " only where the fault is confirmed on the broker.");
    }
    return String.join(" ", sentences);
  }

  /** The partitions whose fault may be only in the copy; empty if that holds for all. */
  private List<String> someUnconfirmed() {
    List<Target> doubted =
        subject.targets().stream()
            .filter(each -> each.preconditions().contains(Precondition.FAULT_CONFIRMED))
            .toList();
    return doubted.size() == subject.targets().size()
        ? List.of()
        : doubted.stream().map(Target::partition).distinct().toList();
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
    if (anyRequires(all, Precondition.FAULT_CONFIRMED) && someUnconfirmed().isEmpty()) {
      return "If the fault is confirmed, " + rebuild;
    }
    // Where only this replica was examined, it may be the best one.
    return anyRequires(all, Precondition.SOURCE_COMPARED)
        ? "If another replica is correct, " + rebuild
        : "Rebuild " + partitions + " on " + brokers;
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
