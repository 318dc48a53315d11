package org.logdiff.analysis.plan.words;

import java.util.List;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;

/** The words for replicas that were not compared. */
record UnseenWords(Subject subject) {
  static final String OTHER_DIRS = "OTHER_DIR...";

  /** For a partition whose assignment has more replicas. */
  Advice give() {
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
            "A replica that was not compared may be correct, and the others can then be rebuilt from it. "
                + placeholder(),
            Command.comparison()
                .onOtherCopies()
                .and(OTHER_DIRS)
                .andPartitions(subject.targets().size() == 1 ? subject.directories() : List.of()))
        .say(
            "No step here repairs "
                + subject.one("that partition", "those partitions")
                + ". If the files are lost for good, repeat this run with --cannot-answer: that plan can lose data.")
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
            "No given replica is known to be correct. Another replica may be, and the repair is then a rebuild from that replica. This lists the replicas.",
            KafkaTools.WITH_VARIABLES.describe(subject.topicNames()))
        .say(
            "Give that output to the comparison with --config. If there is no other replica, go on here.")
        .build();
  }

  String placeholder() {
    boolean isSlim = subject.action().assessments().stream().anyMatch(Assessment::isOfSlimCopy);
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
