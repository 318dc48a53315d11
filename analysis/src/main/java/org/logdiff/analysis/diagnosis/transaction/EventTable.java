package org.logdiff.analysis.diagnosis.transaction;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import org.logdiff.analysis.evidence.replica.key.PagePool;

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
  private int groupCount;

  /** The number of each group's first event, and after the last group that of the growing one. */
  private int[] firsts = new int[2];

  /** By an event's number divided by the size of a full group: a group at or before its own. */
  private int[] nearGroups = new int[1];

  private int packed;
  private long[] scratch;

  /** The last page; its position is where the next group begins. */
  private ByteBuffer page;

  private int size;
  private boolean isAscending = true;
  private long latestOffset = Long.MIN_VALUE;
  private long longestDelta;
  private boolean areAllOfTransactions = true;
  private boolean hasAborts;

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
    hasAborts |= event.kind() == ProducerEvent.Kind.ABORT;
    growing[size - packed] = event;
    size = Math.addExact(size, 1);
    if (size - packed == growing.length) {
      pack(growing);
    }
    return true;
  }

  /** Adds the events of another table of the same pool, with its pages. That is empty then. */
  public void takeOver(EventTable other) {
    if (other.groupCount > 0) {
      if (size > packed) {
        pack(Arrays.copyOf(growing, size - packed));
      }
      isAscending &= other.isAscending && latestOffset <= other.firstOffset(0);
      latestOffset = other.firstOffset(other.packed - 1);
      longestDelta = Math.max(longestDelta, other.longestDelta);
      areAllOfTransactions &= other.areAllOfTransactions;
      hasAborts |= other.hasAborts;
      size = Math.addExact(size, other.packed);
      for (int g = 0; g < other.groupCount; g++) {
        addGroup(other.groups[g], other.firsts[g + 1] - other.firsts[g]);
      }
      pages.addAll(other.pages);
      other.pages.clear();
    }
    for (int i = 0; i < other.size - other.packed; i++) {
      add(other.growing[i]);
    }
    other.close();
  }

  private void pack(ProducerEvent[] events) {
    if (scratch == null) {
      scratch = PackedEvents.scratchFor(growing.length);
    }
    addGroup(new PackedEvents(events, scratch, this::room), events.length);
  }

  private void addGroup(PackedEvents group, int count) {
    if (groupCount == groups.length) {
      groups = Arrays.copyOf(groups, 2 * groupCount);
      firsts = Arrays.copyOf(firsts, 2 * groupCount + 1);
      nearGroups = Arrays.copyOf(nearGroups, 2 * groupCount);
    }
    int near = (packed + count - 1) >>> groupBits;
    if (near << groupBits >= packed) {
      nearGroups[near] = groupCount;
    }
    packed += count;
    groups[groupCount++] = group;
    firsts[groupCount] = packed;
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
    if (Objects.checkIndex(index, size) >= packed) {
      return growing[index - packed];
    }
    int group = groupOf(index);
    return groups[group].get(index - firsts[group]);
  }

  /** As of {@link #get}, and faster. */
  long producerId(int index) {
    if (index >= packed) {
      return get(index).producerId();
    }
    int group = groupOf(index);
    return groups[group].producerId(index - firsts[group]);
  }

  /** As of {@link #get}, and faster. */
  long firstOffset(int index) {
    if (index >= packed) {
      return get(index).firstOffset();
    }
    int group = groupOf(index);
    return groups[group].firstOffset(index - firsts[group]);
  }

  private int groupOf(int index) {
    int group = nearGroups[index >>> groupBits];
    while (firsts[group + 1] <= index) {
      group++;
    }
    return group;
  }

  /** The transactional data batch in which a replica has an offset; empty if there is none. */
  public Optional<ProducerEvent> dataAt(long offset, int replica) {
    for (int i = ProducerEvents.firstAbove(size, this::firstOffset, offset) - 1;
        i >= 0 && firstOffset(i) >= offset - longestDelta;
        i--) {
      ProducerEvent event = get(i);
      if (event.isOn(replica)) {
        return Optional.of(event)
            .filter(any -> event.kind() == ProducerEvent.Kind.DATA && offset <= event.lastOffset());
      }
    }
    return Optional.empty();
  }

  public boolean hasAborts() {
    return hasAborts;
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
    scratch = null;
    groups = new PackedEvents[1];
    groupCount = 0;
    firsts = new int[2];
    nearGroups = new int[1];
    Arrays.fill(growing, null);
    packed = 0;
    size = 0;
    isAscending = true;
    latestOffset = Long.MIN_VALUE;
    longestDelta = 0;
    hasAborts = false;
    areAllOfTransactions = true;
  }
}
