package org.logdiff.analysis.evidence.replica.key;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Rows of numbers off the heap. While no row is added, several threads may read the table, and
 * write different cells.
 */
public final class LongTable implements AutoCloseable {
  /** Up to so many rows are sorted in an array on the heap, by their first column. */
  private static final int HEAP_SORT_BITS = 19;

  private static final int DIGIT_BITS = 8;
  private static final int SORTED_BITS = 4 * DIGIT_BITS;

  private final PagePool pool;
  private final int columns;
  private final int pageShift;
  private final int pageMask;
  private ByteBuffer[] pages = {};

  /** The same pages. A view reads a number in far fewer steps than the page itself. */
  private LongBuffer[] words = {};

  private int pageCount;
  private int size;

  public LongTable(PagePool pool, int columns) {
    this.pool = pool;
    this.columns = columns;
    pageShift = Integer.numberOfTrailingZeros(pool.pageBytes() / Long.BYTES);
    pageMask = (1 << pageShift) - 1;
  }

  public int size() {
    return size;
  }

  /** Adds rows of zeros, and returns the index of the first. */
  public int add(int rows) {
    size = Math.addExact(size, rows);
    while ((long) pageCount << pageShift < (long) size * columns) {
      if (pageCount == pages.length) {
        pages = Arrays.copyOf(pages, Math.max(4, 2 * pageCount));
        words = Arrays.copyOf(words, pages.length);
      }
      pages[pageCount] = pool.reserve();
      words[pageCount] = pages[pageCount].clear().asLongBuffer();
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
    long position = (long) row * columns + column;
    return words[(int) (position >>> pageShift)].get((int) position & pageMask);
  }

  public int getInt(int row, int column) {
    return (int) get(row, column);
  }

  public void set(int row, int column, long value) {
    long position = (long) row * columns + column;
    words[(int) (position >>> pageShift)].put((int) position & pageMask, value);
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
    quicksort(0, size - 1, new long[columns], new SplittableRandom(size));
  }

  private boolean isSorted(int first, int last, long[] previous) {
    for (int row = first + 1; row <= last; row++) {
      if (compare(row, read(row - 1, previous)) < 0) {
        return false;
      }
    }
    return true;
  }

  private void quicksort(int first, int last, long[] pivot, SplittableRandom random) {
    if (isSorted(first, last, pivot)) {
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
    long lowest = Long.MAX_VALUE;
    long highest = Long.MIN_VALUE;
    for (int i = 0; i < count; i++) {
      values[i] = get(first + i, 0);
      lowest = Math.min(lowest, values[i]);
      highest = Math.max(highest, values[i]);
    }
    int bits = Long.SIZE - Long.numberOfLeadingZeros(highest - lowest);
    int shift = Math.max(0, bits - SORTED_BITS);
    for (int i = 0; i < count; i++) {
      values[i] = (values[i] - lowest) >>> shift << HEAP_SORT_BITS | i;
    }
    long[] order = new long[count];
    for (int done = 0; done < bits - shift; done += 2 * DIGIT_BITS) {
      sortByDigit(values, order, HEAP_SORT_BITS + done);
      sortByDigit(order, values, HEAP_SORT_BITS + done + DIGIT_BITS);
    }
    System.arraycopy(values, 0, order, 0, count);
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

  /** One pass of a radix sort. Equal digits keep their order. */
  private static void sortByDigit(long[] from, long[] into, int shift) {
    int mask = (1 << DIGIT_BITS) - 1;
    int[] starts = new int[mask + 2];
    for (long value : from) {
      starts[((int) (value >>> shift) & mask) + 1]++;
    }
    for (int digit = 0; digit < mask; digit++) {
      starts[digit + 1] += starts[digit];
    }
    for (long value : from) {
      into[starts[(int) (value >>> shift) & mask]++] = value;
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
    words = new LongBuffer[0];
    size = 0;
  }
}
