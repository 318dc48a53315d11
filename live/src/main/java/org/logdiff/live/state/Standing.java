package org.logdiff.live.state;

import java.util.Set;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;

/** What a partition's stored verdict is worth now. The first that applies counts. */
public enum Standing {
  /** It has a finding of severity error that {@code --known} does not mute. */
  INCONSISTENT,
  /** No run has tried to compare it. */
  NEVER_COMPARED,
  /** The last comparison failed, lacked a replica or was undetermined. */
  UNDETERMINED,
  /** It has had an outage, a new replica or an election since: see {@link Recheck}. */
  OUTDATED,
  /** The verdict is older than {@code --max-age}. */
  TOO_OLD,
  CONSISTENT;

  /**
   * @param oldestMs the time of the oldest verdict that still counts
   * @param known the fingerprints of muted findings
   */
  static Standing of(PartitionState state, long oldestMs, Set<String> known) {
    StoredVerdict stored = state.verdict();
    if (stored.findings().stream()
        .anyMatch(each -> each.severity() == Severity.ERROR && each.countWithout(known) > 0)) {
      return INCONSISTENT;
    }
    if (stored.triedAtMs() == StoredVerdict.NEVER) {
      return NEVER_COMPARED;
    }
    if (stored.verdict() == Verdict.UNDETERMINED || stored.decidedAtMs() < stored.triedAtMs()) {
      return UNDETERMINED;
    }
    if (Recheck.of(state).isPresent()) {
      return OUTDATED;
    }
    return stored.decidedAtMs() < oldestMs ? TOO_OLD : CONSISTENT;
  }
}
