package org.logdiff.analysis.command.key;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.Bytes;

/** How many partitions a topic has had, and what that says about the partition of a key. */
public final class PartitionCounts {
  /** A producer learns of new partitions within metadata.max.age.ms, by default five minutes. */
  private static final long METADATA_AGE_MS = Duration.ofMinutes(5).toMillis();

  /** A partitioner, and the number of partitions that it went by. */
  public record Choice(Partitioner partitioner, int partitions) {
    boolean placesLike(Choice other) {
      return partitions == other.partitions
          && (partitions == 1 || partitioner == other.partitioner);
    }
  }

  /**
   * How a value and its tombstone can have come into different partitions.
   *
   * @param addedAtMs when the partitions were added, if the metadata log shows that
   */
  public record Fit(Choice ofValue, Choice ofTombstone, OptionalLong addedAtMs) {
    public boolean isByAddedPartitions() {
      return ofValue.partitions() < ofTombstone.partitions();
    }
  }

  private final int now;
  private final PlacementSample.Fitted ofValues;
  private final PlacementSample.Fitted ofTombstones;
  private final Optional<TopicHistory> history;

  /**
   * @param seen one more than the highest partition that was given or described
   */
  PartitionCounts(
      Optional<TopicHistory> history,
      int seen,
      PlacementSample values,
      PlacementSample tombstones) {
    this.history = history.filter(topic -> topic.partitions().size() >= seen);
    now = this.history.map(topic -> topic.partitions().size()).orElse(seen);
    ofValues = values.fit(now);
    ofTombstones = tombstones.fit(now);
  }

  /** The least that it can be, unless {@link #isKnown}. */
  public int now() {
    return now;
  }

  public boolean isKnown() {
    return history.isPresent();
  }

  /** When the topic went from this number of partitions to a higher one, if that is on record. */
  private OptionalLong raisedAtMs(int count) {
    return created(count).filter(at -> !at.isSnapshot()).stream()
        .mapToLong(RecordPoint::timestampMs)
        .findFirst();
  }

  /** All that fit: first added partitions with one partitioner, then two partitioners. */
  List<Fit> fits(Bytes key, int valueIn, long valueMs, int tombstoneIn, long tombstoneMs) {
    List<Choice> ofValue = choicesOfValue(key, valueIn, valueMs);
    List<Choice> ofTombstone = choicesOfTombstone(key, tombstoneIn, tombstoneMs);
    List<Fit> timely = fits(existingAt(ofValue, valueMs), existingAt(ofTombstone, tombstoneMs));
    return timely.isEmpty() ? fits(ofValue, ofTombstone) : timely;
  }

  /**
   * How a later tombstone can have gone elsewhere: with the partitioner of the value, after
   * partitions were added. Empty unless the metadata log shows that they were.
   */
  Optional<Fit> missAfterAdding(Bytes key, int valueIn, long valueMs) {
    for (Choice earlier : existingAt(choicesOfValue(key, valueIn, valueMs), valueMs)) {
      OptionalLong addedAtMs = raisedAtMs(earlier.partitions());
      for (int count = earlier.partitions() + 1; addedAtMs.isPresent() && count <= now; count++) {
        if (mayHaveHad(count, valueMs)
            && earlier.partitioner().partitionOf(key, count) != valueIn) {
          return Optional.of(new Fit(earlier, new Choice(earlier.partitioner(), count), addedAtMs));
        }
      }
    }
    return Optional.empty();
  }

  /** Those whose partitions were there at a time, if the timestamp is that of the write. */
  private List<Choice> existingAt(List<Choice> choices, long timestampMs) {
    return choices.stream()
        .filter(choice ->
            choice.partitions() == 1
                || raisedAtMs(choice.partitions() - 1).orElse(timestampMs) <= timestampMs)
        .toList();
  }

  private List<Fit> fits(List<Choice> ofValue, List<Choice> ofTombstone) {
    List<Fit> added = new ArrayList<>();
    List<Fit> mixed = new ArrayList<>();
    for (Choice later : ofTombstone) {
      for (Choice earlier : ofValue) {
        if (earlier.partitioner() != later.partitioner()) {
          if (earlier.partitions() == later.partitions() && mixed.isEmpty()) {
            mixed.add(new Fit(earlier, later, OptionalLong.empty()));
          }
        } else if (earlier.partitions() < later.partitions() && added.isEmpty()) {
          added.add(new Fit(earlier, later, raisedAtMs(earlier.partitions())));
        }
      }
    }
    added.addAll(mixed);
    return added;
  }

  /**
   * The ways in which a value can have come into its partition, going by all the topic's values.
   */
  public List<Choice> choicesOfValue(Bytes key, int partition, long timestampMs) {
    return ofValues.among(choices(key, partition, timestampMs));
  }

  List<Choice> choicesOfTombstone(Bytes key, int partition, long timestampMs) {
    return ofTombstones.among(choices(key, partition, timestampMs));
  }

  /**
   * The ways in which a record of this time can have come into its partition; recent ones first.
   */
  private List<Choice> choices(Bytes key, int partition, long timestampMs) {
    List<Choice> choices = new ArrayList<>();
    for (int count = now; count > partition; count--) {
      for (Partitioner partitioner : Partitioner.values()) {
        if (mayHaveHad(count, timestampMs) && partitioner.partitionOf(key, count) == partition) {
          choices.add(new Choice(partitioner, count));
        }
      }
    }
    return choices;
  }

  /**
   * A record's timestamp may be older than its write, so it only rules out the counts that were
   * outdated by then.
   */
  private boolean mayHaveHad(int count, long timestampMs) {
    Optional<RecordPoint> next = created(count);
    if (next.isEmpty()) {
      return true;
    }
    // The partitions of one request are written in one batch, and so have one timestamp.
    boolean isWithinOneRequest =
        !next.get().isSnapshot()
            && created(count - 1)
                .filter(last -> !last.isSnapshot())
                .filter(last -> last.timestampMs() == next.get().timestampMs())
                .isPresent();
    return !isWithinOneRequest && timestampMs <= next.get().timestampMs() + METADATA_AGE_MS;
  }

  private Optional<RecordPoint> created(int partition) {
    return history
        .map(topic -> topic.partitions().get(partition))
        .map(PartitionHistory::events)
        .map(events -> events.get(0).at());
  }
}
