package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.function.Function;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.evidence.words.Words;

/** The words for producing the decided keys, and for the consumers that get them as new events. */
record KeyWriteWords(Subject subject) {
  private static final int NAMED_GROUPS = 20;

  /**
   * Streams restores such a table up to its committed offset, and then processes the tombstones.
   */
  static final String RESTORE_FROM_INPUT =
      "A table without a changelog (topology.optimization) must be restored while a replica leads that did not have the deleted keys, because the others keep the old values until compaction.";

  /** Where no rebuild makes the replicas right, or as the alternative to a rebuild. */
  Advice needed() {
    boolean isAlternative = subject.action().phase() == Phase.REBUILD;
    boolean mayRebuild =
        !isAlternative
            && subject.action().assessments().stream().anyMatch(Assessment::allowsRebuild);
    String title =
        mayRebuild
            ? "Rebuild from a replica that fits the answer, or produce what was decided"
            : "Produce a tombstone or the decided value for each saved key of "
                + subject.partitions();
    return writing(
        new AdviceBuilder(title)
            .sayIf(
                mayRebuild,
                "The answer decides whether any replica of "
                    + subject.partitions()
                    + " is right. If one is, let the script of --plan-script rebuild the others from it, which sends no event to consumers. Otherwise go on here.")
            .sayIf(isAlternative, insteadOfRebuild())
            .say(readers())
            .say(stopStreams()));
  }

  String insteadOfRebuild() {
    return "A rebuild sends no event to consumers. So write only where the cluster allows no rebuild, where no replica has all keys right, or where a few keys differ in a very large partition"
        + (subject.has(Provision.WRITING_IS_QUICKER)
            ? ", as in " + subject.partitions(Provision.WRITING_IS_QUICKER) + "."
            : ".");
  }

  Advice forConsumers() {
    List<String> streams = groups(Downstream::streamsReaders);
    String title =
        subject.targets(Provision.WRITES_ONLY_TOMBSTONES).size() < subject.targets().size()
            ? "wrong data, produce the right records"
            : isOneKey()
                ? "the deleted key, produce a tombstone for it"
                : "deleted keys, produce tombstones for those";
    return writing(
        new AdviceBuilder("If consumers have stored " + title)
            .say(
                "Skip this step only if no consumer or mirror, with or without a group, keeps a copy of "
                    + subject.partitions()
                    + ". "
                    + readers())
            .say(
                streams.isEmpty()
                    ? "Have any Kafka Streams application restore its stores first, or its aggregates count each deletion twice."
                    : "Wait until "
                        + ApplicationWords.streamsApplications(streams)
                        + (streams.size() == 1 ? " has" : " have")
                        + " restored all stores, or aggregates count each deletion twice.")
            .say(new ApplicationWords(subject).unsearched()));
  }

  /** A restore forwards nothing, so a tombstone for a restored key is subtracted a second time. */
  String stopStreams() {
    List<String> streams = groups(Downstream::streamsReaders);
    return "First stop "
        + (streams.isEmpty()
            ? "any Kafka Streams application that reads " + subject.topics()
            : ApplicationWords.streamsApplications(streams))
        + ", or its aggregates can count a deletion twice. The application may run again when its changelogs are repaired too, and its directory is moved out of each state.dir. "
        + RESTORE_FROM_INPUT;
  }

  private Advice writing(AdviceBuilder advice) {
    return advice
        .say(
            subject.checks(
                Precondition.DISPUTED_VALUES_SAVED,
                Precondition.KEYS_DECIDED,
                Precondition.SAME_TOPIC_ID,
                Precondition.ALL_REPLICAS_IN_ISR))
        .say(
            "Produce each key's right value or tombstone. Run the command without --execute first, which only shows what it would write. Producers can keep running: keys written since are skipped.",
            new KeyRepairWords(subject)
                .keysCommand(
                    true, subject.action().preconditions().contains(Precondition.KEYS_DECIDED)))
        .toUndo(
            "Only if the diagnosis was wrong, undo the repair of the keys. This brings back the values that the plan calls deleted or aborted. Keys written since are skipped.",
            new KeyRepairWords(subject).undoCommand())
        .risk(
            "Consumers get new events, which nobody can take back."
                + (subject.has(Provision.RESTS_ON_STATEMENT)
                    ? " If your statement is false, this can delete keys that should exist."
                    : ""));
  }

  private String readers() {
    List<String> groups = groups(Downstream::readers);
    return groups.isEmpty()
        ? "The evidence shows no group that reads " + subject.topics() + "."
        : (groups.size() == 1 ? "The group " : "The groups ")
            + Words.some(groups, NAMED_GROUPS)
            + " will get these records.";
  }

  private List<String> groups(Function<Downstream, List<String>> which) {
    return subject.targets().stream()
        .flatMap(target -> which.apply(target.assessment().disputes().downstream()).stream())
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isOneKey() {
    return new KeyRepairWords(subject).keys() == 1;
  }
}
