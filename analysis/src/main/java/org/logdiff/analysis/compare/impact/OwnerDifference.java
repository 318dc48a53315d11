package org.logdiff.analysis.compare.impact;

import org.logdiff.analysis.report.NamedText.Name;

/**
 * A group or a transactional id, as loaded from a replica with losses and from one without.
 *
 * @param loss with the findings that touch it
 */
record OwnerDifference(
    Name name, Loss loss, CoordinatorState.Owner wrong, CoordinatorState.Owner sound) {
  /** Where both fail, the losses are not the reason. */
  boolean failsToLoad() {
    return wrong.failure != null && sound.failure == null;
  }

  /** Whether a finding is about the record at an offset. */
  boolean concerns(long recordOffset) {
    return loss.findings().stream()
        .flatMap(finding -> Loss.records(finding).stream())
        .anyMatch(range -> range.contains(recordOffset));
  }
}
