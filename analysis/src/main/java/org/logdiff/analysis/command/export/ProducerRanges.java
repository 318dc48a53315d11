package org.logdiff.analysis.command.export;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.key.LatestOffsets;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Ascending ranges of offsets for each producer, off the heap, since a log can have any number of
 * aborted transactions. A producer has a block of longs: the count, then first and last offset of
 * each range. A full block is copied to one of twice its size, so a range takes up to 64 bytes.
 */
final class ProducerRanges {
  private final PagePool pool = new PagePool(Long.MAX_VALUE);
  private final int longsPerPage = pool.pageBytes() / Long.BYTES;
  private final List<ByteBuffer> pages = new ArrayList<>();
  private final LatestOffsets blocks = new LatestOffsets(pool);
  private final ByteBuffer key = ByteBuffer.allocate(Long.BYTES);
  private long usedLongs;

  /** Its last offset must be above those that the producer has. */
  void add(long producerId, long first, long last) {
    long block = blockOf(producerId);
    long count = block == LatestOffsets.NONE ? 0 : get(block);
    if (Long.bitCount(count) <= 1) {
      long larger = allocate(1 + 2 * Math.max(1, 2 * count));
      for (long i = 1; i <= 2 * count; i++) {
        set(larger + i, get(block + i));
      }
      block = larger;
      blocks.put(key.array(), 0, Long.BYTES, block);
    }
    set(block + 1 + 2 * count, first);
    set(block + 2 + 2 * count, last);
    set(block, count + 1);
  }

  /** The producer's first range that ends at an offset or above. */
  Optional<OffsetRange> reaching(long producerId, long offset) {
    long block = usedLongs == 0 ? LatestOffsets.NONE : blockOf(producerId);
    if (block == LatestOffsets.NONE) {
      return Optional.empty();
    }
    long low = 0;
    long high = get(block);
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (get(block + 2 + 2 * middle) < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == get(block)
        ? Optional.empty()
        : Optional.of(new OffsetRange(get(block + 1 + 2 * low), get(block + 2 + 2 * low)));
  }

  boolean has(long producerId, long offset) {
    Optional<OffsetRange> range = reaching(producerId, offset);
    return range.isPresent() && range.get().first() <= offset;
  }

  private long blockOf(long producerId) {
    return blocks.latest(key.putLong(0, producerId).array(), 0, Long.BYTES);
  }

  private long allocate(long longs) {
    usedLongs += longs;
    while ((long) pages.size() * longsPerPage < usedLongs) {
      pages.add(pool.take());
    }
    return usedLongs - longs;
  }

  private long get(long index) {
    return pages
        .get((int) (index / longsPerPage))
        .getLong((int) (index % longsPerPage) * Long.BYTES);
  }

  private void set(long index, long value) {
    pages
        .get((int) (index / longsPerPage))
        .putLong((int) (index % longsPerPage) * Long.BYTES, value);
  }
}
