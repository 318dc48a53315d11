package org.logdiff.analysis.compare.served;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.logdiff.analysis.compare.evidence.ScanRequest;
import org.logdiff.analysis.replica.key.HashRange;
import org.logdiff.analysis.replica.key.KeyFilter;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyTable;
import org.logdiff.analysis.replica.key.KeyUpdates;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.analysis.replica.key.TouchedKeys;
import org.logdiff.analysis.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.transaction.EventsByProducer;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the keys on which consumers of the replicas disagree (docs/internals/semantics.md, 7). One
 * pass notes the keys of the records that some replica does not serve, and a second finds the
 * latest record of these keys in each view. Keys that do not fit into memory are worked off in
 * rounds. The bytes of the listed keys are then read from the chunks that hold them.
 */
public final class KeyComparison {
  private static final Comparator<Difference> ORDER =
      Comparator.comparingLong(Difference::offset)
          .thenComparingLong(difference -> difference.key().high())
          .thenComparingLong(difference -> difference.key().low());

  private final ScanRequest request;
  private final ParallelWalk walk;
  private final ConsumerViews views;
  private final boolean hasUnreadableRecords;

  /** Those with the lowest offsets; the last is at the head. */
  private final PriorityQueue<Difference> kept = new PriorityQueue<>(ORDER.reversed());

  private final List<Chunk> chunks = new ArrayList<>();
  private long notKept;

  /**
   * @param offset the lowest at which a replica serves the key's latest value
   */
  private record Difference(
      KeyHash key, long offset, List<Long> valueOffsets, boolean isReadCommitted) {}

  /** The offsets of the first and the last record that is served from a chunk of the walk. */
  private record Chunk(long first, long last) {}

  public KeyComparison(
      ScanRequest request, ParallelWalk walk, List<ReplicaRange> ranges, EventsByProducer events) {
    this.request = request;
    this.walk = walk;
    views = new ConsumerViews(request.replicas(), ranges, events);
    hasUnreadableRecords = ranges.stream().anyMatch(range -> !range.unknown().isEmpty());
  }

  /**
   * @throws IOException if the disk fails or a file shrinks while it is read
   */
  public DifferingKeys run() throws IOException {
    KeyTable table = new KeyTable(request.memory());
    try {
      Deque<HashRange> rounds = new ArrayDeque<>(List.of(HashRange.ALL));
      while (!rounds.isEmpty()) {
        table.restart(rounds.poll());
        compare(table);
        rounds.addAll(table.postponed());
      }
    } finally {
      table.close();
    }
    return new DifferingKeys(listed(), notKept, hasUnreadableRecords);
  }

  private void compare(KeyTable table) throws IOException {
    walk.walk(() -> new MissedRecords(table), scan -> {}, progress());
    if (table.isEmpty()) {
      return;
    }
    table.giveStates(2 * views.replicas(), request.threads());
    KeyFilter noted = KeyFilter.of(table);
    chunks.clear();
    walk.walk(
        () -> new LatestRecords(table, noted),
        scan -> chunks.add(new Chunk(scan.first, scan.last)),
        progress());
    table.forEach(this::judge);
  }

  private void judge(KeyHash key, long[] states) {
    boolean isReadCommitted = views.disagree(states, 0);
    if (!isReadCommitted && !views.disagree(states, views.replicas())) {
      return;
    }
    int first = isReadCommitted ? 0 : views.replicas();
    List<Long> offsets =
        Arrays.stream(states, first, first + views.replicas())
            .mapToObj(state -> ConsumerViews.isValue(state) ? ConsumerViews.offset(state) : -1)
            .toList();
    long lowest = offsets.stream().filter(offset -> offset >= 0).min(Long::compare).orElseThrow();
    kept.add(new Difference(key, lowest, offsets, isReadCommitted));
    if (kept.size() > request.mostKeys()) {
      kept.poll();
      notKept++;
    }
  }

  private List<DifferingKeys.Key> listed() throws IOException {
    NavigableSet<Long> offsets = new TreeSet<>();
    kept.forEach(difference -> offsets.add(difference.offset()));
    BitSet holding = new BitSet();
    for (int i = 0; i < chunks.size(); i++) {
      holding.set(i, hasOneIn(offsets, chunks.get(i).first(), chunks.get(i).last()));
    }
    Map<KeyHash, Bytes> bytes = new ConcurrentHashMap<>();
    if (!holding.isEmpty()) {
      walk.walkSome(holding, () -> new KeyBytes(offsets, bytes), scan -> {}, progress());
    }
    List<DifferingKeys.Key> listed = new ArrayList<>();
    for (Difference each : kept.stream().sorted(ORDER).toList()) {
      Bytes key = bytes.get(each.key());
      if (key == null) {
        throw new IOException("the record at offset " + each.offset() + " changed while reading");
      }
      listed.add(
          new DifferingKeys.Key(new KeyEvidence(key), each.valueOffsets(), each.isReadCommitted()));
    }
    return listed;
  }

  private static boolean hasOneIn(NavigableSet<Long> offsets, long first, long last) {
    Long next = offsets.ceiling(first);
    return next != null && next <= last;
  }

  private LongConsumer progress() {
    return request.progress().apply("listing the keys that differ");
  }

  /** Notes the keys of the records that one replica serves and another does not. */
  private final class MissedRecords extends ServedScan {
    private final KeyUpdates keys;

    MissedRecords(KeyTable table) {
      super(KeyComparison.this.views);
      keys = new KeyUpdates(table);
    }

    @Override
    boolean wants(int serving, SegmentCursor batch) {
      return isMissed(serving, batch.baseOffset()) || isMissed(serving, batch.lastOffset());
    }

    private boolean isMissed(int serving, long offset) {
      return views.isMissed(serving & views.covering(offset), offset);
    }

    @Override
    void served(RecordCursor record, int serving, int holder) {
      if (views.isMissed(serving, record.offset())) {
        keys.add(keyOf(record));
      }
    }

    @Override
    public void end() {
      keys.flush();
    }
  }

  /** Finds the latest record of each noted key, in each view. */
  private final class LatestRecords extends ServedScan {
    private final TouchedKeys keys;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    LatestRecords(KeyTable table, KeyFilter noted) {
      super(KeyComparison.this.views);
      keys = new TouchedKeys(new KeyUpdates(table), noted);
    }

    @Override
    boolean wants(int serving, SegmentCursor batch) {
      return true;
    }

    @Override
    void served(RecordCursor record, int serving, int holder) {
      long offset = record.offset();
      first = Math.min(first, offset);
      last = Math.max(last, offset);
      keys.raise(keyOf(record), serving, ConsumerViews.state(offset, !record.hasValue(), holder));
    }

    @Override
    public void end() {
      keys.flush();
    }
  }

  /** Reads the keys of the records at some offsets. */
  private final class KeyBytes extends ServedScan {
    private final NavigableSet<Long> offsets;
    private final Map<KeyHash, Bytes> into;

    KeyBytes(NavigableSet<Long> offsets, Map<KeyHash, Bytes> into) {
      super(KeyComparison.this.views);
      this.offsets = offsets;
      this.into = into;
    }

    @Override
    boolean wants(int serving, SegmentCursor batch) {
      return hasOneIn(offsets, batch.baseOffset(), batch.lastOffset());
    }

    @Override
    void served(RecordCursor record, int serving, int holder) {
      if (offsets.contains(record.offset())) {
        into.put(keyOf(record), record.key().orElseThrow());
      }
    }
  }
}
