package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.KeyJudge;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * The keys whose final states are not healthy at first sight, off the heap. After {@link #finish},
 * they are numbered in the order of the lowest offset that is in question for each.
 */
public final class Suspects implements AutoCloseable {
  /** The views that make a key suspicious. A further one ends at the last stable offset. */
  private static final int FINAL_VIEWS = 3;

  private static final int OFFSET = 0;
  private static final int HASH_HIGH = 1;
  private static final int HASH_LOW = 2;
  private static final int ROW = 3;

  private final List<ReplicaRange> ranges;
  private final KeyJudge judge;
  private final KeyJudge.Excuse hasParted;
  private final PagePool memory;
  private final int replicaCount;
  private final int allStates;
  private final int finalStates;

  /** The final states, in the order in which the keys were met. */
  private final LongTable rows;

  /** Until {@link #finish}: each key's offset in question, its hash and its row. */
  private final LongTable met;

  /** By a key's number: the offset in question, and the key's row. */
  private final LongTable order;

  private KeyIndex index;
  private long lowestOffset = Long.MAX_VALUE;
  private long lowestTombstoneOffset = Long.MAX_VALUE;
  private volatile boolean differsBelowStableOffset;
  private volatile boolean doesOtherKeyDiffer;

  /**
   * @param states of each key, as {@code KeyViews} has them
   */
  public Suspects(List<ReplicaRange> ranges, int states, PagePool memory) {
    this.ranges = ranges;
    this.memory = memory;
    judge = new KeyJudge(ranges);
    hasParted = (replica, offset) -> ranges.get(replica).partsAtEnd();
    replicaCount = ranges.size();
    allStates = states;
    finalStates = Math.min(states, FINAL_VIEWS * replicaCount);
    rows = new LongTable(memory, finalStates);
    met = new LongTable(memory, ROW + 1);
    order = new LongTable(memory, 2);
  }

  /** Keeps a key if it is suspicious. By any thread. */
  public void judge(KeyHash hash, long[] states) {
    if (KeyJudge.areEqual(states, 0, allStates)) {
      return;
    }
    long offset = Long.MAX_VALUE;

    for (int from = 0; from < finalStates; from += replicaCount) {
      for (KeyJudgement judgement : judgeView(states, from)) {
        offset = Math.min(offset, judgement.offset());
      }
    }
    if (!differsBelowStableOffset
        && finalStates < allStates
        && !judgeView(states, finalStates).isEmpty()) {
      differsBelowStableOffset = true;
    }
    if (offset != Long.MAX_VALUE) {
      keep(hash, states, offset);
    } else if (lacksLaterRecord(states)) {
      doesOtherKeyDiffer = true;
    }
  }

  private boolean lacksLaterRecord(long[] states) {
    for (int r = 0; r < replicaCount; r++) {
      for (int other = 0; other < replicaCount; other++) {
        if (states[other] > states[r]
            && (KeyState.isValue(states[other]) || KeyState.isValue(states[r]))
            && ranges.get(r).covers(KeyState.offset(states[other]))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether the value of a key that is not suspicious differs in the first view, and neither lag
   * nor a log start explains that.
   */
  public boolean doesOtherKeyDiffer() {
    return doesOtherKeyDiffer;
  }

  /** A replica's latest record of a key in the first view, as a {@link KeyState}. */
  public long stateOf(int key, int replica) {
    return rows.get(rowOf(key), replica);
  }

  private List<KeyJudgement> judgeView(long[] states, int from) {
    return KeyJudge.areEqual(states, from, replicaCount) || isAsBefore(states, from)
        ? List.of()
        : judge.judge(Arrays.copyOfRange(states, from, from + replicaCount), hasParted);
  }

  /** Whether the states of one view are those of the view before. */
  private boolean isAsBefore(long[] states, int from) {
    return from > 0
        && Arrays.equals(states, from, from + replicaCount, states, from - replicaCount, from);
  }

  private synchronized void keep(KeyHash hash, long[] states, long offset) {
    int row = rows.add(1);
    for (int i = 0; i < finalStates; i++) {
      rows.set(row, i, states[i]);
      if (!KeyState.isNone(states[i])) {
        lowestOffset = Math.min(lowestOffset, KeyState.offset(states[i]));
      }
      if (i < replicaCount && KeyState.isTombstone(states[i])) {
        lowestTombstoneOffset = Math.min(lowestTombstoneOffset, KeyState.offset(states[i]));
      }
    }
    met.addRow(offset, hash.high(), hash.low(), row);
  }

  /** Numbers the keys, after all were judged. */
  public void finish() {
    met.sort();
    index = new KeyIndex(memory, size());
    for (int key = 0; key < size(); key++) {
      index.add(new KeyHash(met.get(key, HASH_HIGH), met.get(key, HASH_LOW)));
      order.addRow(met.get(key, OFFSET), met.get(key, ROW));
    }
    met.close();
  }

  private int rowOf(int key) {
    return order.getInt(key, 1);
  }

  /**
   * Whether consumers may disagree on a key until a running transaction ends, because the record
   * that ends the difference lies beyond the last stable offset.
   */
  public boolean differsBelowStableOffset() {
    return differsBelowStableOffset;
  }

  public int size() {
    return rows.size();
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  /** The lowest offset of any final state of a suspect; MAX_VALUE without suspects. */
  public long lowestOffset() {
    return lowestOffset;
  }

  /** The lowest offset of a tombstone among the states of the first view; else MAX_VALUE. */
  public long lowestTombstoneOffset() {
    return lowestTombstoneOffset;
  }

  /** -1 for a key that is not suspicious. */
  public int numberOf(KeyHash hash) {
    return index.numberOf(hash);
  }

  /** See {@link KeyIndex#newFinder}. */
  public ToIntFunction<KeyHash> newFinder() {
    return index.newFinder();
  }

  public KeyHash hashOf(int key) {
    return index.hashOf(key);
  }

  /** The lowest offset at which a value of the key is wrongly there, or wrongly gone. */
  long offsetOf(int key) {
    return order.get(key, OFFSET);
  }

  /** Whether the record at an offset is the key's last on some replica, in some view. */
  boolean isFinal(int key, long offset) {
    for (int i = 0, row = rowOf(key); i < finalStates; i++) {
      if (KeyState.offset(rows.get(row, i)) == offset) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    rows.close();
    met.close();
    order.close();
    if (index != null) {
      index.close();
    }
  }
}
