package org.logdiff.analysis.evidence.bulk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Scratch space in direct memory, for a caller that provides no file. */
public final class MemoryScratch implements Scratch {
  private static final int PAGE_BYTES = 64 << 10;

  private final List<ByteBuffer> pages = new ArrayList<>();

  @Override
  public synchronized long put(byte[] block) {
    int sizeBytes = Integer.BYTES + block.length;
    if (pages.isEmpty() || pages.get(pages.size() - 1).remaining() < sizeBytes) {
      pages.add(ByteBuffer.allocateDirect(sizeBytes > PAGE_BYTES / 4 ? sizeBytes : PAGE_BYTES));
    }
    ByteBuffer page = pages.get(pages.size() - 1);
    long address = (pages.size() - 1L) << Integer.SIZE | page.position();
    page.putInt(block.length).put(block);
    return address;
  }

  @Override
  public synchronized byte[] get(long address) {
    ByteBuffer page = pages.get((int) (address >>> Integer.SIZE));
    byte[] block = new byte[page.getInt((int) address)];
    page.get((int) address + Integer.BYTES, block);
    return block;
  }
}
