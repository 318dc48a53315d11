package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.util.Optional;

/**
 * The checks of one segment's offset index and time index, during the first pass of a comparison.
 * Any thread may ask for the entries, while one thread at a time brings the batches.
 */
final class ComparedSegment {
  private final int number;
  private final ReplicaFindings findings;
  private final OffsetIndexCheck offsets;
  private final TimeIndexCheck times;
  private long nextOffset;
  private volatile boolean isSuspect;

  ComparedSegment(CheckContext context, int number) {
    this.number = number;
    findings = new ReplicaFindings(context, Optional::of);
    offsets = new OffsetIndexCheck(findings);
    times = new TimeIndexCheck(findings);
    try {
      offsets.segment(number);
      times.segment(number);
    } catch (IOException e) {
      isSuspect = true; // the second look says what cannot be read
    }
  }

  int number() {
    return number;
  }

  long positionOfEntry(int entry) {
    return offsets.positionOf(entry);
  }

  long offsetOfTimeEntry(int entry) {
    return times.offsetOf(entry);
  }

  /**
   * @param timestamp the largest of this batch and of those since the one that was taken before
   */
  void take(long position, long baseOffset, long lastOffset, long timestamp) {
    offsets.reach(position, baseOffset);
    times.reach(baseOffset, lastOffset, timestamp);
    nextOffset = lastOffset + 1;
  }

  /** For a segment of which some batches will not be brought. */
  void suspect() {
    isSuspect = true;
  }

  /** Ends the segment, and returns whether its indexes are known to fit its log. */
  boolean endsSound() {
    offsets.endBefore(nextOffset);
    times.endOfLog();
    return !isSuspect && findings.listed().isEmpty();
  }
}
