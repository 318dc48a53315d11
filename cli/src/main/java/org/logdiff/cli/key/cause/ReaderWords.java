package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.deletion.KeyDiagnosis;
import org.logdiff.analysis.deletion.TopicFacts;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.witness.group.CommittedOffsets;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.privacy.Shown;

/** The answer for a key without a record: who may have missed its tombstone. */
public final class ReaderWords {
  private static final int MOST_NAMED = 4;

  private ReaderWords() {}

  /**
   * @param isComplete whether all selected records were read and decoded
   */
  public static Answer of(KeyDiagnosis diagnosis, int replicas, boolean isComplete) {
    List<TopicFacts.Searched> withGaps = diagnosis.mayHaveLostTombstones();
    String none =
        "No record with this key in %s, so a consumer that starts now gets nothing for it%s"
            .formatted(
                Phrases.count(replicas, "replica", "replicas"),
                isComplete ? "" : " (as far as the records could be read)");
    Answer answer =
        new Answer(withGaps.isEmpty() ? "no-record" : "tombstone-may-be-gone", Optional.empty());
    if (withGaps.isEmpty()) {
      limits(diagnosis.topics(), answer);
      return answer.summary(none + ".");
    }
    answer.summary(
        none
            + ", but a store or consumer still has the key if it stopped before the tombstone and came back after compaction.");
    for (TopicFacts.Searched each : withGaps.stream().limit(MOST_NAMED).toList()) {
      long offset = each.lastExpiredGap();
      answer.detail(
          "In %s, tombstones up to offset %d may be gone. A store or consumer that stopped below offset %d can keep deleted keys.%s"
              .formatted(
                  Shown.partition(each.partition()),
                  offset,
                  offset + 1,
                  groups(diagnosis.groupsNotPast(each, offset))
                      .map(behind -> " That applies now to " + behind + ".")
                      .orElse("")));
    }
    if (withGaps.size() > MOST_NAMED) {
      answer.detail(
          "Tombstones may also be gone from %s. Name the topic or the partition with -t or -p, or see --json."
              .formatted(
                  Phrases.count(
                      withGaps.size() - MOST_NAMED, "more partition", "more partitions")));
    }
    answer.detail(
        diagnosis.groups().isEmpty()
            ? "The groups' offsets were not read. Compare them with that offset: kafka-consumer-groups.sh --describe --all-groups"
            : "logdiff cannot name a group that has caught up since, or a reader that commits no offsets, such as a Kafka Streams store.");
    limits(diagnosis.topics(), answer);
    return advise(diagnosis, answer);
  }

  private static Answer advise(KeyDiagnosis diagnosis, Answer answer) {
    List<Boolean> areChangelogs =
        diagnosis.topics().stream()
            .filter(
                topic ->
                    topic.partitions().stream()
                        .anyMatch(diagnosis.mayHaveLostTombstones()::contains))
            .map(TopicFacts::isChangelog)
            .toList();
    if (areChangelogs.contains(true)) {
      answer.advise(
          "If a Kafka Streams instance still has the key, stop it, move its application's folder out of state.dir, and start it. It then restores its stores from the changelogs. Keep the folder if a store has no changelog.");
    }
    if (areChangelogs.contains(false)) {
      answer.advise(
          "If a consumer still has the key, let it read the topic from the beginning into an empty store. Resetting its offsets alone does not remove the key.");
    }
    return answer.advise(
        "Set delete.retention.ms above the longest time for which a reader may be down.");
  }

  /** As in {@code groups audit (at offset 3) and billing (at offset 7)}; empty for none. */
  static Optional<String> groups(List<CommittedOffsets.Commit> commits) {
    List<String> names =
        commits.stream()
            .map(each -> Shown.group(each.group()) + " (at offset " + each.offset() + ")")
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of((names.size() == 1 ? "group " : "groups ") + Words.some(names, MOST_NAMED));
  }

  /** Says what the answer had to do without. */
  static void limits(List<TopicFacts> topics, Answer answer) {
    List<String> partial =
        topics.stream()
            .filter(topic -> topic.unsearched() > 0)
            .map(
                topic ->
                    "%d of the %d partitions of %s"
                        .formatted(
                            topic.partitions().size(),
                            topic.counts().now(),
                            Shown.topic(topic.name())))
            .toList();
    if (!partial.isEmpty()) {
      answer.detail(
          "The search covered only %s. The others may have records of this key."
              .formatted(Words.some(partial, MOST_NAMED)));
    }
    topics.stream()
        .flatMap(topic -> topic.unread().stream())
        .findFirst()
        .ifPresent(
            why ->
                answer.detail("Records that were not read may change this answer: " + why + "."));
  }
}
