package org.logdiff.cli.key.cause;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.command.key.GroupOffset;
import org.logdiff.analysis.command.key.GroupOffset.Origin;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.RemovedOffset;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.Write;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.output.json.Names;
import org.logdiff.format.Bytes;

/**
 * The answer for a committed offset that is gone or was reset. No application reads that tombstone.
 */
public final class GroupOffsetWords {
  private GroupOffsetWords() {}

  /** Empty for any other key. */
  public static Optional<Answer> of(
      KeyDiagnosis diagnosis, KeyAnswer facts, List<KeyHistory> histories) {
    StoredKey key = facts.subject();
    long tombstoneOffset = key.tombstone().map(Write::offset).orElse(-1L);
    Optional<Bytes> lastValue =
        histories.stream()
            .filter(each ->
                each.key().equals(key.key().bytes())
                    && each.partition().equals(key.partition().toString()))
            .flatMap(each -> each.replicas().stream())
            .flatMap(each -> each.versions().stream())
            .filter(each ->
                each.offset() < tombstoneOffset
                    && each.outcome() != Explained.Outcome.ABORTED
                    && each.outcome() != Explained.Outcome.OPEN)
            .max(Comparator.comparingLong(KeyHistory.Version::offset))
            .flatMap(KeyHistory.Version::value);
    Optional<GroupOffset> commits = Optional.ofNullable(diagnosis.groupOffsets().get(key));
    return RemovedOffset.of(facts, lastValue)
        .map(removed -> answer(facts, removed, commits))
        .or(() -> commits.flatMap(each -> new ResetWords(each).answer(facts)));
  }

  private static Answer answer(
      KeyAnswer facts, RemovedOffset removed, Optional<GroupOffset> commits) {
    Write tombstone = facts.subject().tombstone().orElseThrow();
    String offset = removed.committed().isPresent() ? " " + removed.committed().getAsLong() : "";
    Origin origin =
        commits
            .map(each -> each.originOf(each.trail().last().orElseThrow(), tombstone.timestampMs()))
            .orElse(Origin.UNKNOWN);
    String fate =
        switch (removed.reason()) {
          case EXPIRED -> "expired";
          case PROBABLY_EXPIRED -> "probably expired";
          case PROBABLY_DELETED -> "was probably deleted";
          case UNKNOWN -> "expired or was deleted";
        };
    Answer answer =
        new Answer(Names.hyphenated(facts.cause()), Optional.of(facts))
            .summary(
                "The group's committed offset%s %s%s, so its consumers start where auto.offset.reset says."
                    .formatted(
                        offset,
                        origin == Origin.DELETED_TOPIC ? "was removed" : fate,
                        tombstone.timestampMs() < 0
                            ? ""
                            : " at " + Times.readable(tombstone.timestampMs())))
            .detail(
                "The coordinator wrote the tombstone at "
                    + AnswerWords.at(facts.subject(), tombstone)
                    + (removed.ageMs() < 0
                        ? "."
                        : ", " + Figures.duration(removed.ageMs()) + " after the last commit."))
            .detail(
                "With auto.offset.reset=latest, the default, the consumers skip the records that they have not read. With earliest, they read everything again.");
    if (origin == Origin.DELETED_TOPIC) {
      return answer.detail(new ResetWords(commits.orElseThrow()).deletedTopic());
    }
    commits.ifPresentOrElse(
        each ->
            new ResetWords(each)
                .advise(
                    "To go on with the first record that the group has not read",
                    each.trail().last().orElseThrow(),
                    tombstone.timestampMs(),
                    answer),
        () ->
            answer.advise(
                "The log no longer has the last commit. To choose the group's position, "
                    + ResetWords.SAVE_AND_RESET
                    + "."));
    if (removed.reason() != RemovedOffset.Reason.EXPIRED) {
      answer.detail(
          "The deletion of the group, of its offsets or of the topic writes the same tombstone.");
    }
    if (removed.reason() != RemovedOffset.Reason.PROBABLY_DELETED) {
      answer.advise(
          "To keep the offsets of idle groups for longer, raise offsets.retention.minutes on the brokers.");
    }
    return answer;
  }
}
