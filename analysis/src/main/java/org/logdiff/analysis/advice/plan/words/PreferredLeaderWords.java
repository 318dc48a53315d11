package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Precondition.COMPARISON_CLEAN;
import static org.logdiff.analysis.advice.plan.Provision.CORRECT_REPLICA_ORDER;
import static org.logdiff.analysis.advice.plan.Provision.ONLY_ELECT_PREFERRED_LEADER;
import static org.logdiff.analysis.advice.plan.Provision.PREFERRED_LEADER_IS_UNSEEN;

import java.util.List;
import org.logdiff.analysis.advice.plan.Target;

/** The words for handing the leadership back after a repair. */
record PreferredLeaderWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  Advice restore() {
    AdviceBuilder advice =
        new AdviceBuilder("Restore the preferred " + subject.one("leader", "leaders"))
            .say(subject.checks(COMPARISON_CLEAN));
    List<Target> inOldOrder = subject.targets(ONLY_ELECT_PREFERRED_LEADER);
    List<Target> reordered =
        subject.targets().stream().filter(each -> !inOldOrder.contains(each)).toList();
    if (!reordered.isEmpty()) {
      restoreOrder(reordered, advice);
    }
    if (!inOldOrder.isEmpty()) {
      onlyElect(inOldOrder, advice);
    }
    return advice.build();
  }

  private void restoreOrder(List<Target> targets, AdviceBuilder advice) {
    String file = "original.json";
    String unknown = subject.partitions(CORRECT_REPLICA_ORDER);
    List<Target> unseen = withUnseenLeader(targets);
    List<Target> seen = targets.stream().filter(each -> !unseen.contains(each)).toList();
    advice.say(
        "Restore the order of the replicas, and elect the preferred "
            + subject.one("leader.", "leaders.")
            + (unknown.isEmpty()
                ? ""
                : " The first reassignment has printed that of "
                    + unknown
                    + "; fill the empty list with it.")
            + (seen.isEmpty() ? " " + ifCompared(unseen) : ""),
        commands(seen.isEmpty() ? unseen : seen, file));
    if (!seen.isEmpty() && !unseen.isEmpty()) {
      advice.say(ifCompared(unseen), commands(unseen, "other-" + file));
    }
  }

  /** The other way to rebuild does change the order, so the plan says how to restore it then. */
  private void onlyElect(List<Target> targets, AdviceBuilder advice) {
    String file = "preferred.json";
    String partitions = subject.partitions(ONLY_ELECT_PREFERRED_LEADER);
    List<Target> unseen = withUnseenLeader(targets);
    advice
        .say(
            "Hand the leadership of %s back. %s"
                .formatted(partitions, unseen.isEmpty() ? "" : ifCompared(unseen)),
            commands(targets, file).getFirst(),
            TOOLS.electPreferred(file))
        .ifFails(
            "If you have rebuilt %s by reassignment, the order of the replicas has changed. Restore it, and elect again."
                .formatted(partitions),
            TOOLS.reassign(file),
            TOOLS.electPreferred(file));
  }

  private List<Target> withUnseenLeader(List<Target> targets) {
    return subject.targets(PREFERRED_LEADER_IS_UNSEEN).stream().filter(targets::contains).toList();
  }

  private String ifCompared(List<Target> unseen) {
    return "The preferred leader of "
        + subject.partitions(unseen::contains)
        + " was not compared, and may be wrong too. Run these commands only if the new comparison has included that broker.";
  }

  private static List<Command> commands(List<Target> targets, String file) {
    return RebuildWords.reassign(
        targets, file, target -> target.leaders().assigned(), TOOLS.electPreferred(file));
  }
}
