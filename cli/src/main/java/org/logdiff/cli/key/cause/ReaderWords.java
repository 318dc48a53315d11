package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.witness.CommittedOffsets;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.privacy.Shown;

/**
 * The answer for a key without a record: who may have missed its tombstone, or have its last value.
 */
public final class ReaderWords {
  private static final int MOST_NAMED = 4;
  private static final String KEEP_TOMBSTONES =
      "Set delete.retention.ms above the longest time for which a reader may be down.";

  /** What is known of the replicas from which a reader would fill its store again. */
  public enum Logs {
    WHOLE_AND_EQUAL,
    NOT_COMPARED,
    /** They differ, a replica was not given, or a part of them could not be examined. */
    IN_DOUBT,
    /** The only given replica has a fault, so it may have lost the key's value. */
    NOT_WHOLE
  }

  private ReaderWords() {}

  /**
   * @param isComplete whether all selected records were read and decoded
   */
  public static Answer of(KeyDiagnosis diagnosis, int replicas, boolean isComplete, Logs logs) {
    List<TopicFacts.Searched> withGaps = diagnosis.mayHaveLostTombstones();
    String none =
        "No record with this key in %s, so a consumer that starts now gets nothing for it%s"
            .formatted(
                Figures.count(replicas, "replica"),
                isComplete ? "" : " (as far as the records could be read)");
    if (withGaps.isEmpty()) {
      Answer answer = new Answer("no-record", Optional.empty());
      limits(diagnosis.topics(), answer);
      return answer.summary(none + ".");
    }
    if (!diagnosis.mayHaveLostValues().isEmpty()) {
      return ofDeletedRecords(diagnosis, none);
    }
    Answer answer =
        logs == Logs.NOT_WHOLE
            ? new Answer("value-may-be-gone", Optional.empty())
                .summary(
                    none
                        + ". The log is not whole, so a store that still has the key may have the last copy.")
            : new Answer("tombstone-may-be-gone", Optional.empty())
                .summary(
                    none
                        + ", but a store or consumer still has the key if it stopped before the tombstone and came back after compaction.");
    removedTombstones(diagnosis, withGaps, answer);
    limits(diagnosis.topics(), answer);
    return switch (logs) {
      case WHOLE_AND_EQUAL -> adviseReload(diagnosis, answer);
      case NOT_COMPARED ->
          adviseReload(
              diagnosis,
              answer.advise(
                  "If the topic has several replicas, compare all of them with logdiff first. Change no store unless they are consistent, because a store may have the last copy of a live key."));
      case IN_DOUBT, NOT_WHOLE ->
          answer
              .advise(
                  "Keep the stores, and let no consumer read the topic again from the beginning yet: it could lose live keys, or get deleted ones back.")
              .advise(
                  "Compare all replicas with logdiff, and follow its plan. Then look at the key again.");
    };
  }

  /** A store that is filled again from such a topic loses every key whose value has expired. */
  private static Answer ofDeletedRecords(KeyDiagnosis diagnosis, String none) {
    List<TopicFacts.Searched> cut = diagnosis.mayHaveLostValues();
    List<TopicFacts> topics = diagnosis.topicsOf(cut);
    Answer answer =
        new Answer("value-may-be-gone", Optional.empty())
            .summary(
                none
                    + ". Retention may have deleted its latest value, so a store that still has the key may have the last copy.")
            .detail(
                "Retention or DeleteRecords has deleted all records below %s, latest values too. The files do not show whether the key had a tombstone."
                    .formatted(
                        Words.some(
                            cut.stream()
                                .map(each ->
                                    "offset %d of %s"
                                        .formatted(
                                            each.startOffset(), Shown.partition(each.partition())))
                                .toList(),
                            MOST_NAMED)));
    List<TopicFacts> expiring = topics.stream().filter(ReaderWords::mayExpire).toList();
    expiring.stream().limit(MOST_NAMED).map(ReaderWords::retention).forEach(answer::detail);
    List<TopicFacts.Searched> compacted =
        diagnosis.mayHaveLostTombstones().stream()
            .filter(each -> each.lastExpiredGap() >= each.startOffset())
            .toList();
    if (!compacted.isEmpty()) {
      removedTombstones(diagnosis, compacted, answer);
    }
    limits(diagnosis.topics(), answer);
    answer
        .advise(
            "If a store or consumer still has the key, save its value, and do not wipe or restore that store: the topic cannot bring back the expired values of this key or of others.")
        .advise(
            "Ask the application's owner whether the key should exist. Then have the application write the saved value again, or delete the key again.");
    if (!expiring.isEmpty()) {
      answer.advise(
          "If the latest values must stay, set cleanup.policy=compact, or raise retention.ms and retention.bytes.");
    }
    return compacted.isEmpty() ? answer : answer.advise(KEEP_TOMBSTONES);
  }

  private static boolean mayExpire(TopicFacts topic) {
    return topic.config().isDeleted() || !topic.config().value(ConfigKey.CLEANUP_POLICY).isKnown();
  }

  private static String retention(TopicFacts topic) {
    ReplicaConfig config = topic.config();
    if (!config.value(ConfigKey.CLEANUP_POLICY).isKnown()) {
      return "The cleanup.policy of %s is not known. Retention applies if it includes delete."
          .formatted(Shown.topic(topic.name()));
    }
    return "Retention applies to %s, which has %s."
        .formatted(
            Shown.topic(topic.name()),
            Words.and(
                Stream.of(
                        ConfigKey.CLEANUP_POLICY, ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES)
                    .map(config::value)
                    .filter(ConfigValue::isKnown)
                    .map(ConfigValue::readable)
                    .toList()));
  }

  private static void removedTombstones(
      KeyDiagnosis diagnosis, List<TopicFacts.Searched> withGaps, Answer answer) {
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
              .formatted(Figures.count(withGaps.size() - MOST_NAMED, "more partition")));
    }
    answer.detail(
        diagnosis.groups().isEmpty()
            ? "The groups' offsets were not read. Compare them with that offset: kafka-consumer-groups.sh --describe --all-groups"
            : "logdiff cannot name a group that has caught up since, or a reader that commits no offsets, such as a Kafka Streams store.");
  }

  private static Answer adviseReload(KeyDiagnosis diagnosis, Answer answer) {
    List<Boolean> areChangelogs =
        diagnosis.topicsOf(diagnosis.mayHaveLostTombstones()).stream()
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
    return answer.advise(KEEP_TOMBSTONES);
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
            .map(topic ->
                "%d of the %d partitions of %s"
                    .formatted(
                        topic.partitions().size(), topic.counts().now(), Shown.topic(topic.name())))
            .toList();
    if (!partial.isEmpty()) {
      answer.detail(
          "The search covered only %s. The others may have records of this key."
              .formatted(Words.some(partial, MOST_NAMED)));
    }
    topics.stream()
        .flatMap(topic -> topic.unread().stream())
        .findFirst()
        .ifPresent(why ->
            answer.detail("Records that were not read may change this answer: " + why + "."));
  }
}
