package org.logdiff.analysis.diagnosis.transaction;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/** An array of ints in pages off the heap. Filled by one thread; may then be read by several. */
final class PagedInts implements AutoCloseable {
  private final PagePool pool;
  private final int pageBits;
  private final int inPage;
  private ByteBuffer[] pages;

  PagedInts(int size, PagePool pool) {
    this.pool = pool;
    int perPage = pool.pageBytes() / Integer.BYTES;
    pageBits = Integer.numberOfTrailingZeros(perPage);
    inPage = perPage - 1;
    pages = new ByteBuffer[(int) ((long) size + inPage >>> pageBits)];
    Arrays.setAll(pages, i -> pool.reserve());
  }

  int get(int index) {
    return pages[index >>> pageBits].getInt((index & inPage) * Integer.BYTES);
  }

  void set(int index, int value) {
    pages[index >>> pageBits].putInt((index & inPage) * Integer.BYTES, value);
  }

  @Override
  public void close() {
    for (ByteBuffer page : pages) {
      pool.release(page);
    }
    pages = new ByteBuffer[0];
  }
}
