package org.logdiff.analysis.advice.repair;

import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FaultyPart;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.MarkerFacts;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Verdict;

/**
 * Whether a backup still shows why a plan rebuilds a replica. The plan can be days old, and
 * somebody else can have carried it out.
 */
public enum RebuildNeed {
  SHOWN,
  /** The backup would show the plan's faults, and has none of them. */
  GONE,
  /** The backup shows no fault, but it could not show those of the plan. */
  UNSEEN;

  /** The findings for which a replica may be rebuilt. */
  public static Stream<Finding> faults(Assessment partition) {
    return partition.findings().stream()
        .filter(each ->
            KindMeaning.of(each) != KindMeaning.NONE
                || KindTable.of(each).verdict() != Verdict.CONSISTENT);
  }

  /** What a fetch has found, another fetch would find again. */
  public static boolean showsInFetch(Assessment planned) {
    return faults(planned).findAny().isPresent()
        && (planned.isWhollyFetched() || faults(planned).allMatch(RebuildNeed::isInServedBatches));
  }

  /**
   * A fetch gets the batches that a broker serves. It does not show the indexes, the snapshots and
   * the checkpoints, nor damage that the broker skips. A lost marker can be left only in the
   * producer's state, once the cleaner or retention has removed the transaction's records.
   */
  private static boolean isInServedBatches(Finding fault) {
    MarkerFacts marker = fault.detail().marker();
    boolean isOnlyInProducerState =
        fault.key() == null && (marker.isTransactionGone() || marker.beginsBelowLogStart());
    return KindTable.faultyPartOf(fault) == FaultyPart.OTHER
        && !isOnlyInProducerState
        && (KindMeaning.of(fault).isLack() || KindMeaning.of(fault) == KindMeaning.CONTRADICTION);
  }
}
