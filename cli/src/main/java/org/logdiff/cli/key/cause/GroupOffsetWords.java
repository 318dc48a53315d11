package org.logdiff.cli.key.cause;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.cleaner.obstacle.Figures;
import org.logdiff.analysis.deletion.KeyAnswer;
import org.logdiff.analysis.deletion.RemovedOffset;
import org.logdiff.analysis.deletion.StoredKey;
import org.logdiff.analysis.deletion.Write;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.text.Times;
import org.logdiff.format.Bytes;

/** The answer for a committed offset that is gone. No application reads that tombstone. */
public final class GroupOffsetWords {
  private GroupOffsetWords() {}

  /** Empty for any other key. */
  public static Optional<Answer> of(KeyAnswer facts, List<KeyHistory> histories) {
    StoredKey key = facts.subject();
    long tombstoneOffset = key.tombstone().map(Write::offset).orElse(-1L);
    Optional<Bytes> lastValue =
        histories.stream()
            .filter(
                each ->
                    each.key().equals(key.key().bytes())
                        && each.partition().equals(key.partition().toString()))
            .flatMap(each -> each.replicas().stream())
            .flatMap(each -> each.versions().stream())
            .filter(
                each ->
                    each.offset() < tombstoneOffset
                        && each.outcome() != Explained.Outcome.ABORTED
                        && each.outcome() != Explained.Outcome.OPEN)
            .max(Comparator.comparingLong(KeyHistory.Version::offset))
            .flatMap(KeyHistory.Version::value);
    return RemovedOffset.of(facts, lastValue).map(removed -> answer(facts, removed));
  }

  private static Answer answer(KeyAnswer facts, RemovedOffset removed) {
    Write tombstone = facts.subject().tombstone().orElseThrow();
    String offset = removed.committed().isPresent() ? " " + removed.committed().getAsLong() : "";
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
                        fate,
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
                "With auto.offset.reset=latest, the default, the consumers skip the records that they have not read. With earliest, they read everything again.")
            .advise(
                offset.isEmpty()
                    ? "Stop the group's consumers, and choose their position with kafka-consumer-groups.sh --reset-offsets. The log no longer has the last commit."
                    : "To go on where the group stopped, stop its consumers, and run kafka-consumer-groups.sh --reset-offsets --to-offset"
                        + offset
                        + " for this partition.");
    if (removed.reason() != RemovedOffset.Reason.EXPIRED) {
      answer.detail(
          "The deletion of the group, of its offsets or of the topic writes the same tombstone. If the topic was created again, the old offset does not fit it.");
    }
    if (removed.reason() != RemovedOffset.Reason.PROBABLY_DELETED) {
      answer.advise(
          "To keep the offsets of idle groups for longer, raise offsets.retention.minutes on the brokers.");
    }
    return answer;
  }
}
