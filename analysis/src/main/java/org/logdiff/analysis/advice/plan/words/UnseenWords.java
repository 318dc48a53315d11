package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.words.Words;

/** The words for replicas that were not compared. */
record UnseenWords(Subject subject) {
  static final String OTHER_DIRS = "OTHER_DIR...";

  /** For a partition whose assignment has more replicas. */
  Advice give() {
    List<String> awaitingLeader =
        subject.action().assessments().stream()
            .filter(each ->
                each.isLeaderUnseen()
                    && each.keyRepair().filter(repair -> repair.rebuilt().isEmpty()).isEmpty())
            .map(Assessment::partition)
            .toList();
    return new AdviceBuilder(
            "Compare again with "
                + brokers()
                + "; the repair of "
                + subject.partitions()
                + " depends on it")
        .inShort(
            "Compare again with " + brokers(),
            "The repair of " + subject.partitions() + " depends on it.")
        .say(
            (isAny(each -> each.restsOnSilence(each.sources()))
                    ? "Only one replica's word speaks for changing some keys. If a replica that was not compared confirms the change, nobody has to decide those keys. "
                    : "A replica that was not compared may be correct, and the others can then be rebuilt from it. ")
                + placeholder(),
            Command.comparison()
                .onOtherCopies()
                .and(OTHER_DIRS)
                .andPartitions(subject.targets().size() == 1 ? subject.directories() : List.of()))
        .say(
            "No step here repairs "
                + subject.one("that partition", "those partitions")
                + "."
                + (awaitingLeader.size() == subject.targets().size()
                    ? ""
                    : " If the files are lost for good, repeat this run with --cannot-answer: that plan can lose data."))
        .sayIf(
            !awaitingLeader.isEmpty(),
            "The leader of "
                + Words.some(awaitingLeader, 3)
                + " was not compared. It may be the only correct replica, and a rebuild would copy it, so no plan rebuilds a replica or moves the leadership without it. If you cannot get its files, compare the running cluster with --bootstrap-server. If that broker has failed since, compare new copies, which show the new leader.")
        .build();
  }

  /** For a partition that may have more replicas. */
  Advice find() {
    return new AdviceBuilder(
            "If "
                + subject.partitions()
                + subject.one(" has", " have")
                + " more replicas than these, compare them all")
        .say(
            "The given replicas do not prove what is correct. Another replica may, and the repair is then a rebuild without a question. This lists the replicas.",
            KafkaTools.WITH_VARIABLES.describe(subject.topicNames()))
        .say(
            "Give that output to the comparison with --config. If there is no other replica, go on here.")
        .build();
  }

  private boolean isAny(Predicate<Assessment> test) {
    return subject.action().assessments().stream().anyMatch(test);
  }

  String placeholder() {
    boolean isSlim = isAny(Assessment::isOfSlimCopy);
    return "For %s give %s of %s."
        .formatted(OTHER_DIRS, isSlim ? "slim copies" : "the log dirs", brokers());
  }

  /** As in {@code brokers 2 and 5}. */
  String brokers() {
    List<Broker> brokers =
        subject.targets().stream()
            .flatMap(target -> target.assessment().unseen().brokers().stream())
            .distinct()
            .toList();
    return brokers.isEmpty() ? "the other brokers" : Subject.together(brokers);
  }
}
