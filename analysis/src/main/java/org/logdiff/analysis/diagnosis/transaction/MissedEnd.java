package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;

/**
 * A marker that a replica may have missed, for data that it had and has since removed. The
 * producer's next marker there is of the other type, and would have ended that data instead. The
 * replica's cleaner would then have let aborted records supersede committed ones, or have removed
 * committed ones (docs/internals/semantics.md, 5.1, row "superseded by aborted data", and section
 * 6).
 *
 * @param kind of the end that would have been missed
 * @param replica number of the replica
 * @param after offset above which that data lies, -1 if that is not known
 * @param before offset below which it lies
 * @param wrongEndOffset of the marker that ended it there instead; it may be emptied by now. For a
 *     COMMIT, -1 if no replica has anything of that marker any more
 * @param isEndGone whether no replica has anything of the end either, so that it needs a place too
 * @param isRecordGone whether no replica has the record any more that makes the difference
 * @param earliestMs when the end was written, by its leader's clock; if it is gone, when the
 *     producer's previous one was, or -1
 * @param latestMs likewise, or when its next one was
 */
public record MissedEnd(
    ProducerEvent.Kind kind,
    int replica,
    long producerId,
    long after,
    long before,
    long wrongEndOffset,
    boolean isEndGone,
    boolean isRecordGone,
    long earliestMs,
    long latestMs) {

  /** How much this explanation takes for granted: the missed end, and what nobody has seen. */
  public int faults() {
    return isRecordGone ? 2 : 1;
  }

  /** The same, with a record that nobody has any more. */
  public MissedEnd withRecordGone() {
    return new MissedEnd(
        kind,
        replica,
        producerId,
        after,
        before,
        wrongEndOffset,
        isEndGone,
        true,
        earliestMs,
        latestMs);
  }

  /** Whether a producer's record can be of its transaction. */
  public boolean canHaveEnded(long writerId, long offset) {
    return writerId == producerId && after < offset && offset < before;
  }

  /** Those that can lie above an offset. */
  public static List<MissedEnd> above(List<MissedEnd> highestFirst, long offset) {
    int low = 0;
    int high = highestFirst.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (highestFirst.get(middle).before > offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return highestFirst.subList(0, low);
  }
}
