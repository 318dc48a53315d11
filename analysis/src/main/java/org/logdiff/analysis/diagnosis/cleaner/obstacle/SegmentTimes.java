package org.logdiff.analysis.diagnosis.cleaner.obstacle;

/** The latest timestamps of segments; milliseconds since 1970. */
public interface SegmentTimes {
  long NO_TIMESTAMP = -1;

  /** Of a segment; {@link #NO_TIMESTAMP} for none. */
  long latestMs(int replica, int segment);

  /** Of a replica. */
  long latestMs(int replica);
}
