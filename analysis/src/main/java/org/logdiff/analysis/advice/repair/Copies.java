package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * Whole copies of replicas, as {@code logdiff collect --whole} fetches them.
 *
 * @param directories by partition and broker
 */
public record Copies(EvidenceView view, Map<String, Map<Integer, Path>> directories) {

  /** Takes the records that a replica does not take for aborted. */
  public interface Records {
    void accept(Item.LogRecord found, boolean isCommitted);
  }

  /** Stands for a value; 0 for a tombstone, which is as good as no record. */
  public static long digest(Optional<Bytes> value) {
    return value.map(bytes -> KeyHash.of(bytes).low() | 1).orElse(0L);
  }

  /** At least one. */
  public List<Integer> brokersOf(String partition) throws BadInput {
    if (!directories.containsKey(partition)) {
      throw new BadInput("No replica of " + Shown.partition(partition) + " could be fetched.");
    }
    return directories.get(partition).keySet().stream().sorted().toList();
  }

  /** Or any broker, if there is no copy of the leader. */
  int leaderOf(ScopedPartition partition) throws BadInput {
    List<Integer> brokers = brokersOf(partition.name());
    return brokers.contains(partition.leader()) ? partition.leader() : brokers.get(0);
  }

  /** Empty if the copies have no offset in common. */
  public Optional<OffsetRange> commonRange(String partition) throws IOException {
    long first = 0;
    long end = Long.MAX_VALUE;
    for (int broker : brokersOf(partition)) {
      Path replica = replica(partition, broker);
      FetchedReplica fetched =
          FetchedReplica.in(PartitionDirectory.listExisting(view, replica))
              .orElseThrow(() -> new BadInput(Shown.path(replica) + " was not fetched whole."));
      first = Math.max(first, fetched.localStartOffset());
      end = Math.min(end, fetched.highWatermark());
    }
    return first < end ? Optional.of(new OffsetRange(first, end - 1)) : Optional.empty();
  }

  /** By broker, the copies that still have as many bytes as were fetched. */
  Map<Integer, Path> wholeCopiesOf(String partition) {
    Map<Integer, Path> whole = new TreeMap<>(directories.getOrDefault(partition, Map.of()));
    whole.values().removeIf(replica -> !isWhole(replica));
    return whole;
  }

  private boolean isWhole(Path replica) {
    try {
      PartitionDirectory files = PartitionDirectory.listExisting(view, replica);
      long bytes = files.segments().stream().mapToLong(each -> each.log().sizeBytes()).sum();
      return FetchedReplica.in(files).filter(each -> each.logBytes() == bytes).isPresent();
    } catch (IOException e) {
      return false; // a copy that cannot be read undoes nothing
    }
  }

  /** 0 if the copy does not show it. */
  long logStartOffset(String partition, int broker) throws IOException {
    return fetched(partition, broker).map(FetchedReplica::logStartOffset).orElse(0L);
  }

  /** The offset below which the copy has all of the log; 0 if the copy does not show that. */
  long wholeUpTo(String partition, int broker) throws IOException {
    return fetched(partition, broker)
        .filter(each -> each.localStartOffset() <= each.logStartOffset())
        .map(FetchedReplica::highWatermark)
        .orElse(0L);
  }

  private Optional<FetchedReplica> fetched(String partition, int broker) throws IOException {
    return FetchedReplica.in(PartitionDirectory.listExisting(view, replica(partition, broker)));
  }

  private Path replica(String partition, int broker) {
    return directories.get(partition).get(broker);
  }

  public void read(String partition, int broker, Records into) throws BadInput {
    read(partition, broker, into, offset -> {});
  }

  /** Also says whether a record is gone at or above an offset, other than by retention. */
  boolean readAndFindGap(String partition, int broker, long fromOffset, Records into)
      throws IOException {
    Optional<FetchedReplica> fetched = fetched(partition, broker);
    long first = Math.max(fromOffset, fetched.map(FetchedReplica::localStartOffset).orElse(0L));
    LongSummaryStatistics seen = new LongSummaryStatistics();
    read(
        partition,
        broker,
        into,
        offset -> {
          if (offset >= first) {
            seen.accept(offset);
          }
        });
    long end = Math.max(seen.getMax() + 1, fetched.map(FetchedReplica::highWatermark).orElse(0L));
    return seen.getCount() < end - first;
  }

  private void read(String partition, int broker, Records into, LongConsumer offsets)
      throws BadInput {
    Set<String> gaps = new LinkedHashSet<>();
    Markers markers = new Markers(view, replica(partition, broker), offsets, gaps);
    ReplicaRecords.read(
        view,
        replica(partition, broker),
        ReplicaRecords.of(Long.MIN_VALUE, Long.MAX_VALUE, Optional.empty(), OptionalLong.empty()),
        false,
        found -> {
          offsets.accept(found.record().offset());
          Explained.Outcome outcome = markers.outcomeOf(found);
          if (outcome != Explained.Outcome.ABORTED) {
            into.accept(found, outcome != Explained.Outcome.OPEN);
          }
        },
        gaps);
    if (!gaps.isEmpty()) {
      throw new BadInput(gaps.iterator().next() + ".");
    }
  }
}
