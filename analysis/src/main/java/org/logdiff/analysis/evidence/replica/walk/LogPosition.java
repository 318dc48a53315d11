package org.logdiff.analysis.evidence.replica.walk;

import org.logdiff.analysis.evidence.replica.Replica;

/**
 * A place in a replica's log where a batch starts.
 *
 * @param segment number of the segment; the count of segments for the end of the log
 * @param position in its file
 * @param expectedOffset the lowest offset that may come next
 */
record LogPosition(int segment, long position, long expectedOffset) {

  /** Where a segment begins; after the last one, the end of the log. */
  static LogPosition startOf(Replica replica, int segment) {
    return segment < replica.segments().size()
        ? new LogPosition(segment, 0, replica.segments().get(segment).baseOffset())
        : endOf(replica);
  }

  static LogPosition endOf(Replica replica) {
    return new LogPosition(replica.segments().size(), 0, Long.MAX_VALUE);
  }
}
