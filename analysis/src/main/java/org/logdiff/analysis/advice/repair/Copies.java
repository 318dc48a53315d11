package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * Whole copies of replicas, as {@code logdiff collect --whole} fetches them.
 *
 * @param directories by partition and broker
 * @param tails likewise, what a later fetch has added to these copies
 */
public record Copies(
    EvidenceView view,
    Map<String, Map<Integer, Path>> directories,
    Map<String, Map<Integer, Path>> tails) {
  public Copies(EvidenceView view, Map<String, Map<Integer, Path>> directories) {
    this(view, directories, Map.of());
  }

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
  public Map<Integer, Path> wholeCopiesOf(String partition) {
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
    return fetched(parts(partition, broker).getLast())
        .map(FetchedReplica::logStartOffset)
        .orElse(0L);
  }

  /** The offset below which the copy has all of the log; 0 if the copy does not show that. */
  long wholeUpTo(String partition, int broker) throws IOException {
    return startOffset(partition, broker) == logStartOffset(partition, broker)
        ? endOffset(partition, broker)
        : 0;
  }

  /** Of the records that the broker has on its own disk. 0 if the copy does not show it. */
  long startOffset(String partition, int broker) throws IOException {
    return Math.max(
        logStartOffset(partition, broker),
        fetched(replica(partition, broker)).map(FetchedReplica::localStartOffset).orElse(0L));
  }

  /** 0 if the copy does not show it. */
  public long endOffset(String partition, int broker) throws IOException {
    return endOf(parts(partition, broker).getLast());
  }

  private long endOf(Path part) throws IOException {
    return fetched(part).map(FetchedReplica::highWatermark).orElse(0L);
  }

  private Optional<FetchedReplica> fetched(Path part) throws IOException {
    return FetchedReplica.in(PartitionDirectory.listExisting(view, part));
  }

  private Path replica(String partition, int broker) {
    return directories.get(partition).get(broker);
  }

  private List<Path> parts(String partition, int broker) {
    return Stream.of(directories, tails)
        .flatMap(each -> Stream.ofNullable(each.getOrDefault(partition, Map.of()).get(broker)))
        .toList();
  }

  /** Hands on the records that have a key. */
  public void read(String partition, int broker, Records into) throws IOException {
    readAndFindGap(partition, broker, Long.MAX_VALUE, into);
  }

  /** Also says whether a record is gone at or above an offset, other than by retention. */
  public boolean readAndFindGap(String partition, int broker, long fromOffset, Records into)
      throws IOException {
    Records withKeys =
        (found, isCommitted) -> {
          if (found.record().key().isPresent()) {
            into.accept(found, isCommitted);
          }
        };
    return readAll(partition, broker, fromOffset, withKeys) > 0;
  }

  /**
   * Hands on the records without a key too.
   *
   * @return how many records are gone at or above the offset, other than by retention
   */
  long readAll(String partition, int broker, long fromOffset, Records into) throws IOException {
    long first = Math.max(fromOffset, startOffset(partition, broker));
    LongSummaryStatistics seen = new LongSummaryStatistics();
    LongConsumer offsets =
        offset -> {
          if (offset >= first) {
            seen.accept(offset);
          }
        };
    Map<Path, Selection> parts = new LinkedHashMap<>();
    long partOffset = Long.MIN_VALUE;
    for (Path part : parts(partition, broker)) {
      parts.put(
          part,
          ReplicaRecords.of(partOffset, Long.MAX_VALUE, Optional.empty(), OptionalLong.empty()));
      partOffset = endOf(part);
    }
    Set<String> gaps = new LinkedHashSet<>();
    Markers markers = new Markers(view, parts, offsets, gaps);
    parts.forEach((part, selection) ->
        ReplicaRecords.readData(
            view,
            part,
            selection,
            found -> {
              offsets.accept(found.record().offset());
              Explained.Outcome outcome = markers.outcomeOf(found);
              if (outcome != Explained.Outcome.ABORTED) {
                into.accept(found, outcome != Explained.Outcome.OPEN);
              }
            },
            gaps));
    if (!gaps.isEmpty()) {
      throw new BadInput(gaps.iterator().next() + ".");
    }
    return Math.max(0, Math.max(seen.getMax() + 1, partOffset) - first - seen.getCount());
  }
}
