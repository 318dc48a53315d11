package org.logdiff.analysis.evidence.replica.key;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pages of memory off the heap, used again and again. The JVM gives direct memory back only when it
 * happens to collect garbage; so tables take theirs from here and return it.
 */
public final class PagePool {
  private static final int LARGEST_PAGE_BYTES = 64 << 10;
  private static final int SMALLEST_PAGE_BYTES = 2 << 10;

  /** Pages of which the budget is made, where it is small. */
  private static final int PAGES = 1 << 12;

  /** What those who can do with less are left of the budget at least: one part of so many. */
  private static final int LEAST_LEFT = 4;

  private static final byte[] ZEROS = new byte[LARGEST_PAGE_BYTES];

  private final AtomicLong reserved = new AtomicLong();
  private final long budgetBytes;
  private final int pageBytes;
  private final Deque<ByteBuffer> free;

  /**
   * @param budgetBytes how much is to be in use at most; those who take pages keep to it
   */
  public PagePool(long budgetBytes) {
    this.budgetBytes = budgetBytes;
    long wanted = Long.highestOneBit(Math.max(1, budgetBytes / PAGES));
    pageBytes = (int) Math.max(SMALLEST_PAGE_BYTES, Math.min(LARGEST_PAGE_BYTES, wanted));
    free = new ArrayDeque<>();
  }

  private PagePool(PagePool whole, int parts) {
    budgetBytes = whole.budgetBytes / parts;
    pageBytes = whole.pageBytes;
    free = whole.free;
  }

  /** For tables that are needed whole, outside a comparison. */
  public static PagePool unlimited() {
    return new PagePool(Long.MAX_VALUE);
  }

  /** One of several equal parts of the budget, for those who work side by side. */
  public PagePool part(int parts) {
    return new PagePool(this, parts);
  }

  long budgetBytes() {
    return budgetBytes;
  }

  /** What is left of the budget for those who can do with less, and work in rounds then. */
  long leftBytes() {
    return Math.max(budgetBytes / LEAST_LEFT, budgetBytes - reserved.get() * pageBytes);
  }

  public int pageBytes() {
    return pageBytes;
  }

  /** A page full of zeros, in the machine's byte order. */
  public ByteBuffer take() {
    ByteBuffer page;
    synchronized (free) {
      page = free.poll();
    }
    if (page == null) {
      return ByteBuffer.allocateDirect(pageBytes).order(ByteOrder.nativeOrder());
    }
    clear(page);
    return page;
  }

  public void giveBack(ByteBuffer page) {
    synchronized (free) {
      free.push(page);
    }
  }

  /** A page for what has to be kept as a whole; all others are left less. */
  public ByteBuffer reserve() {
    reserved.incrementAndGet();
    return take();
  }

  /** Gives a page back that was reserved. */
  public void release(ByteBuffer page) {
    reserved.decrementAndGet();
    giveBack(page);
  }

  static void clear(ByteBuffer page) {
    page.put(0, ZEROS, 0, page.capacity());
  }
}
