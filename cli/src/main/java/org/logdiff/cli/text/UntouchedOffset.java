package org.logdiff.cli.text;

import org.logdiff.analysis.cleaner.CleaningRange;
import org.logdiff.analysis.cleaner.Explanation;
import org.logdiff.analysis.config.ConfigValue;

/** Why no pass comes to an offset now, in words. */
final class UntouchedOffset {
  private UntouchedOffset() {}

  /** Of an offset within the log that the pass leaves alone. */
  static String reason(Explanation explanation, ConfigValue policy) {
    CleaningRange range = explanation.pass().range();
    if (range.choice() == CleaningRange.Choice.NOT_COMPACTED) {
      return "With " + policy.inWords() + " no cleaner touches it.";
    }
    if (explanation.pass().obstacle().isPresent()) {
      return "The pass that would decide breaks off: " + explanation.pass().obstacle().get() + ".";
    }
    if (explanation.offset() < range.firstUncleanableOffset()) {
      return "The pass does not come that far: its key map fills, and it ends at "
          + explanation.pass().cleanedTo()
          + ".";
    }
    return "No pass takes it now: "
        + switch (range.stop()) {
          case ACTIVE_SEGMENT -> "it lies in the active segment, which begins at ";
          case LAST_STABLE_OFFSET ->
              "it lies in the segment of the last stable offset, or beyond; a transaction is open"
                  + " since ";
          case MIN_COMPACTION_LAG ->
              "min.compaction.lag.ms holds it back, from the segment on that begins at ";
        }
        + range.stopOffset()
        + ".";
  }
}
