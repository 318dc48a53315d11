package org.logdiff.analysis.diagnosis.compare.risk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchWalk;
import org.logdiff.analysis.evidence.witness.CommittedOffsets.Commit;
import org.logdiff.analysis.report.UnreadTombstones;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the consumer groups that have not read a tombstone which has its delete horizon, or lies in
 * a closed segment. A group that is only a little behind is within the active segment.
 */
final class GroupsBehind implements BatchWalk.Visitor {
  /** Some tombstones, and the one of them that can be removed first. */
  private record Tombstones(long count, long offset, long removalMs) {
    Tombstones and(Tombstones later) {
      Tombstones first = later.removalMs < removalMs ? later : this;
      return new Tombstones(count + later.count, first.offset, first.removalMs);
    }
  }

  private final RemovalTimes times;
  private final int replica;
  private final long closedBelow;

  /** From each committed offset up to the next one; null for none. */
  private final NavigableMap<Long, Tombstones> stretches = new TreeMap<>();

  private GroupsBehind(List<Commit> groups, RemovalTimes times, int replica, Replica log) {
    this.times = times;
    this.replica = replica;
    groups.forEach(group -> stretches.put(group.offset(), null));
    // The segments of a fetched replica are not those of its broker.
    closedBelow =
        log.fetched().isPresent() ? 0 : log.segments().get(log.segments().size() - 1).baseOffset();
  }

  /**
   * The most urgent comes first.
   *
   * @throws IOException if the disk fails
   */
  static List<UnreadTombstones> of(List<Commit> groups, List<Replica> replicas, RemovalTimes times)
      throws IOException {
    Map<Long, Tombstones> unread = new HashMap<>();
    for (int r = 0; r < replicas.size() && !groups.isEmpty(); r++) {
      GroupsBehind scan = new GroupsBehind(groups, times, r, replicas.get(r));
      // The comparison reports the bytes that cannot be read.
      BatchWalk.walk(replicas.get(r), scan.stretches.firstKey(), scan);
      Tombstones later = null;
      for (Map.Entry<Long, Tombstones> stretch : scan.stretches.descendingMap().entrySet()) {
        if (stretch.getValue() != null) {
          later = later == null ? stretch.getValue() : stretch.getValue().and(later);
        }
        if (later != null) {
          unread.merge(stretch.getKey(), later, GroupsBehind::worst);
        }
      }
    }
    List<UnreadTombstones> found = new ArrayList<>();
    for (Commit group : groups) {
      Tombstones own = unread.get(group.offset());
      if (own != null) {
        found.add(
            new UnreadTombstones(
                group.group(), group.offset(), group.atMs(), own.count, own.offset, own.removalMs));
      }
    }
    found.sort(Comparator.comparingLong(UnreadTombstones::earliestRemovalMs));
    return found;
  }

  /** Of two replicas, since either can be the leader when the group reads on. */
  private static Tombstones worst(Tombstones one, Tombstones other) {
    Tombstones both = one.and(other);
    return new Tombstones(Math.max(one.count, other.count), both.offset, both.removalMs);
  }

  @Override
  public boolean batch(SegmentCursor batch) {
    return batch.hasDeleteHorizon() || batch.baseOffset() < closedBelow;
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    if (record.hasValue() || !record.hasKey()) {
      return;
    }
    long removalMs =
        batch.isLegacy()
            ? times.earliestOfLegacyMs(replica)
            : times.earliestMs(replica, batch.header().deleteHorizonMs());
    if (removalMs != RemovalTimes.NEVER) {
      stretches.merge(
          stretches.floorKey(record.offset()),
          new Tombstones(1, record.offset(), removalMs),
          Tombstones::and);
    }
  }
}
