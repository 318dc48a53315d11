package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.transaction.EventsByProducer;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/**
 * Finds the {@link InterruptedData} in the batches that a comparison has collected. A marker counts
 * on any replica, even in a diverged tail. Data counts only in the shared log.
 *
 * @param firstBatchOffset above the log start offset, if compaction has removed the first batches
 * @param nobody the later offsets at which no replica has a batch
 */
public record ComparedInterruptions(
    List<Replica> replicas,
    List<ReplicaRange> ranges,
    EventsByProducer events,
    long firstBatchOffset,
    OffsetRanges nobody) {

  /**
   * A healthy log needs only the transactions that were open at a change of leader.
   *
   * @param hasTransactions whether a batch from the log start on or a producer snapshot has any
   */
  public List<InterruptedData> find(LeaderHistory history, boolean hasTransactions)
      throws IOException {
    long deletedUntil = deletedUntil(history);
    boolean needsAll =
        deletedUntil > 0
            || (history.showsSkips()
                && (history.hasCutOffLeader()
                    || firstBatchOffset > 0
                    || nobody.intersects(0, Long.MAX_VALUE)));
    if (needsAll) {
      return scan(
          history.showsSkips(),
          deletedUntil,
          (scan, visitor) -> events.forEachOf(id -> true, visitor));
    }
    if (!hasTransactions) {
      return List.of();
    }
    Set<Long> suspects =
        LostOnAllJudge.suspects(
                scan(
                    false,
                    0,
                    (scan, visitor) -> events.forEachOpenAt(scan::nextChangeAbove, visitor)),
                history)
            .stream()
            .map(InterruptedData::producerId)
            .collect(Collectors.toCollection(HashSet::new));
    suspects.addAll(events.withUnendedEpochFrom(startsAfterEmptyEpochs()));
    // This scan does not see the markers that have ended the other producers' deleted data.
    return suspects.isEmpty()
        ? List.of()
        : scan(false, 0, (scan, visitor) -> events.forEachOf(suspects::contains, visitor)).stream()
            .filter(each -> suspects.contains(each.producerId()))
            .toList();
  }

  /** Where a leader epoch follows one without batches. Empty for a log without gaps. */
  private List<Long> startsAfterEmptyEpochs() throws IOException {
    if (!gaps().areBetween(-1, Long.MAX_VALUE)) {
      return List.of();
    }
    SortedMap<Integer, Long> starts = leaderEpochStarts();
    return starts.keySet().stream()
        .filter(epoch -> epoch > 1 && !starts.containsKey(epoch - 1))
        .map(starts::get)
        .toList();
  }

  /**
   * Up to where the deleted batches are needed; 0 if no later change of leader can have cost a
   * marker.
   */
  private long deletedUntil(LeaderHistory history) throws IOException {
    long untilOffset = 0;
    for (Replica replica : replicas) {
      if (BatchesBelowLogStart.areIn(replica)
          && (hasOpenAtLogStart(replica) || mayHaveLostMarker(replica, history))) {
        untilOffset = Math.max(untilOffset, replica.logStartOffset());
      }
    }
    return untilOffset;
  }

  private static boolean hasOpenAtLogStart(Replica replica) {
    return InheritedTransactions.of(replica.untilNextStart()).producers().stream()
        .anyMatch(each -> each.lastOffset() < replica.logStartOffset());
  }

  /**
   * A follower's log often starts inside a segment. So unless an outage is on record, a change of
   * leader counts only up to the end of the next segment.
   */
  private static boolean mayHaveLostMarker(Replica replica, LeaderHistory history)
      throws IOException {
    int firstEpoch = epochFrom(replica, replica.segments().get(0).baseOffset(), new BatchLocator());
    long untilOffset =
        history.showsSkips() || replica.segments().size() < 3
            ? replica.logEndOffset()
            : replica.segments().get(2).baseOffset();
    int latestEpoch = replica.leaderEpochs().epochAt(untilOffset).orElse(Integer.MAX_VALUE);
    return firstEpoch < latestEpoch && history.mayLoseMarkers(firstEpoch, latestEpoch);
  }

  private List<InterruptedData> scan(
      boolean collectsGaps,
      long deletedUntil,
      BiConsumer<InterruptionScan, Consumer<ProducerEvent>> batches)
      throws IOException {
    BatchesBelowLogStart deleted = new BatchesBelowLogStart(replicas, ranges, deletedUntil);

    InterruptionScan scan =
        new InterruptionScan(
            collectsGaps,
            deleted.gapsBelow(gaps()),
            (after, before) -> before > deletedUntil && isUnreadable(after, before));
    deleted.addTo(scan);
    leaderEpochStarts().forEach((epoch, offset) -> scan.leaderEpoch(offset, epoch));
    batches.accept(
        scan,
        event -> {
          boolean isData = event.kind() == ProducerEvent.Kind.DATA;
          if (event.lastOffset() >= deletedUntil && (!isData || isInSharedLog(event, ranges))) {
            scan.batch(event);
          }
        });
    // A replica forgets a transaction if it starts without a snapshot above its log start.
    for (int r = 0; r < replicas.size(); r++) {
      if (ranges.get(r).end() == longest().logEndOffset()) {
        scan.collectDeleted(replicas.get(r).untilNextStart());
      }
    }
    return scan.finish(longest());
  }

  /** The offsets below the log start are a gap, and no damage. */
  private boolean isUnreadable(long after, long before) {
    List<ReplicaRange> covering =
        ranges.stream().filter(range -> range.covers(before - 1)).toList();
    return covering.isEmpty()
        ? before > longest().logStartOffset()
        : covering.stream().allMatch(range -> range.mayHide(after, before));
  }

  private Replica longest() {
    return replicas.get(
        IntStream.range(0, replicas.size())
            .boxed()
            .max(
                Comparator.comparingLong((Integer r) -> ranges.get(r).end())
                    .thenComparingInt(r -> replicas.get(r).leaderEpochs().latest().orElse(-1)))
            .orElseThrow());
  }

  private long startOffset() {
    return Math.max(
        firstBatchOffset, ranges.stream().mapToLong(ReplicaRange::start).min().orElseThrow());
  }

  /** The offsets that may have had a marker which no replica has. */
  InterruptionScan.Offsets gaps() {
    long start = startOffset();
    return (after, before) ->
        after + 1 < before && (after + 1 < start || nobody.intersects(after + 1, before - 1));
  }

  private static boolean isInSharedLog(ProducerEvent event, List<ReplicaRange> ranges) {
    for (int r = 0; r < ranges.size(); r++) {
      if ((event.mask() & 1 << r) != 0 && ranges.get(r).covers(event.lastOffset())) {
        return true;
      }
    }
    return false;
  }

  /**
   * A replica that has fetched a compacted log lacks some epochs, and has others begin too late.
   */
  SortedMap<Integer, Long> leaderEpochStarts() throws IOException {
    Replica longest = longest();
    if (longest.leaderEpochs().entries().isEmpty()) {
      return bisectLeaderEpochs(longest, longest.logStartOffset(), longest.logEndOffset());
    }
    SortedMap<Integer, Long> starts = new TreeMap<>();
    for (int r = 0; r < replicas.size(); r++) {
      for (LeaderEpochs.Entry entry : replicas.get(r).leaderEpochs().entries()) {
        if (replicas.get(r).equals(longest) || entry.startOffset() < ranges.get(r).end()) {
          starts.merge(entry.epoch(), entry.startOffset(), Math::min);
        }
      }
    }
    // DeleteRecords cuts the checkpoint, and leaves the batches in their segment.
    bisectLeaderEpochs(longest, startOffset(), starts.get(starts.firstKey()))
        .headMap(starts.firstKey() + 1)
        .forEach((epoch, offset) -> starts.merge(epoch, offset, Math::min));
    // No epoch begins above a later one.
    long nextOffset = Long.MAX_VALUE;
    for (int epoch : starts.keySet().stream().sorted(Comparator.reverseOrder()).toList()) {
      nextOffset = starts.merge(epoch, nextOffset, Math::min);
    }
    return starts;
  }

  /** Where each epoch begins, among offsets that no leader-epoch-checkpoint covers. */
  private static SortedMap<Integer, Long> bisectLeaderEpochs(
      Replica replica, long fromOffset, long untilOffset) throws IOException {
    SortedMap<Integer, Long> starts = new TreeMap<>();
    BatchLocator locator = new BatchLocator();
    long low = fromOffset;
    while (low < untilOffset) {
      int epoch = epochFrom(replica, low, locator);
      // A gap before an epoch's first batch can be of the epoch before.
      low =
          Math.max(
              low,
              locator
                  .firstEndingAtOrAbove(replica, low)
                  .map(batch -> batch.header().baseOffset())
                  .orElse(low));
      starts.putIfAbsent(epoch, low++);
      for (long high = untilOffset; low < high; ) {
        long middle = (low + high) >>> 1;
        if (epochFrom(replica, middle, locator) > epoch) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
    }
    return starts;
  }

  private static int epochFrom(Replica replica, long offset, BatchLocator locator)
      throws IOException {
    return locator
        .firstEndingAtOrAbove(replica, offset)
        .map(batch -> batch.header().partitionLeaderEpoch())
        .orElse(-1);
  }
}
