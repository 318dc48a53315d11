package org.logdiff.live.state;

import java.util.Set;
import org.logdiff.analysis.report.Verdict;

/** What a partition's stored verdict is worth now. The first that applies counts. */
public enum Standing {
  /** It has a finding of severity error that {@code --known} does not mute. */
  INCONSISTENT,
  /** The brokers no longer show it to this client, and do not say that it is deleted. */
  HIDDEN,
  /** No run has tried to compare it. */
  NEVER_COMPARED,
  /** The last comparison failed, lacked a replica or was undetermined. */
  UNDETERMINED,
  /** It has had an outage, a gap, a new replica or an election since: see {@link Recheck}. */
  OUTDATED,
  /** The verdict is older than {@code --max-age}. */
  TOO_OLD,
  CONSISTENT;

  /** Whether a comparison of all replicas is all that the partition lacks. */
  public boolean awaitsComparison() {
    return this != INCONSISTENT && this != HIDDEN && this != CONSISTENT;
  }

  /**
   * @param oldestMs the time of the oldest verdict that still counts
   * @param known the fingerprints of muted findings
   */
  static Standing of(PartitionState state, Cadence cadence, long oldestMs, Set<String> known) {
    StoredVerdict stored = state.verdict();
    if (stored.hasErrors(known)) {
      return INCONSISTENT;
    }
    if (state.presence() == PartitionState.Presence.HIDDEN) {
      return HIDDEN;
    }
    if (stored.triedAtMs() == StoredVerdict.NEVER) {
      return NEVER_COMPARED;
    }
    if (stored.verdict() == Verdict.UNDETERMINED || stored.decidedAtMs() < stored.triedAtMs()) {
      return UNDETERMINED;
    }
    if (Recheck.whyOutdated(state, cadence).isPresent()) {
      return OUTDATED;
    }
    return stored.decidedAtMs() < oldestMs ? TOO_OLD : CONSISTENT;
  }
}
