package org.logdiff.analysis;

import java.util.Set;
import org.logdiff.analysis.evidence.config.GivenConfig;

/**
 * Whether anything is about to be lost.
 *
 * @param comparison which replicas of which partitions
 * @param atMs the time to speak about; milliseconds since 1970
 * @param known fingerprints of the comparison's errors that are being dealt with
 */
public record RiskRequest(
    ComparisonRequest comparison, long atMs, GivenConfig config, Set<String> known) {

  /** With no error known. */
  public RiskRequest(ComparisonRequest comparison, long atMs, GivenConfig config) {
    this(comparison, atMs, config, Set.of());
  }

  /** About now, with the configuration of the comparison. */
  public static RiskRequest of(ComparisonRequest comparison) {
    return new RiskRequest(comparison, System.currentTimeMillis(), comparison.config());
  }
}
