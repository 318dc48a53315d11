package org.logdiff.analysis.compare.evidence;

import java.util.List;
import org.logdiff.analysis.compare.scan.DifferenceScan;
import org.logdiff.analysis.replica.key.KeyFilter;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyNotes;
import org.logdiff.analysis.replica.key.KeyState;
import org.logdiff.analysis.replica.key.KeyTable;
import org.logdiff.analysis.replica.key.KeyUpdates;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.analysis.replica.key.TouchedKeys;
import org.logdiff.analysis.replica.walk.Alignment;
import org.logdiff.analysis.replica.walk.AlignmentListener;
import org.logdiff.analysis.replica.walk.ReplicaCursor;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The second pass over one chunk: the latest record of each touched key, in each of the {@link
 * KeyViews}.
 */
public final class KeyStateScan implements AlignmentListener {

  private final TouchedKeys keys;

  /** Whether the first pass has noted all records it was told but those of transactions. */
  private final boolean isMostNoted;

  private final KeyViews views;
  private final ReplicaRange[] ranges;
  private final PartitionTransactions transactions;

  /** Per replica: the transactional batch asked about last, and the answer. */
  private final long[] askedOffset;

  private final long[] askedProducer;
  private final Outcomes.Outcome[] answer;
  private final int[] committing;
  private final boolean[] isProvenCommit;

  /** For all records; into a table. */
  KeyStateScan(
      KeyTable table,
      KeyFilter touched,
      List<ReplicaRange> ranges,
      PartitionTransactions transactions,
      KeyViews views) {
    this(new TouchedKeys(new KeyUpdates(table), touched), false, ranges, transactions, views);
  }

  /** For those that the first pass has not noted. */
  KeyStateScan(
      KeyNotes notes,
      KeyFilter touched,
      List<ReplicaRange> ranges,
      PartitionTransactions transactions,
      KeyViews views) {
    this(new TouchedKeys(new KeyUpdates(notes), touched), true, ranges, transactions, views);
  }

  private KeyStateScan(
      TouchedKeys keys,
      boolean isMostNoted,
      List<ReplicaRange> ranges,
      PartitionTransactions transactions,
      KeyViews views) {
    this.keys = keys;
    this.isMostNoted = isMostNoted;
    this.views = views;
    this.ranges = ranges.toArray(ReplicaRange[]::new);
    this.transactions = transactions;
    askedOffset = new long[this.ranges.length];
    askedProducer = new long[this.ranges.length];
    answer = new Outcomes.Outcome[this.ranges.length];
    committing = new int[this.ranges.length];
    isProvenCommit = new boolean[this.ranges.length];
  }

  @Override
  public void batch(int mask, ReplicaCursor first, Alignment alignment) {}

  @Override
  public boolean takesSameContentAsEqual() {
    return true;
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    SegmentCursor batch = first.span();
    return !batch.isControl()
        && batch.recordsCount() > 0
        && (!isMostNoted
            || batch.isTransactional()
            || !DifferenceScan.isLackedBySome(mask, first, alignment));
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    for (int rest = mask; rest != 0; ) {
      int agreeing = areEqualBytes ? rest : alignment.agreeingWithFirst(rest);
      raise(offset, agreeing, areEqualBytes, alignment);
      rest &= ~agreeing;
    }
  }

  private void raise(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    ReplicaCursor first = alignment.cursor(Alignment.lowestOf(mask));
    SegmentCursor batch = first.span();
    RecordCursor record = first.records();
    boolean isNoted = isMostNoted && !areEqualBytes && !batch.isTransactional();
    if (isNoted || batch.isControl() || !record.hasKey()) {
      return;
    }
    int counting = counting(ranges, mask, offset);
    if (counting == 0) {
      return;
    }
    long states = statesToRaise(counting, first, offset);
    if (states == 0) {
      return;
    }
    KeyHash key = KeyHash.of(record.array(), record.keyAt(), record.keyLength());
    keys.raise(key, states, KeyState.of(offset, !record.hasValue()));
  }

  /** The replicas within whose range the offset lies. */
  private static int counting(ReplicaRange[] ranges, int mask, long offset) {
    int counting = 0;
    for (int r = 0; r < ranges.length; r++) {
      if ((mask & 1 << r) != 0 && ranges[r].covers(offset)) {
        counting |= 1 << r;
      }
    }
    return counting;
  }

  /** What the first pass has noted: records that count whatever became of transactions. */
  static KeyNotes.StatesOfMet statesOfMet(List<ReplicaRange> ranges, KeyViews views) {
    ReplicaRange[] all = ranges.toArray(ReplicaRange[]::new);
    long commonStart = ranges.stream().mapToLong(ReplicaRange::start).max().orElseThrow();
    long commonEnd = ranges.stream().mapToLong(ReplicaRange::end).min().orElseThrow();
    return (replicas, offset) ->
        views.inAll(
            commonStart <= offset && offset < commonEnd
                ? replicas
                : counting(all, replicas, offset),
            offset);
  }

  private long statesToRaise(int counting, ReplicaCursor cursor, long offset) {
    SegmentCursor batch = cursor.span();
    if (!views.hasTransactions() || !batch.isTransactional()) {
      return views.inAll(counting, offset);
    }
    int replica = cursor.number();
    return switch (outcomeOf(replica, batch.producerId(), batch.baseOffset())) {
      case COMMITTED -> views.inAll(counting, offset);
      case UNPROVEN ->
          views.mask(
              isProvenCommit[replica] ? counting : 0,
              counting,
              counting & committing[replica],
              offset);
      case ABORTED, OPEN -> 0;
    };
  }

  /** Asked for each record; to ask it of the ledger once for a batch is enough. */
  private Outcomes.Outcome outcomeOf(int replica, long producerId, long baseOffset) {
    if (answer[replica] == null
        || askedOffset[replica] != baseOffset
        || askedProducer[replica] != producerId) {
      askedOffset[replica] = baseOffset;
      askedProducer[replica] = producerId;
      answer[replica] = transactions.of(producerId, baseOffset);
      boolean isOpenOrDisputed = answer[replica] == Outcomes.Outcome.UNPROVEN;
      committing[replica] =
          isOpenOrDisputed ? transactions.committingOn(producerId, baseOffset) : 0;
      isProvenCommit[replica] =
          isOpenOrDisputed
              && transactions.ledger().of(producerId, baseOffset) == Outcomes.Outcome.COMMITTED;
    }
    return answer[replica];
  }

  @Override
  public void span(ReplicaCursor cursor) {}

  @Override
  public void unknown(int replica, long first, long last) {}

  @Override
  public void undecodable(ReplicaCursor cursor, String trouble) {}

  @Override
  public void end() {
    keys.flush();
  }
}
