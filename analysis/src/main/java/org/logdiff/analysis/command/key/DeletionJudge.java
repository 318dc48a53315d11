package org.logdiff.analysis.command.key;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.format.Bytes;

/** Decides the cause for each key, by the table in docs/reference/key.md. */
final class DeletionJudge {
  private DeletionJudge() {}

  /** One answer for each key of the application among the stored keys of a topic. */
  static List<KeyAnswer> answers(TopicFacts topic, Collection<StoredKey> stored) {
    Map<Bytes, Bytes> decodedMeanings = new HashMap<>();
    for (StoredKey each : stored) {
      KeyForm key = each.key();
      if (key.kind() == KeyForm.Kind.DECODED) {
        key.aliases().forEach(alias -> decodedMeanings.putIfAbsent(alias, key.meaning()));
        decodedMeanings.put(key.meaning(), key.meaning());
      }
    }
    Map<List<Object>, List<StoredKey>> groups = new LinkedHashMap<>();
    for (StoredKey each : stored) {
      Bytes meaning = each.key().meaning();
      if (each.key().kind() != KeyForm.Kind.DECODED) {
        meaning = decodedMeanings.getOrDefault(meaning, meaning);
      }
      // Each partition of a changelog is the store of another task.
      int store = topic.isChangelog() ? each.partition().partition() : -1;
      groups.computeIfAbsent(List.of(meaning, store), any -> new ArrayList<>()).add(each);
    }
    return groups.values().stream()
        .flatMap(group -> byRecordType(group).stream())
        .flatMap(group -> answer(topic, group).stream())
        .toList();
  }

  /**
   * A customer and an order can have equal fields. A key without a type fits a single type only.
   */
  private static Collection<List<StoredKey>> byRecordType(List<StoredKey> alike) {
    return alike.stream().flatMap(each -> each.key().recordType().stream()).distinct().count() < 2
        ? List.of(alike)
        : alike.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.key().recordType(), LinkedHashMap::new, Collectors.toList()))
            .values();
  }

  /** Empty if the key has only a tombstone that never counted. */
  static Optional<KeyAnswer> answer(TopicFacts topic, List<StoredKey> all) {
    Optional<StoredKey> disputed = all.stream().filter(StoredKey::replicasDiffer).findFirst();
    if (disputed.isPresent()) {
      return Optional.of(
          new KeyAnswer(topic, KeyCause.REPLICAS_DIFFER, disputed.get(), Optional.empty(), all));
    }
    Optional<StoredKey> held =
        all.stream()
            .filter(each -> each.heldBack().flatMap(HeldBack::shortIsr).isPresent())
            .findFirst();
    if (held.isPresent()) {
      return Optional.of(
          new KeyAnswer(topic, KeyCause.ABOVE_HIGH_WATERMARK, held.get(), Optional.empty(), all));
    }
    List<StoredKey> withValue = all.stream().filter(each -> each.value().isPresent()).toList();
    if (!withValue.isEmpty()) {
      return Optional.of(ofValue(topic, withValue, all));
    }
    return all.stream()
        .flatMap(each ->
            withoutValue(each).stream()
                .map(cause -> new KeyAnswer(topic, cause, each, Optional.empty(), all)))
        .min(Comparator.comparing(KeyAnswer::cause));
  }

  private static KeyAnswer ofValue(
      TopicFacts topic, List<StoredKey> withValue, List<StoredKey> all) {
    StoredKey newest = Collections.max(withValue, DeletionJudge::order);
    Optional<Write> undone = newest.uncommitted().filter(Write::isTombstone);
    // A key that has been written since, wherever, is not a deleted key.
    List<StoredKey> deletedLater =
        all.stream()
            .filter(each -> each.value().isEmpty() && each.tombstone().isPresent())
            .filter(each -> withValue.stream().allMatch(value -> order(value, each) <= 0))
            .toList();
    // An application that moves a key writes the new one, and then deletes the old one.
    Optional<StoredKey> misdirected =
        deletedLater.stream()
            .filter(each -> !each.hasDeletedOwnValue())
            .max(DeletionJudge::order)
            .filter(each ->
                undone.isEmpty() || undone.get().timestampMs() < latest(each).timestampMs());
    KeyCause cause;
    if (misdirected.isPresent()) {
      cause =
          misdirected.get().key().bytes().equals(newest.key().bytes())
              ? KeyCause.TOMBSTONE_IN_OTHER_PARTITION
              : KeyCause.TOMBSTONE_WITH_OTHER_BYTES;
    } else if (undone.isPresent()) {
      cause =
          undone.get().outcome() == Outcome.ABORTED
              ? KeyCause.TOMBSTONE_ABORTED
              : KeyCause.TOMBSTONE_IN_OPEN_TRANSACTION;
    } else {
      cause =
          switch (latest(newest).content()) {
            case EMPTY_VALUE -> KeyCause.EMPTY_VALUE;
            case SPELLED_NULL -> KeyCause.NULL_AS_VALUE;
            case VALUE, TOMBSTONE ->
                !deletedLater.isEmpty()
                    ? KeyCause.OTHER_VALUE_DELETED
                    : all.stream().anyMatch(each -> each.tombstone().isPresent())
                        ? KeyCause.WRITTEN_AGAIN
                        : KeyCause.NO_TOMBSTONE;
          };
    }
    return new KeyAnswer(topic, cause, newest, misdirected, all);
  }

  private static Optional<KeyCause> withoutValue(StoredKey stored) {
    if (!stored.returns().isEmpty()) {
      return Optional.of(KeyCause.VALUE_OUTLIVES_TOMBSTONE);
    } else if (stored.uncommitted().filter(write -> !write.isTombstone()).isPresent()) {
      return Optional.of(KeyCause.UNCOMMITTED_VALUE);
    } else if (stored.deletedValueOn().isEmpty()) {
      return stored.tombstone().map(any -> KeyCause.DELETED);
    }
    return Optional.of(
        stored.isStable()
            ? KeyCause.NOT_COMPACTED_YET
            : KeyCause.TOMBSTONE_BEYOND_LAST_STABLE_OFFSET);
  }

  /** Of the latest records. Only their timestamps order the records of two partitions. */
  static int order(StoredKey one, StoredKey other) {
    return one.partition().equals(other.partition())
        ? Long.compare(latest(one).offset(), latest(other).offset())
        : Long.compare(latest(one).timestampMs(), latest(other).timestampMs());
  }

  private static Write latest(StoredKey stored) {
    return stored.value().or(stored::tombstone).orElseThrow();
  }
}
