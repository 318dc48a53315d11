package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.util.OptionalLong;
import org.logdiff.analysis.evidence.words.Times;

/** The age of a segment, by which it is rolled, compacted and deleted. */
public final class Ages {
  private Ages() {}

  /** What a segment's age goes by, after "it has". */
  public static String basis(long epochMs, boolean isTimestamp) {
    return (isTimestamp ? "a timestamp of " : "no timestamp, and a file time of ")
        + Times.readable(epochMs);
  }

  /** When something from that time reaches the age; empty if the age means "for ever". */
  public static OptionalLong reachedAtMs(long timeMs, long ageMs) {
    long sum = timeMs + ageMs;
    return sum < timeMs || sum > Long.MAX_VALUE / 2 ? OptionalLong.empty() : OptionalLong.of(sum);
  }
}
