package org.logdiff.analysis.diagnosis.compare.served;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.transaction.EventsByProducer;
import org.logdiff.analysis.diagnosis.transaction.ServedTransactions;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.RecordViews;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The views that consumers have of a partition: two for each replica. With n replicas, view r is
 * that of a {@code read_committed} consumer of replica r. View n + r goes on beyond the last stable
 * offset, as {@code read_uncommitted} does, but leaves out aborted records, since healthy replicas
 * remove those at different times. Sets of views are bit masks.
 *
 * <p>In the views {@link #ofLogs}, no LSO holds a consumer back.
 */
final class ConsumerViews implements RecordViews {
  /** Low bits of a state that name the lowest replica with the same record. */
  private static final int REPLICA_BITS = 4;

  private final boolean isOfLogs;
  private final int replicas;
  private final ServedTransactions[] transactions;
  private final long[] starts;
  private final long[] ends;

  /** By replica: the offset from which its log start excuses no absence. */
  private final long[] dueFrom;

  /** By view: the offset from which the replica has yet to fetch what the others have. */
  private final long[] lagsFrom;

  ConsumerViews(
      List<Replica> opened, List<ReplicaRange> ranges, EventsByProducer events, long[] dueFrom) {
    this.dueFrom = dueFrom;
    isOfLogs = false;
    replicas = opened.size();
    transactions = new ServedTransactions[replicas];
    starts = new long[replicas];
    ends = new long[replicas];
    lagsFrom = new long[2 * replicas];
    for (int r = 0; r < replicas; r++) {
      ReplicaRange range = ranges.get(r);
      transactions[r] = new ServedTransactions(r, opened.get(r), range, events);
      starts[r] = range.start();
      // A tail that was never committed is outside the range, and no consumer has read it.
      ends[r] = range.partsAtEnd() ? opened.get(r).logEndOffset() : range.end();
      lagsFrom[replicas + r] = range.partsAtEnd() ? Long.MAX_VALUE : ends[r];
      boolean isStuck = transactions[r].firstOpenOffset() != Long.MAX_VALUE;
      lagsFrom[r] = isStuck ? Long.MAX_VALUE : lagsFrom[replicas + r];
    }
  }

  private ConsumerViews(ConsumerViews consumers) {
    isOfLogs = true;
    replicas = consumers.replicas;
    transactions = consumers.transactions;
    starts = consumers.starts;
    dueFrom = consumers.dueFrom;
    ends = consumers.ends;
    lagsFrom = new long[2 * replicas];
    Arrays.setAll(lagsFrom, view -> consumers.lagsFrom[replicas + view % replicas]);
  }

  /**
   * Views in which view r has all records that are neither aborted nor open on replica r. View n +
   * r adds the transactions that are open there and have ended on another replica.
   */
  ConsumerViews ofLogs() {
    return new ConsumerViews(this);
  }

  boolean isOfLogs() {
    return isOfLogs;
  }

  /** The replicas on which a transaction is open that has ended on another replica. */
  Set<Integer> stuck() {
    return IntStream.range(0, replicas)
        .filter(r ->
            transactions[r].openTransactions().entrySet().stream()
                .anyMatch(open -> !isOpenEverywhere(open.getKey(), open.getValue())))
        .boxed()
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The first offset of a transaction that is still running, or else the highest log end. */
  long decidedEnd() {
    return Arrays.stream(transactions)
        .flatMap(each -> each.openTransactions().entrySet().stream())
        .filter(open -> isOpenEverywhere(open.getKey(), open.getValue()))
        .mapToLong(Map.Entry::getValue)
        .reduce(Arrays.stream(ends).max().orElseThrow(), Math::min);
  }

  private boolean isOpenEverywhere(long producerId, long offset) {
    return IntStream.range(0, replicas)
        .allMatch(r -> offset >= ends[r] || isOpen(r, producerId, Math.max(offset, starts[r])));
  }

  private boolean isOpen(int replica, long producerId, long offset) {
    return transactions[replica].openTransactions().getOrDefault(producerId, Long.MAX_VALUE)
        <= offset;
  }

  int replicas() {
    return replicas;
  }

  /** The views of one replica in which a data batch of that replica is served. */
  int serving(int replica, SegmentCursor batch) {
    return batch.isTransactional()
        ? serving(replica, batch.producerId(), batch.lastOffset())
        : reaching(replica, batch.lastOffset());
  }

  private int serving(int replica, long producerId, long lastOffset) {
    if (transactions[replica].isAborted(producerId, lastOffset)) {
      return 0;
    }
    if (isOfLogs && isOpen(replica, producerId, lastOffset)) {
      return isOpenEverywhere(producerId, lastOffset) ? 0 : 1 << replicas + replica;
    }
    return reaching(replica, lastOffset);
  }

  /** The views of one replica that its LSO does not hold back before an offset. */
  private int reaching(int replica, long offset) {
    boolean isStable = isOfLogs || offset < transactions[replica].firstOpenOffset();
    return (isStable ? 1 << replica : 0) | 1 << replicas + replica;
  }

  boolean isAnyBeginningMissing() {
    return !Arrays.equals(dueFrom, starts);
  }

  boolean hasOpenTransaction() {
    return Arrays.stream(transactions).anyMatch(each -> !each.openTransactions().isEmpty());
  }

  @Override
  public int count() {
    return 2 * replicas;
  }

  @Override
  public long ofTransactional(long producerId, long baseOffset, long lastOffset) {
    int views = 0;
    for (int r = 0; r < replicas; r++) {
      views |= serving(r, producerId, lastOffset);
    }
    return views;
  }

  /** No transaction begins within such a record's batch, so any offset of the batch will do. */
  @Override
  public long ofNonTransactional(long offset) {
    int views = 0;
    for (int r = 0; r < replicas; r++) {
      views |= reaching(r, offset);
    }
    return views;
  }

  @Override
  public long ofHolders(int holders, long offset) {
    return (holders | holders << replicas) & covering(offset);
  }

  @Override
  public boolean wantsOnlyLacked() {
    return false;
  }

  @Override
  public boolean wantsKey(long views, long offset) {
    return isMissed((int) views, offset);
  }

  /** The views of the replicas whose log covers an offset. */
  int covering(long offset) {
    int mask = 0;
    for (int r = 0; r < replicas; r++) {
      mask |= starts[r] <= offset && offset < ends[r] ? 1 << r : 0;
    }
    return mask | mask << replicas;
  }

  /** Whether a record is served in some views, and missed by another of the same kind. */
  boolean isMissed(int serving, long offset) {
    int kind = (1 << replicas) - 1;
    for (int view = 0; view < 2 * replicas; view++) {
      boolean isServedElsewhere = (serving & (view < replicas ? kind : kind << replicas)) != 0;
      if (isServedElsewhere && (serving & 1 << view) == 0 && isDue(view, offset)) {
        return true;
      }
    }
    return false;
  }

  /** Whether neither the log start nor lag explains that a view lacks an offset. */
  private boolean isDue(int view, long offset) {
    return dueFrom[view % replicas] <= offset && offset < lagsFrom[view];
  }

  /**
   * A view's latest record of a key; a later record is a larger number, and 0 is none. Logs that
   * have diverged can have different records at one offset, so the state names a holder.
   */
  @Override
  public long state(long offset, boolean isTombstone, int holders) {
    return KeyState.of(offset, isTombstone) << REPLICA_BITS | Alignment.lowestOf(holders);
  }

  /** The lowest replica that has the record. */
  static int holder(long state) {
    return (int) state & (1 << REPLICA_BITS) - 1;
  }

  /** -1 for none. */
  static long offset(long state) {
    return KeyState.offset(state >> REPLICA_BITS);
  }

  static boolean isValue(long state) {
    return KeyState.isValue(state >> REPLICA_BITS);
  }

  static Disputes.Last last(long state) {
    return new Disputes.Last(offset(state), isValue(state));
  }

  /** By replica, a key's last record that is neither aborted nor open there. */
  static List<Disputes.Last> committed(long[] states, int replicas) {
    List<Disputes.Last> committed = new ArrayList<>(replicas);
    for (int r = 0; r < replicas; r++) {
      committed.add(last(states[r]));
    }
    return committed;
  }

  /** By replica, a later record that is open there. Only the views {@link #ofLogs} have any. */
  static List<Disputes.Last> open(long[] states, int replicas) {
    List<Disputes.Last> open = new ArrayList<>(replicas);
    for (int r = 0; r < replicas; r++) {
      long withOpen = states.length > replicas ? states[replicas + r] : states[r];
      open.add(withOpen == states[r] ? Disputes.Last.NONE : last(withOpen));
    }
    return open;
  }

  /**
   * Whether the views of one kind will still differ in a key when every replica has caught up. A
   * record that only the latest copy has yet ends a dispute about the key's earlier records.
   *
   * @param countsLag whether a replica that is behind may never get the key's last record
   */
  boolean dispute(long[] states, int first, boolean countsLag) {
    long last = 0;
    for (int view = first; view < first + replicas; view++) {
      last = Math.max(last, states[view]);
    }
    for (int r = 0; r < replicas; r++) {
      long own = states[first + r];
      if (own != last
          && (isValue(own) || isValue(last))
          && (countsLag || isDue(replicas + r, offset(last)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether two views of one kind end with different values of a key.
   *
   * @param states of the key, by view
   * @param first the lowest view of the kind
   */
  boolean disagree(long[] states, int first) {
    for (int later = first; later < first + replicas; later++) {
      for (int earlier = first; earlier < first + replicas; earlier++) {
        if (states[later] > states[earlier]
            && (isValue(states[later]) || isValue(states[earlier]))
            && isDue(earlier, offset(states[later]))) {
          return true;
        }
      }
    }
    return false;
  }
}
