package org.logdiff.analysis.replica.key;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Rows of numbers off the heap. While no row is added, several threads may read the table, and
 * write different cells.
 */
public final class LongTable implements AutoCloseable {
  /** Up to so many rows are sorted in an array on the heap, by their first column. */
  private static final int HEAP_SORT_BITS = 19;

  private final PagePool pool;
  private final int columns;
  private final int pageShift;
  private final int pageMask;
  private ByteBuffer[] pages = {};
  private int pageCount;
  private int size;

  public LongTable(PagePool pool, int columns) {
    this.pool = pool;
    this.columns = columns;
    pageShift = Integer.numberOfTrailingZeros(pool.pageBytes());
    pageMask = pool.pageBytes() - 1;
  }

  public int size() {
    return size;
  }

  /** Adds rows of zeros, and returns the index of the first. */
  public int add(int rows) {
    size = Math.addExact(size, rows);
    while ((long) pageCount << pageShift < position(size, 0)) {
      if (pageCount == pages.length) {
        pages = Arrays.copyOf(pages, Math.max(4, 2 * pageCount));
      }
      pages[pageCount] = pool.reserve();
      pageCount++;
    }
    return size - rows;
  }

  /** Adds a row that begins with these values, and returns its index. */
  public int addRow(long... values) {
    int row = add(1);
    for (int column = 0; column < values.length; column++) {
      set(row, column, values[column]);
    }
    return row;
  }

  public long get(int row, int column) {
    long position = position(row, column);
    return pages[(int) (position >>> pageShift)].getLong((int) position & pageMask);
  }

  public int getInt(int row, int column) {
    return (int) get(row, column);
  }

  public void set(int row, int column, long value) {
    long position = position(row, column);
    pages[(int) (position >>> pageShift)].putLong((int) position & pageMask, value);
  }

  /** Whether two rows are equal in so many of their first columns. */
  public boolean beginAlike(int row, int other, int firstColumns) {
    for (int column = 0; column < firstColumns; column++) {
      if (get(row, column) != get(other, column)) {
        return false;
      }
    }
    return true;
  }

  private long position(int row, int column) {
    return ((long) row * columns + column) * Long.BYTES;
  }

  /** In a sorted table, the first row whose first column is at least a value; else the size. */
  public int firstAtOrAbove(long value) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (get(middle, 0) < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Sorts the rows by their first column, then by the second, and so on. */
  public void sort() {
    long[] previous = new long[columns];
    for (int row = 1; row < size; row++) {
      if (compare(row, read(row - 1, previous)) < 0) {
        quicksort(0, size - 1, previous, new SplittableRandom(size));
        return;
      }
    }
  }

  private void quicksort(int first, int last, long[] pivot, SplittableRandom random) {
    if (first >= last) {
      return;
    }
    if (last - first > Long.SIZE
        && last - first < 1 << HEAP_SORT_BITS
        && get(first, 0) != get(last, 0)) {
      sortOnHeap(first, last - first + 1, pivot, random);
      return;
    }
    read(random.nextInt(first, last + 1), pivot);
    int low = first;
    int high = last;
    while (low <= high) {
      while (compare(low, pivot) < 0) {
        low++;
      }
      while (compare(high, pivot) > 0) {
        high--;
      }
      if (low <= high) {
        swap(low++, high--);
      }
    }
    quicksort(first, high, pivot, random);
    quicksort(low, last, pivot, random);
  }

  /**
   * Packs the leading bits of each row's first column with the row's index, and sorts those
   * numbers.
   */
  private void sortOnHeap(int first, int count, long[] pivot, SplittableRandom random) {
    long[] values = new long[count];
    Arrays.setAll(values, i -> get(first + i, 0));
    LongSummaryStatistics bounds = LongStream.of(values).summaryStatistics();
    int shift =
        Math.max(
            0, HEAP_SORT_BITS + 1 - Long.numberOfLeadingZeros(bounds.getMax() - bounds.getMin()));
    long[] order = new long[count];
    Arrays.setAll(order, i -> (values[i] - bounds.getMin()) >>> shift << HEAP_SORT_BITS | i);
    Arrays.sort(order);
    for (int column = 0; column < columns; column++) {
      for (int i = 0; i < count; i++) {
        values[i] = get(first + i, column);
      }
      for (int i = 0; i < count; i++) {
        set(first + i, column, values[(int) order[i] & ((1 << HEAP_SORT_BITS) - 1)]);
      }
    }
    for (int from = 0, next = 1; next <= count; next++) {
      if (next == count || (order[from] ^ order[next]) >>> HEAP_SORT_BITS != 0) {
        quicksort(first + from, first + next - 1, pivot, random);
        from = next;
      }
    }
  }

  private long[] read(int row, long[] into) {
    for (int column = 0; column < columns; column++) {
      into[column] = get(row, column);
    }
    return into;
  }

  private int compare(int row, long[] other) {
    int order = 0;
    for (int column = 0; order == 0 && column < columns; column++) {
      order = Long.compare(get(row, column), other[column]);
    }
    return order;
  }

  private void swap(int row, int other) {
    for (int column = 0; column < columns; column++) {
      long value = get(row, column);
      set(row, column, get(other, column));
      set(other, column, value);
    }
  }

  /** Gives the memory back, and leaves the table empty. */
  @Override
  public void close() {
    while (pageCount > 0) {
      pool.release(pages[--pageCount]);
    }
    pages = new ByteBuffer[0];
    size = 0;
  }
}
