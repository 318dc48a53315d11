package org.logdiff.analysis.evidence.bulk;

/**
 * Holds blocks of bytes outside the heap for as long as it is reachable. Serves several threads.
 */
public interface Scratch {
  /** Stores a block, and returns its address, which is never negative. */
  long put(byte[] block);

  /**
   * The block at an address.
   *
   * @throws java.io.UncheckedIOException if the disk fails
   */
  byte[] get(long address);
}
