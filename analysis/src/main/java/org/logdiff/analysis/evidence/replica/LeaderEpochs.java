package org.logdiff.analysis.evidence.replica;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;

/**
 * The lineage of a replica by its leader-epoch-checkpoint: from which offset on which epoch led.
 * Source: {@code org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache}, Kafka 4.4.0.
 */
public final class LeaderEpochs {
  public static final LeaderEpochs NONE = new LeaderEpochs(List.of());

  /** Equals {@link #NONE}, but the broker fails to load the log. */
  static final LeaderEpochs DAMAGED = new LeaderEpochs(List.of());

  private final List<Entry> entries;

  /** For each entry, the highest up to there. These ascend even in a damaged checkpoint. */
  private final long[] highestOffsets;

  private final long[] highestEpochs;

  /**
   * @param entries ascending by epoch and by start offset
   */
  public LeaderEpochs(List<Entry> entries) {
    this.entries = List.copyOf(entries);
    highestOffsets = runningMaximum(entries, Entry::startOffset);
    highestEpochs = runningMaximum(entries, Entry::epoch);
  }

  private static long[] runningMaximum(List<Entry> entries, ToLongFunction<Entry> number) {
    long[] highest = new long[entries.size()];
    for (int i = 0; i < highest.length; i++) {
      highest[i] =
          Math.max(number.applyAsLong(entries.get(i)), i == 0 ? Long.MIN_VALUE : highest[i - 1]);
    }
    return highest;
  }

  @SuppressWarnings("ReferenceEquality")
  public boolean isDamaged() {
    return this == DAMAGED;
  }

  public List<Entry> entries() {
    return entries;
  }

  public static LeaderEpochs of(LeaderEpochCheckpoint checkpoint) {
    return new LeaderEpochs(
        checkpoint.entries().stream().map(e -> new Entry(e.epoch(), e.startOffset())).toList());
  }

  /** As a running broker reported them. */
  public static LeaderEpochs of(FetchedReplica replica) {
    return new LeaderEpochs(
        replica.leaderEpochs().stream().map(e -> new Entry(e.epoch(), e.startOffset())).toList());
  }

  /** An epoch and the offset of its first record, or where that would have been. */
  public record Entry(int epoch, long startOffset) {}

  /** The epoch that the checkpoint gives an offset; empty below its first entry. */
  public OptionalInt epochAt(long offset) {
    int next = firstAbove(highestOffsets, offset);
    return next == 0 ? OptionalInt.empty() : OptionalInt.of(entries.get(next - 1).epoch());
  }

  /**
   * Whether a batch of an epoch can be at an offset. Below the first entry every epoch can that is
   * not above the entry's own: when the log start rises, all older entries are dropped at once, and
   * after a crash the log start can be an older one again.
   */
  public boolean allows(int epoch, long offset) {
    OptionalInt there = epochAt(offset);
    return there.isPresent()
        ? there.getAsInt() == epoch
        : !entries.isEmpty() && epoch <= entries.get(0).epoch();
  }

  /** The lowest offset above another at which an epoch starts; MAX_VALUE if none does. */
  public long nextStartAbove(long offset) {
    int next = firstAbove(highestOffsets, offset);
    return next == entries.size() ? Long.MAX_VALUE : entries.get(next).startOffset();
  }

  private static int firstAbove(long[] ascending, long number) {
    int low = 0;
    int high = ascending.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ascending[middle] <= number) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * The offset of the first entry; empty without entries. It never lies below the log start: when
   * that rises, the older entries are dropped and the last of them begins there, before any file
   * goes.
   */
  public OptionalLong firstStartOffset() {
    return entries.isEmpty() ? OptionalLong.empty() : OptionalLong.of(entries.get(0).startOffset());
  }

  /** The last epoch; empty without entries. */
  public OptionalInt latest() {
    return entries.isEmpty()
        ? OptionalInt.empty()
        : OptionalInt.of(entries.get(entries.size() - 1).epoch());
  }

  /** The first entry of a later epoch: where a follower of that epoch is told to truncate. */
  public Optional<Entry> firstAfter(int epoch) {
    int next = firstAbove(highestEpochs, epoch);
    return next == entries.size() ? Optional.empty() : Optional.of(entries.get(next));
  }

  /**
   * The offset with which the log of a leader epoch, or a later one, begins; MAX_VALUE if unknown.
   * A follower that copied a cleaned log may lack epochs, so the lowest offset of any replica
   * counts.
   */
  public static long startOf(int epoch, List<Replica> replicas) {
    long start = Long.MAX_VALUE;
    for (Replica replica : replicas) {
      Optional<Entry> first = replica.leaderEpochs().firstAfter(epoch - 1);
      start = first.isEmpty() ? start : Math.min(start, first.get().startOffset());
    }
    return start;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LeaderEpochs that && entries.equals(that.entries);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  @Override
  public String toString() {
    return entries.toString();
  }
}
