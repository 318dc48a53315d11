package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;

/**
 * The base of the passes after the first one. It ignores damage, which the first pass has reported,
 * and gets only the batches and records that a subclass asks for.
 */
public abstract class QuietScan implements AlignmentListener {
  @Override
  public void batch(int mask, ReplicaCursor first, Alignment alignment) throws IOException {}

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    return false;
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment)
      throws IOException {}

  @Override
  public void span(ReplicaCursor cursor) {}

  @Override
  public void unknown(int replica, long first, long last) {}

  @Override
  public void undecodable(ReplicaCursor cursor, String trouble) {}
}
