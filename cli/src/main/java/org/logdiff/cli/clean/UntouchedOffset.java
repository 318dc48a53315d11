package org.logdiff.cli.clean;

import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.Explanation;
import org.logdiff.analysis.evidence.config.ConfigValue;

/** Why no pass comes to an offset now, in words. */
final class UntouchedOffset {
  private UntouchedOffset() {}

  /** Of an offset within the log that the pass leaves alone. */
  static String reason(Explanation explanation, ConfigValue policy) {
    CleaningRange range = explanation.pass().range();
    if (range.choice() == CleaningRange.Choice.NOT_COMPACTED) {
      return "It is not compacted with " + policy.inWords() + ".";
    }
    if (explanation.pass().obstacle().isPresent()) {
      return "The pass fails before it reaches it: " + explanation.pass().obstacle().get() + ".";
    }
    if (explanation.offset() < range.firstUncleanableOffset()) {
      return "The pass does not reach it: the offset map is full at offset "
          + explanation.pass().cleanedTo()
          + ".";
    }
    return "It cannot be compacted now: "
        + switch (range.stop()) {
          case ACTIVE_SEGMENT -> "it is in the active segment, which begins at offset ";
          case LAST_STABLE_OFFSET ->
              "an open transaction holds back the LSO, and compaction stops before the segment with offset ";
          case MIN_COMPACTION_LAG -> "min.compaction.lag.ms protects the segments from offset ";
        }
        + range.stopOffset()
        + ".";
  }
}
