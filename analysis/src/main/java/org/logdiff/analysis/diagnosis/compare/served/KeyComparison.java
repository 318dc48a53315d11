package org.logdiff.analysis.diagnosis.compare.served;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.diagnosis.assess.Silence;
import org.logdiff.analysis.diagnosis.compare.evidence.EvidenceScan;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.ListWriter;
import org.logdiff.analysis.evidence.replica.key.KeyBytes;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;

/**
 * Finds the keys on which consumers of the replicas disagree (docs/internals/semantics.md, 7).
 * {@link LatestServed} gives their latest records. The bytes of the suspicious keys are known, and
 * those of any others are read from the chunks that hold them.
 *
 * <p>Each replica is read twice: as {@code read_committed} with its own indexes and LSO, and beyond
 * the LSO without the records that it treats as aborted. Where damage or a missing segment hides
 * offsets, the broker is taken to have received the markers that others have there. A key is
 * listed, without a finding, even if a record behind a running transaction will end the difference.
 *
 * <p>A key does not differ if the later of its two records is below a log start that retention
 * explains, or in a tail that was never committed. Nor does it if the other replica will still
 * fetch that record, unless that replica's LSO is stuck or its log has diverged. Markers that it
 * can still fetch count as fetched.
 */
final class KeyComparison {
  /** The lowest offset at which a replica serves the key's latest value. */
  private static final int OFFSET = 0;

  private static final int HASH_HIGH = 1;
  private static final int HASH_LOW = 2;
  private static final int FLAGS = 3;
  private static final int STATES = 4;

  /** In the table of the keys that are read: the replica to read, and the row of the key. */
  private static final int HOLDER = 1;

  private static final int ROW = 2;

  private static final int READ_COMMITTED_DISAGREE = 1;
  private static final int CONSUMERS_DISAGREE = 2;
  private static final int DISPUTED = 4;

  private final ScanRequest request;
  private final ParallelWalk walk;
  private final EvidenceScan scan;
  private final ConsumerViews views;
  private final Predicate<KeyHash> countsLag;
  private final SilenceRule rule;

  /** The number of views whose states a row keeps. */
  private final int keptViews;

  /** A row for each key that differs. */
  private final LongTable differences;

  private long highestOffset = -1;

  /** A key that differs. */
  static final class Row {
    final KeyEvidence key;
    final boolean isReadCommitted;

    /** In all views of the logs, or in the consumers' views of the kind that disagrees. */
    final long[] states;

    final Silence silence;

    private Row(Bytes key, boolean isReadCommitted, long[] states, Silence silence) {
      this.key = new KeyEvidence(key);
      this.isReadCommitted = isReadCommitted;
      this.states = states;
      this.silence = silence;
    }
  }

  /**
   * @param disagreeing the keys on which consumers disagree
   * @param areAllReadCommitted whether read_committed consumers disagree on each of those
   * @param highestOffset of any state of any row
   * @param silence about all disputed keys
   */
  record Rows(
      List<Row> disagreeing,
      boolean areAllReadCommitted,
      List<Row> disputed,
      long highestOffset,
      Silence silence) {}

  /**
   * @param countsLag the keys whose last record a replica that is behind may never get
   */
  KeyComparison(
      ScanRequest request,
      ParallelWalk walk,
      EvidenceScan scan,
      ConsumerViews views,
      Predicate<KeyHash> countsLag,
      SilenceRule rule) {
    this.rule = rule;
    this.request = request;
    this.walk = walk;
    this.scan = scan;
    this.views = views;
    this.countsLag = countsLag;
    keptViews = (views.isOfLogs() ? 2 : 1) * views.replicas();
    differences = new LongTable(request.memory(), STATES + keptViews);
  }

  /**
   * @throws IOException if the disk fails or a file shrinks while it is read
   */
  Rows run() throws IOException {
    try (differences) {
      new LatestServed(request, walk, views).forEach(scan.sieve(), this::judge);
      return listed();
    }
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
    keep(key, flags, states, first);
  }

  private synchronized void keep(KeyHash key, int flags, long[] states, int first) {
    int row = differences.addRow(Long.MAX_VALUE, key.high(), key.low(), flags);
    for (int view = 0; view < keptViews; view++) {
      long state = states[first + view];
      long offset = ConsumerViews.isValue(state) ? ConsumerViews.offset(state) : -1;
      differences.set(row, STATES + view, state);
      highestOffset = Math.max(highestOffset, ConsumerViews.offset(state));
      if (offset >= 0 && offset < differences.get(row, OFFSET)) {
        differences.set(row, OFFSET, offset);
      }
    }
  }

  private Rows listed() throws IOException {
    differences.sort();
    ListWriter<Row> listed =
        new ListWriter<>(request.listing().scratch(), KeyComparison::write, KeyComparison::read);
    Silence silence = Silence.NONE;
    try (KeyBytes bytes = new KeyBytes(request.memory(), differences.size());
        LongTable numbers = new LongTable(request.memory(), 1)) {
      ToIntFunction<KeyHash> finder = scan.newFinder();
      for (int row = 0; row < differences.size(); row++) {
        numbers.addRow(finder.applyAsInt(hashIn(row)));
      }
      readUnknown(numbers, bytes);
      for (int row = 0; row < differences.size(); row++) {
        int number = numbers.getInt(row, 0);
        Row key = keyIn(row, number < 0 ? bytes.get(row) : scan.bytesOf(number));
        listed.add(key);
        silence = silence.and(key.silence);
      }
    }
    List<Row> all = listed.toList();
    BitSet disagreeing = rowsWith(CONSUMERS_DISAGREE);
    return new Rows(
        LazyList.select(all, disagreeing),
        disagreeing.equals(rowsWith(READ_COMMITTED_DISAGREE)),
        LazyList.select(all, rowsWith(DISPUTED)),
        highestOffset,
        silence);
  }

