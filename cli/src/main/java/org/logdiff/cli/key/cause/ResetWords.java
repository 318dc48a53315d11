package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.command.key.CommitTrail;
import org.logdiff.analysis.command.key.GroupOffset;
import org.logdiff.analysis.command.key.GroupOffset.Origin;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.Write;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.output.json.Names;
import org.logdiff.format.internal.OffsetCommitRecord;
import org.logdiff.format.privacy.Shown;

/** The answer for a committed offset that was removed, went back, or fell below the log start. */
record ResetWords(GroupOffset offset) {
  /** The group may have committed since the evidence was read, and a reset overwrites that. */
  static final String SAVE_AND_RESET =
      "stop its consumers, save the output of kafka-consumer-groups.sh --describe, and run that tool with --reset-offsets --execute";

  /** Empty if the commits show nothing of the kind, or the key has a graver cause. */
  Optional<Answer> answer(KeyAnswer facts) {
    OffsetCommitRecord last = offset.trail().last().orElseThrow();
    List<CommitTrail.Step> resets = offset.resets();
    boolean isOvertaken = 0 <= last.offset() && last.offset() < offset.logStartOffset();
    if ((facts.cause() != KeyCause.WRITTEN_AGAIN && facts.cause() != KeyCause.NO_TOMBSTONE)
        || (resets.isEmpty() && !isOvertaken)) {
      return Optional.empty();
    }
    Answer answer = new Answer(Names.hyphenated(facts.cause()), Optional.of(facts));
    if (isOvertaken) {
      answer.summary(
          "The group's committed offset %d for %s is below the log start offset %d, so its consumers start where auto.offset.reset says."
              .formatted(last.offset(), shownName(), offset.logStartOffset()));
    } else {
      explain(resets.get(0), answer.summary(sentence(resets.get(0))));
    }
    resets.stream().skip(isOvertaken ? 0 : 1).map(this::sentence).forEach(answer::detail);
    return Optional.of(
        answer.detail(
            "The latest commit is offset %d, at %s."
                .formatted(last.offset(), Times.readable(last.commitTimestampMs()))));
  }

  private String sentence(CommitTrail.Step step) {
    long from = step.from().offset();
    long to = step.to().offset();
    String at = Times.readable(step.to().commitTimestampMs());
    if (step.tombstone().isPresent()) {
      return "The group's committed offset %d for %s %s at %s, and its next commit was offset %d at %s."
          .formatted(
              from,
              shownName(),
              originOf(step) == Origin.DELETED_TOPIC ? "was removed" : "expired or was deleted",
              Times.readable(replacedMs(step)),
              to,
              at);
    }
    return to < from
        ? "The group's committed offset for %s went back from %d to %d at %s."
            .formatted(shownName(), from, to, at)
        : "The group's committed offset for %s went from %d to %d at %s, and %d is below the present log start offset %d."
            .formatted(shownName(), from, to, at, from, offset.logStartOffset());
  }

  private void explain(CommitTrail.Step step, Answer answer) {
    long from = step.from().offset();
    long to = step.to().offset();
    answer.detail(
        "Offset %d was committed at %s."
            .formatted(from, Times.readable(step.from().commitTimestampMs())));
    if (originOf(step) == Origin.DELETED_TOPIC) {
      answer.detail(deletedTopic());
    } else if (to < from) {
      answer.detail(
          "A consumer that goes on from there gets offsets %d to %d again%s. The log does not show who made the commit."
              .formatted(
                  to,
                  from - 1,
                  step.tombstone().isPresent() && originOf(step) == Origin.UNKNOWN
                      ? ", unless the topic was created again"
                      : ""));
    } else {
      long readable = Math.min(to, Math.max(from, offset.logStartOffset()));
      answer.detail(
          "If the consumers were reset with auto.offset.reset=latest, the default, they skipped records within offsets %d to %d. The commits do not show what they read."
              .formatted(from, to - 1));
      if (readable > from) {
        answer.detail(
            "Offsets %d to %d are deleted".formatted(from, readable - 1)
                + (readable < to
                    ? ", and offsets %d to %d can still be read.".formatted(readable, to - 1)
                    : "."));
      }
      if (readable < to) {
        advise(
            "If the group has skipped these records, and may get all later ones a second time",
            step.from(),
            replacedMs(step),
            answer);
      }
    }
  }

  /** Offers the way back to an old commit, but only if that is known to be of the present topic. */
  void advise(String purpose, OffsetCommitRecord commit, long replacedMs, Answer answer) {
    if (offset.originOf(commit, replacedMs) == Origin.THIS_TOPIC) {
      answer.advise(
          "%s, %s --to-offset %d for this partition."
              .formatted(
                  purpose, SAVE_AND_RESET, Math.max(commit.offset(), offset.logStartOffset())));
    } else {
      answer.advise(
          "Before you move the group, find out whether the topic was created again after %s, because the old offset would skip records of a new topic.%s"
              .formatted(
                  Times.readable(commit.commitTimestampMs()),
                  offset.topics().isEmpty()
                      ? " A log dir with __cluster_metadata can show that."
                      : ""));
    }
  }

  String deletedTopic() {
    return offset.doesTopicExist()
        ? "The metadata log shows that the topic was deleted and created again. The old offset belongs to the deleted topic, and would skip records of the new one."
        : "The metadata log shows that the topic was deleted.";
  }

  private Origin originOf(CommitTrail.Step step) {
    return offset.originOf(step.from(), replacedMs(step));
  }

  private static long replacedMs(CommitTrail.Step step) {
    return step.tombstone().map(Write::timestampMs).orElse(step.to().commitTimestampMs());
  }

  private String shownName() {
    return Shown.partition(offset.partition());
  }
}
