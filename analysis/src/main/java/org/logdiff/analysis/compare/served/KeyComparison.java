package org.logdiff.analysis.compare.served;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import org.logdiff.analysis.bulk.Block;
import org.logdiff.analysis.bulk.ListWriter;
import org.logdiff.analysis.compare.evidence.ScanRequest;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.HashRange;
import org.logdiff.analysis.replica.key.KeyBytes;
import org.logdiff.analysis.replica.key.KeyFilter;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyTable;
import org.logdiff.analysis.replica.key.KeyUpdates;
import org.logdiff.analysis.replica.key.LongTable;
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
  /** The lowest offset at which a replica serves the key's latest value. */
  private static final int OFFSET = 0;

  private static final int HASH_HIGH = 1;
  private static final int HASH_LOW = 2;
  private static final int IS_READ_COMMITTED = 3;
  private static final int VALUE_OFFSETS = 4;

  private final ScanRequest request;
  private final ParallelWalk walk;
  private final ConsumerViews views;
  private final boolean hasUnreadableRecords;

  /** A row for each key that differs. */
  private final LongTable differences;

  private final List<Chunk> chunks = new ArrayList<>();

  /** The offsets of the first and the last record that is served from a chunk of the walk. */
  private record Chunk(long first, long last) {}

  public KeyComparison(
      ScanRequest request, ParallelWalk walk, List<ReplicaRange> ranges, EventsByProducer events) {
    this.request = request;
    this.walk = walk;
    views = new ConsumerViews(request.replicas(), ranges, events);
    differences = new LongTable(request.memory(), VALUE_OFFSETS + views.replicas());
    hasUnreadableRecords = ranges.stream().anyMatch(range -> !range.unknown().isEmpty());
  }

  /**
   * @throws IOException if the disk fails or a file shrinks while it is read
   */
  public DifferingKeys run() throws IOException {
    KeyTable table =
        new KeyTable(
            request.memory(), request.replicas().stream().mapToLong(Replica::sizeBytes).sum());
    try {
      Deque<HashRange> rounds = new ArrayDeque<>(List.of(HashRange.ALL));
      while (!rounds.isEmpty()) {
        table.restart(rounds.poll());
        compare(table);
        rounds.addAll(table.postponed());
      }
      table.close();
      return new DifferingKeys(listed(), 0, hasUnreadableRecords);
    } finally {
      table.close();
      differences.close();
    }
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
    int row = differences.addRow(Long.MAX_VALUE, key.high(), key.low(), isReadCommitted ? 1 : 0);
    for (int r = 0; r < views.replicas(); r++) {
      long state = states[first + r];
      long offset = ConsumerViews.isValue(state) ? ConsumerViews.offset(state) : -1;
      differences.set(row, VALUE_OFFSETS + r, offset);
      if (offset >= 0 && offset < differences.get(row, OFFSET)) {
        differences.set(row, OFFSET, offset);
      }
    }
  }

  private List<DifferingKeys.Key> listed() throws IOException {
    differences.sort();
    BitSet holding = new BitSet();
    for (int i = 0; i < chunks.size(); i++) {
      holding.set(i, hasOneIn(chunks.get(i).first(), chunks.get(i).last()));
    }
    ListWriter<DifferingKeys.Key> listed =
        new ListWriter<>(request.listing().scratch(), KeyComparison::write, KeyComparison::read);
    try (KeyBytes bytes = new KeyBytes(request.memory(), differences.size())) {
      if (!holding.isEmpty()) {
        walk.walkSome(holding, () -> new DifferingRecords(bytes), scan -> {}, progress());
      }
      for (int row = 0; row < differences.size(); row++) {
        listed.add(keyIn(row, bytes.get(row)));
      }
    }
    return listed.toList();
  }

  private DifferingKeys.Key keyIn(int row, Bytes key) throws IOException {
    if (key == null) {
      throw new IOException(
          "the record at offset " + differences.get(row, OFFSET) + " changed while reading");
    }
    Long[] offsets = new Long[views.replicas()];
    Arrays.setAll(offsets, r -> differences.get(row, VALUE_OFFSETS + r));
    return new DifferingKeys.Key(
        new KeyEvidence(key), List.of(offsets), differences.get(row, IS_READ_COMMITTED) == 1);
  }

  private static void write(DifferingKeys.Key key, Block out) {
    out.putLong(key.valueOffsets().size());
    key.valueOffsets().forEach(out::putLong);
    out.putBytes(key.key().bytes()).putLong(key.isReadCommitted() ? 1 : 0);
  }

  private static DifferingKeys.Key read(Block in) {
    Long[] offsets = new Long[in.getInt()];
    Arrays.setAll(offsets, r -> in.getLong());
    return new DifferingKeys.Key(
        new KeyEvidence(in.getBytes()), List.of(offsets), in.getLong() == 1);
  }

  private boolean hasOneIn(long first, long last) {
    int row = differences.firstAtOrAbove(first);
    return row < differences.size() && differences.get(row, OFFSET) <= last;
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

  /** Reads the bytes of the keys that differ. */
  private final class DifferingRecords extends ServedScan {
    private final KeyBytes into;

    /** The first row at or above the offset that was served last. */
    private int next;

    private long lastOffset = Long.MAX_VALUE;

    DifferingRecords(KeyBytes into) {
      super(KeyComparison.this.views);
      this.into = into;
    }

    @Override
    boolean wants(int serving, SegmentCursor batch) {
      return hasOneIn(batch.baseOffset(), batch.lastOffset());
    }

    @Override
    void served(RecordCursor record, int serving, int holder) {
      if (record.offset() < lastOffset) {
        next = differences.firstAtOrAbove(record.offset());
      }
      lastOffset = record.offset();
      while (next < differences.size() && differences.get(next, OFFSET) < lastOffset) {
        next++;
      }
      // Logs that have diverged can have different keys at one offset.
      for (int row = next;
          row < differences.size() && differences.get(row, OFFSET) == lastOffset;
          row++) {
        KeyHash key = keyOf(record);
        if (key.high() == differences.get(row, HASH_HIGH)
            && key.low() == differences.get(row, HASH_LOW)) {
          into.put(row, record);
        }
      }
    }
  }
}
