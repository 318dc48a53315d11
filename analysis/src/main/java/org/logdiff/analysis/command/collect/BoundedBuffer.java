package org.logdiff.analysis.command.collect;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Keeps what is written up to a limit, and beyond it only counts. Its pages are used again. */
final class BoundedBuffer extends OutputStream {
  private static final int PAGE_BYTES = 256 << 10;

  private final List<byte[]> pages = new ArrayList<>();
  private final long limitBytes;
  private long sizeBytes;

  BoundedBuffer(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  void clear() {
    sizeBytes = 0;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  boolean holdsAll() {
    return sizeBytes <= limitBytes;
  }

  void copyTo(OutputStream out) throws IOException {
    for (long at = 0; at < sizeBytes; at += PAGE_BYTES) {
      out.write(pages.get((int) (at / PAGE_BYTES)), 0, (int) Math.min(PAGE_BYTES, sizeBytes - at));
    }
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) {
    long start = sizeBytes;
    sizeBytes += length;
    for (int done = 0; done < length && holdsAll(); ) {
      int page = (int) ((start + done) / PAGE_BYTES);
      int at = (int) ((start + done) % PAGE_BYTES);
      if (page == pages.size()) {
        pages.add(new byte[PAGE_BYTES]);
      }
      int n = Math.min(length - done, PAGE_BYTES - at);
      System.arraycopy(bytes, from + done, pages.get(page), at, n);
      done += n;
    }
  }
}
