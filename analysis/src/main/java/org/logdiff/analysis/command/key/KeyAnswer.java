package org.logdiff.analysis.command.key;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;

/**
 * What consumers get for one key of the application, and why.
 *
 * @param subject the stored key that the cause is about
 * @param misdirected the stored key whose tombstone may have been meant for the subject
 * @param all the key in each partition and with each of its serializations
 */
public record KeyAnswer(
    TopicFacts topic,
    KeyCause cause,
    StoredKey subject,
    Optional<StoredKey> misdirected,
    List<StoredKey> all) {

  /** Why a value that a misdirected tombstone has left behind must not be deleted by a script. */
  public enum Doubt {
    INTERNAL_TOPIC,
    /** Each partition belongs to another task's store, so a key may be in several. */
    STREAMS_CHANGELOG,
    UNREAD_RECORDS,
    UNSEARCHED_PARTITIONS,
    OPEN_TRANSACTION,
    SAME_TIMESTAMP,
    KEY_NOT_DECODED,
    NO_PARTITIONER_FITS
  }

  /** The answer for some partitions alone; empty if this one is about them, or they have none. */
  public Optional<KeyAnswer> onlyOf(Predicate<TopicPartition> isAsked) {
    return Stream.concat(Stream.of(subject), misdirected.stream())
            .map(StoredKey::partition)
            .anyMatch(isAsked)
        ? Optional.empty()
        : DeletionJudge.answer(
            topic, all.stream().filter(each -> isAsked.test(each.partition())).toList());
  }

  /** The stored keys that have a value. */
  public List<StoredKey> withValue() {
    return all.stream().filter(each -> each.value().isPresent()).toList();
  }

  /** The candidates: only their owner knows whether the tombstone was meant to delete them. */
  public List<StoredKey> leftBehind() {
    return misdirected.isPresent() ? withValue() : List.of();
  }

  /** What explains the two partitions. Empty unless the tombstone has the value's bytes. */
  public List<PartitionCounts.Fit> fits(StoredKey left) {
    StoredKey other = misdirected.orElseThrow();
    if (!left.key().bytes().equals(other.key().bytes())) {
      return List.of();
    }
    Write value = left.value().orElseThrow();
    Write tombstone = other.tombstone().orElseThrow();
    // With few partitions, a hash often fits by chance. But one producer has only one partitioner,
    // and a key that has moved was not in its new partition before.
    boolean isOneProducer = value.producerId() >= 0 && value.producerId() == tombstone.producerId();
    boolean hasMoved = other.earliestMs() >= value.timestampMs();
    return topic
        .counts()
        .fits(
            left.key().bytes(),
            left.partition().partition(),
            value.timestampMs(),
            other.partition().partition(),
            tombstone.timestampMs())
        .stream()
        .filter(fit ->
            fit.isByAddedPartitions() ? hasMoved || fit.addedAtMs().isPresent() : !isOneProducer)
        .toList();
  }

  /** How added partitions can have made a tombstone miss the subject's value. */
  public Optional<PartitionCounts.Fit> missAfterAdding() {
    return topic
        .counts()
        .missAfterAdding(
            subject.key().bytes(),
            subject.partition().partition(),
            subject.value().orElseThrow().timestampMs());
  }

  /** Empty if the evidence allows a tombstone for this one of {@link #leftBehind}. */
  public Optional<Doubt> doubt(StoredKey left) {
    StoredKey other = misdirected.orElseThrow();
    TopicPartition partition = left.partition();
    boolean isElsewhere = !partition.equals(other.partition());
    Doubt doubt = null;
    if (InternalTopic.of(partition.topic()).isPresent()) {
      doubt = Doubt.INTERNAL_TOPIC;
    } else if (topic.isChangelog()) {
      doubt = Doubt.STREAMS_CHANGELOG;
    } else if (!topic.unread().isEmpty()) {
      doubt = Doubt.UNREAD_RECORDS;
    } else if (topic.unsearched() > 0) {
      doubt = Doubt.UNSEARCHED_PARTITIONS;
    } else if (all.stream()
        .flatMap(each -> each.uncommitted().stream())
        .anyMatch(write -> write.outcome() == Outcome.OPEN)) {
      doubt = Doubt.OPEN_TRANSACTION;
    } else if (withValue().stream().anyMatch(each -> DeletionJudge.order(each, other) == 0)) {
      doubt = Doubt.SAME_TIMESTAMP;
    } else if (!left.key().isCertainly(other.key())) {
      doubt = Doubt.KEY_NOT_DECODED;
    } else if (isElsewhere && !arePartitionsExplained(left, other)) {
      doubt = Doubt.NO_PARTITIONER_FITS;
    }
    return Optional.ofNullable(doubt);
  }

  private boolean arePartitionsExplained(StoredKey left, StoredKey other) {
    return left.key().bytes().equals(other.key().bytes())
        ? !fits(left).isEmpty()
        : isPlacedByHash(left) && isPlacedByHash(other);
  }

  private boolean isPlacedByHash(StoredKey stored) {
    Bytes key = stored.key().bytes();
    int partition = stored.partition().partition();
    return !stored
        .value()
        .map(value -> topic.counts().choicesOfValue(key, partition, value.timestampMs()))
        .orElseGet(() ->
            topic
                .counts()
                .choicesOfTombstone(key, partition, stored.tombstone().orElseThrow().timestampMs()))
        .isEmpty();
  }
}
