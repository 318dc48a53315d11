package org.logdiff.analysis.evidence.replica.key;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;

/**
 * The keys touched by a difference, and later, each with its latest record per replica. Open
 * addressing in pages off the heap, so that millions of keys cost no heap: 16 bytes of hash for
 * each and, once it has states, 8 bytes for each of these. Serves several threads; a lock per
 * stripe, best taken for many keys at once ({@link KeyUpdates}).
 *
 * <p>When the budget is used up, the table halves its {@link HashRange}: keys outside are dropped
 * and the half is remembered in {@link #postponed()}, to be worked off in another pass.
 */
public final class KeyTable {
  /** A stripe is copied to the heap when it grows, so it must not be large. */
  private static final long MOST_STRIPE_BYTES = 8 << 20;

  /** Each stripe that has a key takes a page, which small logs cannot fill. */
  private static final int FEWEST_STRIPES = 2;

  /** Enough that threads seldom wait for each other. */
  private static final int USUAL_STRIPES = 64;

  private static final int MOST_STRIPES = 4096;

  private final PagePool pool;
  private final KeyStripe[] stripes;
  private final int stripeShift;
  private final List<HashRange> postponed = new ArrayList<>();
  private volatile HashRange range;

  /** A table without states, for all keys. */
  public KeyTable(PagePool pool) {
    this(pool, pool.budgetBytes());
  }

  /**
   * @param expectedBytes about how large it can get
   */
  public KeyTable(PagePool pool, long expectedBytes) {
    this.pool = pool;
    range = HashRange.ALL;
    long wanted =
        Long.highestOneBit(
            Math.max(1, 2 * Math.min(expectedBytes, pool.budgetBytes()) / MOST_STRIPE_BYTES));
    long fewest =
        Math.min(
            USUAL_STRIPES,
            Long.highestOneBit(Math.max(FEWEST_STRIPES, expectedBytes / pool.pageBytes())));
    int count = (int) Math.max(fewest, Math.min(MOST_STRIPES, wanted));
    stripeShift = Long.SIZE - Integer.numberOfTrailingZeros(count);
    stripes = new KeyStripe[count];
    for (int i = 0; i < count; i++) {
      stripes[i] = new KeyStripe(this, pool);
    }
  }

  /** How many pages a stripe may have. This falls when others reserve some of the pool. */
  int mostPages() {
    return (int) Math.max(1, pool.leftBytes() / pool.pageBytes() / stripes.length);
  }

  /** Gives back what others have reserved of the pool since. */
  public void shrinkToFit() {
    for (KeyStripe stripe : stripes) {
      stripe.lock().lock();
      try {
        stripe.shrinkToFit();
      } finally {
        stripe.lock().unlock();
      }
    }
  }

  /** Forgets everything and begins with a range, without states. */
  public void restart(HashRange newRange) {
    postponed.clear();
    range = newRange;
    for (KeyStripe stripe : stripes) {
      stripe.clear();
    }
  }

  /**
   * Gives each key so many states, all {@link KeyState#NONE}. Not while other threads change the
   * table.
   */
  public void giveStates(int count) {
    for (KeyStripe stripe : stripes) {
      stripe.giveStates(count);
    }
  }

  /**
   * As {@link #giveStates(int)}, with several threads.
   *
   * @throws IOException if this thread is interrupted
   */
  public void giveStates(int count, int threads) throws IOException {
    WorkThreads.share(threads, stripes.length, i -> stripes[i].giveStates(count));
  }

  /** Gives the memory back. The table is empty then. */
  public void close() {
    for (KeyStripe stripe : stripes) {
      stripe.clear();
    }
  }

  /**
   * Copies the states of a key.
   *
   * @param into as many as the keys have
   * @return whether the table has the key
   */
  public boolean read(KeyHash hash, long[] into) {
    KeyStripe stripe = stripes[stripeOf(hash.high())];
    stripe.lock().lock();
    try {
      return stripe.read(hash.high(), hash.low(), into);
    } finally {
      stripe.lock().unlock();
    }
  }

  /** See {@link KeyUpdates.Taker}. */
  void take(int stripe, long[] changes, int from, int to) {
    stripes[stripe].lock().lock();
    try {
      stripes[stripe].take(changes, from, to);
    } finally {
      stripes[stripe].lock().unlock();
    }
  }

  int stripeOf(long high) {
    return (int) (high >>> stripeShift);
  }

  int stripeCount() {
    return stripes.length;
  }

  KeyStripe stripe(int number) {
    return stripes[number];
  }

  /** The range that this table holds completely. */
  public HashRange range() {
    return range;
  }

  /** The ranges that did not fit. */
  public List<HashRange> postponed() {
    synchronized (postponed) {
      return List.copyOf(postponed);
    }
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  /** Keys in it; some may belong to a range that is postponed. */
  long size() {
    long size = 0;
    for (KeyStripe stripe : stripes) {
      size += stripe.used();
    }
    return size;
  }

  /** Told each key and its states; the array is used again for the next key. */
  public interface Visitor {
    void key(KeyHash hash, long[] states);
  }

  /** Tells all keys of the range, in no order. Not while other threads change the table. */
  public void forEach(Visitor visitor) {
    for (KeyStripe stripe : stripes) {
      stripe.forEach(visitor);
    }
  }

  /**
   * Tells all keys of the range, each to one of several visitors, which work side by side. Not
   * while other threads change the table.
   *
   * @throws IOException if this thread is interrupted
   */
  public void forEach(List<? extends Visitor> visitors) throws IOException {
    int each = visitors.size();
    WorkThreads.share(
        each,
        each,
        v -> {
          for (int i = v; i < stripes.length; i += each) {
            stripes[i].forEach(visitors.get(v));
          }
        });
  }

  /** Halves the range, unless another stripe has done so since it was seen. */
  void halve(HashRange seen) {
    synchronized (postponed) {
      if (range.equals(seen)) {
        postponed.add(range.upperHalf());
        range = range.lowerHalf();
      }
    }
  }
}
