package org.logdiff.analysis.compare.served;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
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
import org.logdiff.analysis.replica.key.TouchedKeys;
import org.logdiff.analysis.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the keys on which consumers of the replicas disagree (docs/internals/semantics.md, 7). One
 * pass notes the keys of the records that some replica does not serve, and a second finds the
 * latest record of these keys in each view. Keys that do not fit into memory are worked off in
 * rounds. The bytes of the listed keys are then read from the chunks that hold them.
 */
final class KeyComparison {
  /** The lowest offset at which a replica serves the key's latest value. */
  private static final int OFFSET = 0;

  private static final int HASH_HIGH = 1;
  private static final int HASH_LOW = 2;
  private static final int FLAGS = 3;
  private static final int STATES = 4;

  private static final int READ_COMMITTED_DISAGREE = 1;
  private static final int CONSUMERS_DISAGREE = 2;
  private static final int DISPUTED = 4;

  private final ScanRequest request;
  private final ParallelWalk walk;
  private final ConsumerViews views;
  private final Predicate<KeyHash> countsLag;

  /** The number of views whose states a row keeps. */
  private final int keptViews;

  /** A row for each key that differs. */
  private final LongTable differences;

  private final List<Chunk> chunks = new ArrayList<>();

  /** The offsets of the first and the last record that is served from a chunk of the walk. */
  private record Chunk(long first, long last) {}

  /**
   * A key that differs.
   *
   * @param states in all views of the logs, or in the consumers' views of the kind that disagrees
   */
  record Row(KeyEvidence key, int flags, List<Long> states) {
    boolean isReadCommitted() {
      return (flags & READ_COMMITTED_DISAGREE) != 0;
    }

    boolean doConsumersDisagree() {
      return (flags & CONSUMERS_DISAGREE) != 0;
    }

    boolean isDisputed() {
      return (flags & DISPUTED) != 0;
    }
  }

  /**
   * @param countsLag the keys whose last record a replica that is behind may never get
   */
  KeyComparison(
      ScanRequest request, ParallelWalk walk, ConsumerViews views, Predicate<KeyHash> countsLag) {
    this.request = request;
    this.walk = walk;
    this.views = views;
    this.countsLag = countsLag;
    keptViews = (views.isOfLogs() ? 2 : 1) * views.replicas();
    differences = new LongTable(request.memory(), STATES + keptViews);
  }

  /**
   * @throws IOException if the disk fails or a file shrinks while it is read
   */
  List<Row> run() throws IOException {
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
      return listed();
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
    boolean doConsumersDisagree = isReadCommitted || views.disagree(states, views.replicas());
    boolean isLagCounted = countsLag.test(key);
    boolean isDisputed =
        views.dispute(states, 0, isLagCounted)
            || (views.isOfLogs() && views.dispute(states, views.replicas(), isLagCounted));
    int flags =
        (isReadCommitted ? READ_COMMITTED_DISAGREE : 0)
            | (doConsumersDisagree ? CONSUMERS_DISAGREE : 0)
            | (isDisputed ? DISPUTED : 0);
    if (flags == 0) {
      return;
    }
    int first = doConsumersDisagree && !isReadCommitted && !views.isOfLogs() ? views.replicas() : 0;
    int row = differences.addRow(Long.MAX_VALUE, key.high(), key.low(), flags);
    for (int view = 0; view < keptViews; view++) {
      long state = states[first + view];
      long offset = ConsumerViews.isValue(state) ? ConsumerViews.offset(state) : -1;
      differences.set(row, STATES + view, state);
      if (offset >= 0 && offset < differences.get(row, OFFSET)) {
        differences.set(row, OFFSET, offset);
      }
    }
  }

  private List<Row> listed() throws IOException {
    differences.sort();
    BitSet holding = new BitSet();
    for (int i = 0; i < chunks.size(); i++) {
      holding.set(i, hasOneIn(chunks.get(i).first(), chunks.get(i).last()));
    }
    ListWriter<Row> listed =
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

  private Row keyIn(int row, Bytes key) throws IOException {
    if (key == null) {
      throw new IOException(
          "the record at offset " + differences.get(row, OFFSET) + " changed while reading");
    }
    Long[] states = new Long[keptViews];
    Arrays.setAll(states, view -> differences.get(row, STATES + view));
    return new Row(new KeyEvidence(key), differences.getInt(row, FLAGS), List.of(states));
  }

  private static void write(Row row, Block out) {
    out.putBytes(row.key().bytes()).putLong(row.flags()).putList(row.states(), out::putLong);
  }

  private static Row read(Block in) {
    return new Row(new KeyEvidence(in.getBytes()), in.getInt(), in.getList(in::getLong));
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