  private BitSet rowsWith(int flag) {
    BitSet rows = new BitSet();
    for (int row = 0; row < differences.size(); row++) {
      rows.set(row, (differences.get(row, FLAGS) & flag) != 0);
    }
    return rows;
  }

  /**
   * Reads each key's latest record, because a stuck replica differs in the keys of the log's tail.
   */
  private void readUnknown(LongTable numbers, KeyBytes into) throws IOException {
    try (LongTable wanted = new LongTable(request.memory(), ROW + 1)) {
      for (int row = 0; row < differences.size(); row++) {
        if (numbers.get(row, 0) < 0) {
          long latest = 0;
          for (int view = 0; view < keptViews; view++) {
            latest = Math.max(latest, differences.get(row, STATES + view));
          }
          wanted.addRow(ConsumerViews.offset(latest), ConsumerViews.holder(latest), row);
        }
      }
      if (wanted.size() > 0) {
        wanted.sort();
        walk.walkOnly(
            (replica, first, last) -> hasOneIn(wanted, 1 << replica, first, last),
            () -> new WantedRecords(wanted, into),
            done -> {},
            request.progress().apply("listing the keys that differ"));
      }
    }
  }

  private KeyHash hashIn(int row) {
    return new KeyHash(differences.get(row, HASH_HIGH), differences.get(row, HASH_LOW));
  }

  private Row keyIn(int row, Bytes key) throws IOException {
    if (key == null) {
      throw new IOException(
          "the record at offset " + differences.get(row, OFFSET) + " changed while reading");
    }
    long[] states = new long[keptViews];
    for (int view = 0; view < keptViews; view++) {
      states[view] = differences.get(row, STATES + view);
    }
    long flags = differences.get(row, FLAGS);
    return new Row(
        key,
        (flags & READ_COMMITTED_DISAGREE) != 0,
        states,
        (flags & DISPUTED) == 0
            ? Silence.NONE
            : rule.of(
                ConsumerViews.committed(states, views.replicas()),
                ConsumerViews.open(states, views.replicas())));
  }

  private static void write(Row row, Block out) {
    out.putLong(row.states.length);
    for (long state : row.states) {
      out.putLong(state);
    }
    out.putBytes(row.key.bytes()).putLong(row.isReadCommitted ? 1 : 0);
    out.putLong(row.silence.targets().size());
    row.silence.targets().forEach(out::putLong);
    out.putLong(row.silence.isDueToCopy() ? 1 : 0);
  }

  private static Row read(Block in) {
    long[] states = new long[in.getInt()];
    for (int view = 0; view < states.length; view++) {
      states[view] = in.getLong();
    }
    Bytes key = in.getBytes();
    boolean isReadCommitted = in.getInt() != 0;
    Integer[] targets = new Integer[in.getInt()];
    Arrays.setAll(targets, any -> in.getInt());
    return new Row(key, isReadCommitted, states, new Silence(List.of(targets), in.getInt() != 0));
  }

  private static boolean hasOneIn(LongTable wanted, int holders, long first, long last) {
    for (int i = wanted.firstAtOrAbove(first);
        i < wanted.size() && wanted.get(i, OFFSET) <= last;
        i++) {
      if ((holders & 1 << wanted.getInt(i, HOLDER)) != 0) {
        return true;
      }
    }
    return false;
  }

  /** Reads the bytes of the keys in a table. */
  private final class WantedRecords extends QuietScan {
    private final LongTable wanted;
    private final KeyBytes into;

    /** The first row at or above the offset that was read last. */
    private int next;

    private long lastOffset = Long.MAX_VALUE;

    WantedRecords(LongTable wanted, KeyBytes into) {
      this.wanted = wanted;
      this.into = into;
    }

    @Override
    public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
      return hasOneIn(wanted, mask, first.span().baseOffset(), first.span().lastOffset());
    }

    @Override
    public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
      if (offset < lastOffset) {
        next = wanted.firstAtOrAbove(offset);
      }
      lastOffset = offset;
      while (next < wanted.size() && wanted.get(next, OFFSET) < offset) {
        next++;
      }
      // Logs that have diverged can have different keys at one offset.
      for (int i = next; i < wanted.size() && wanted.get(i, OFFSET) == offset; i++) {
        int holder = wanted.getInt(i, HOLDER);
        int row = wanted.getInt(i, ROW);
        RecordCursor record =
            alignment.cursor(areEqualBytes ? Alignment.lowestOf(mask) : holder).records();
        if ((mask & 1 << holder) != 0
            && record.hasKey()
            && ServedScan.keyOf(record).equals(hashIn(row))) {
          into.put(row, record);
        }
      }
    }
  }
}
