package org.logdiff.analysis.transaction;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.logdiff.analysis.key.PagePool;

/**
 * Batches of a partition that concern transactions, in pages off the heap: a log can have hundreds
 * of millions. They are packed in groups ({@link PackedEvents}), and take about ten bytes each.
 * Grows at its end only, by one thread; may then be read by several.
 */
public final class EventTable extends AbstractList<ProducerEvent>
    implements RandomAccess, AutoCloseable {
  private static final int LARGEST_GROUP = 256;

  private final PagePool pool;
  private final List<ByteBuffer> pages = new ArrayList<>();

  /** The last group, until it is full; a power of two of places. */
  private final ProducerEvent[] growing;

  private final int groupBits;
  private PackedEvents[] groups = new PackedEvents[1];
  private long[] scratch;

  /** The last page; its position is where the next group begins. */
  private ByteBuffer page;

  private int size;
  private boolean isAscending = true;
  private long latestOffset = Long.MIN_VALUE;
  private long longestDelta;
  private boolean areAllOfTransactions = true;

  /**
   * @param pool its pages are kept until the table is closed, whatever its budget
   */
  public EventTable(PagePool pool) {
    this.pool = pool;
    growing =
        new ProducerEvent[Math.min(LARGEST_GROUP, pool.pageBytes() / PackedEvents.MOST_BYTES)];
    groupBits = Integer.numberOfTrailingZeros(growing.length);
  }

  @Override
  public boolean add(ProducerEvent event) {
    isAscending &= latestOffset <= event.firstOffset();
    latestOffset = event.firstOffset();
    longestDelta = Math.max(longestDelta, event.lastOffset() - event.firstOffset());
    areAllOfTransactions &= event.isOfTransaction();
    growing[inGroup(size)] = event;
    size = Math.addExact(size, 1);
    if (inGroup(size) == 0) {
      pack();
    }
    return true;
  }

  private void pack() {
    int group = (size >>> groupBits) - 1;
    if (group == groups.length) {
      groups = Arrays.copyOf(groups, 2 * group);
    }
    if (scratch == null) {
      scratch = PackedEvents.scratchFor(growing.length);
    }
    groups[group] = new PackedEvents(growing, scratch, this::room);
  }

  private ByteBuffer room(int bytes) {
    if (page == null || page.remaining() < bytes + Long.BYTES) {
      pages.add(pool.reserve());
      page = pages.get(pages.size() - 1).duplicate().order(ByteOrder.LITTLE_ENDIAN).clear();
    }
    return page.position(page.position() + bytes);
  }

  @Override
  public ProducerEvent get(int index) {
    PackedEvents group = groupOf(index);
    return group == null ? growing[inGroup(index)] : group.get(inGroup(index));
  }

  /** As of {@link #get}, and faster. */
  long producerId(int index) {
    PackedEvents group = groupOf(index);
    return group == null ? growing[inGroup(index)].producerId() : group.producerId(inGroup(index));
  }

  /** As of {@link #get}, and faster. */
  long firstOffset(int index) {
    PackedEvents group = groupOf(index);
    return group == null
        ? growing[inGroup(index)].firstOffset()
        : group.firstOffset(inGroup(index));
  }

  /** Null for the one that is growing. */
  private PackedEvents groupOf(int index) {
    int group = Objects.checkIndex(index, size) >>> groupBits;
    return group == size >>> groupBits ? null : groups[group];
  }

  private int inGroup(int index) {
    return index & growing.length - 1;
  }

  /** Whether the first offsets never go down, as they may where damage has moved a batch. */
  boolean isAscending() {
    return isAscending;
  }

  /**
   * Numbers of events that are surely all of transactions and within some offsets, without a look
   * at each; perhaps none.
   *
   * @param endOffset exclusive
   */
  Numbers surelyWithin(long startOffset, long endOffset) {
    return isAscending && areAllOfTransactions
        ? new Numbers(
            ProducerEvents.firstAbove(this, startOffset - 1),
            ProducerEvents.firstAbove(this, endOffset - 1 - longestDelta))
        : new Numbers(0, 0);
  }

  /** The last is exclusive. */
  record Numbers(int from, int to) {
    boolean contains(int number) {
      return from <= number && number < to;
    }
  }

  @Override
  public int size() {
    return size;
  }

  /** Gives the memory back. The table is empty then. */
  @Override
  public void close() {
    pages.forEach(pool::release);
    pages.clear();
    page = null;
    groups = new PackedEvents[1];
    size = 0;
    isAscending = true;
    latestOffset = Long.MIN_VALUE;
    longestDelta = 0;
    areAllOfTransactions = true;
  }
}
