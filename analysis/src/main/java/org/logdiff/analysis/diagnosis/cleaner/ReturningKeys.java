package org.logdiff.analysis.diagnosis.cleaner;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues.ReturningKey;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;

/**
 * The deleted keys of a replica that come back when their tombstones expire.
 *
 * @param inFiles the finding for those that the replica's files show already
 * @param count of all keys, with those whose tombstones only the simulated passes skip
 * @param skipped how many of them the simulated passes cause (KAFKA-21410)
 * @param firstSkippedHorizonMs the earliest delete horizon of the skipped tombstones
 * @param mayRetentionComeFirst whether retention can delete the values before then
 * @param listed up to {@link #MOST_LISTED} keys, with the delete horizons after the passes
 * @param tombstoneOfExplained its offset, if the explained record has one of the keys
 */
public record ReturningKeys(
    Optional<Finding> inFiles,
    long count,
    long skipped,
    OptionalLong firstSkippedHorizonMs,
    boolean mayRetentionComeFirst,
    List<ReturningKey> listed,
    OptionalLong tombstoneOfExplained) {
  static final int MOST_LISTED = 1000;

  public ReturningKeys {
    listed = List.copyOf(listed);
  }

  /** Whether they rest only on files that the cleaner may have replaced during the copy. */
  public boolean mayBeOfTornCopy() {
    return skipped == 0
        && inFiles.filter(each -> each.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY)).isPresent();
  }
}
