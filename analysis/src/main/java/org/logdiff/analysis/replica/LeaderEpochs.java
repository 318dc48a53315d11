package org.logdiff.analysis.replica;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.logdiff.analysis.fetched.FetchedReplica;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;

/**
 * The lineage of a replica by its leader-epoch-checkpoint: from which offset on which epoch led.
 * Source: {@code org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache}, Kafka 4.4.0.
 *
 * @param entries ascending by epoch and by start offset
 */
public record LeaderEpochs(List<Entry> entries) {
  public static final LeaderEpochs NONE = new LeaderEpochs(List.of());

  public LeaderEpochs {
    entries = List.copyOf(entries);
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
    int next = firstAbove(offset);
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
    int next = firstAbove(offset);
    return next == entries.size() ? Long.MAX_VALUE : entries.get(next).startOffset();
  }

  private int firstAbove(long offset) {
    int next = 0;
    while (next < entries.size() && entries.get(next).startOffset() <= offset) {
      next++;
    }
    return next;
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
    return entries.stream().filter(entry -> entry.epoch() > epoch).findFirst();
  }

  /**
   * The offset with which the log of a leader epoch, or a later one, begins; MAX_VALUE if unknown.
   * A follower that copied a cleaned log may lack epochs, so the lowest offset of any replica
   * counts.
   */
  public static long startOf(int epoch, List<Replica> replicas) {
    return replicas.stream()
        .flatMap(replica -> replica.leaderEpochs().firstAfter(epoch - 1).stream())
        .mapToLong(Entry::startOffset)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
