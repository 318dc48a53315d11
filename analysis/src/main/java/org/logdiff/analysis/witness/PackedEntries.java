package org.logdiff.analysis.witness;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;

/**
 * A list of coordinator entries that takes about 100 bytes for each, where the objects take 500. A
 * cluster's log has millions of entries, and only few of them are ever looked at.
 *
 * <p>The entries of a transactional id differ mostly in their offsets, times, epochs and positions.
 * These numbers are stored in one array. The rest of an entry is its pattern, which is stored once
 * for all entries that have it. {@link #get} builds a new entry, equal to the one that was added.
 */
final class PackedEntries extends AbstractList<CoordinatorEntry> implements RandomAccess {
  private static final int OFFSET = 0;
  private static final int TIMESTAMP = 1;
  private static final int PRODUCER_EPOCH = 2;
  private static final int LAST_UPDATE = 3;
  private static final int START = 4;

  /** From here on, the position and the length of each sighting follow. */
  private static final int SIGHTINGS = 5;

  private final long[] numbers;

  /** For each entry, the index of its first number. */
  private final int[] starts;

  private final List<CoordinatorEntry> patterns;
  private final List<List<TopicPartition>> partitions;

  private PackedEntries(Builder builder) {
    numbers = Arrays.copyOf(builder.numbers, builder.numberCount);
    starts = Arrays.copyOf(builder.starts, builder.patterns.size());
    patterns = List.copyOf(builder.patterns);
    partitions = List.copyOf(builder.partitions);
  }

  @Override
  public int size() {
    return starts.length;
  }

  /** The offset of an entry, without building the entry. */
  long offset(int index) {
    return numbers[starts[index] + OFFSET];
  }

  @Override
  public CoordinatorEntry get(int index) {
    return filled(patterns.get(index), partitions.get(index), numbers, starts[index]);
  }

  /** A copy of an entry with other partitions and other numbers. */
  private static CoordinatorEntry filled(
      CoordinatorEntry entry, List<TopicPartition> partitions, long[] numbers, int start) {
    Sighting[] sightings = new Sighting[entry.sightings().size()];
    for (int i = 0; i < sightings.length; i++) {
      Sighting sighting = entry.sightings().get(i);
      int at = start + SIGHTINGS + 2 * i;
      sightings[i] = new Sighting(sighting.logDir(), sighting.file(), numbers[at], numbers[at + 1]);
    }
    TransactionLogRecord.State state = entry.state();
    return new CoordinatorEntry(
        entry.log(),
        numbers[start + OFFSET],
        entry.leaderEpoch(),
        numbers[start + TIMESTAMP],
        new TransactionLogRecord.State(
            state.transactionalId(),
            state.valueVersion(),
            state.producerId(),
            state.previousProducerId(),
            state.nextProducerId(),
            (short) numbers[start + PRODUCER_EPOCH],
            state.nextProducerEpoch(),
            state.timeoutMs(),
            state.statusId(),
            partitions,
            numbers[start + LAST_UPDATE],
            numbers[start + START],
            state.clientTransactionVersion(),
            state.unknownTaggedFields()),
        entry.isReplicated(),
        List.of(sightings));
  }

  /** Collects entries in order. */
  static final class Builder {
    private final Map<CoordinatorEntry, CoordinatorEntry> knownPatterns = new HashMap<>();
    private final Map<List<TopicPartition>, List<TopicPartition>> knownLists = new HashMap<>();
    private final Map<TopicPartition, TopicPartition> knownPartitions = new HashMap<>();
    private final List<CoordinatorEntry> patterns = new ArrayList<>();
    private final List<List<TopicPartition>> partitions = new ArrayList<>();
    private long[] numbers = new long[64];
    private int numberCount;
    private int[] starts = new int[8];

    int size() {
      return patterns.size();
    }

    void add(CoordinatorEntry entry) {
      int start = numberCount;
      numberCount += SIGHTINGS + 2 * entry.sightings().size();
      if (numberCount > numbers.length) {
        numbers = Arrays.copyOf(numbers, 2 * numberCount);
      }
      if (size() == starts.length) {
        starts = Arrays.copyOf(starts, 2 * starts.length);
      }
      starts[size()] = start;
      // The entry's numbers in the array are still zero, as those of a pattern are.
      CoordinatorEntry pattern = filled(entry, List.of(), numbers, start);
      patterns.add(knownPatterns.computeIfAbsent(pattern, first -> first));
      partitions.add(knownLists.computeIfAbsent(entry.partitions(), this::ofKnownPartitions));
      numbers[start + OFFSET] = entry.offset();
      numbers[start + TIMESTAMP] = entry.timestampMs();
      numbers[start + PRODUCER_EPOCH] = entry.producerEpoch();
      numbers[start + LAST_UPDATE] = entry.lastUpdateMs();
      numbers[start + START] = entry.startMs();
      int at = start + SIGHTINGS;
      for (Sighting sighting : entry.sightings()) {
        numbers[at++] = sighting.position();
        numbers[at++] = sighting.length();
      }
    }

    private List<TopicPartition> ofKnownPartitions(List<TopicPartition> list) {
      return List.copyOf(
          list.stream()
              .map(each -> knownPartitions.computeIfAbsent(each, first -> first))
              .toList());
    }

    PackedEntries build() {
      return new PackedEntries(this);
    }
  }
}
