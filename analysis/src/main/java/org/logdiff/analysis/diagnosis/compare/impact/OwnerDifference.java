package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NamedText.Name;

/**
 * A group or a transactional id, as loaded from a replica with losses and from one without.
 *
 * @param loss with the findings that touch it
 */
record OwnerDifference(
    Name name,
    ReplicaLoss loss,
    TouchedOwners.Touched touched,
    LoadedCoordinator.Owner wrong,
    LoadedCoordinator.Owner sound) {
  /** Where both fail, the losses are not the reason. */
  boolean failsToLoad() {
    return wrong.failure != null && sound.failure == null;
  }

  /** Whether a finding is about the record at an offset. */
  boolean concerns(long recordOffset) {
    return loss.findings().stream()
        .flatMap(finding -> ReplicaLoss.records(finding).stream())
        .anyMatch(range -> range.contains(recordOffset));
  }

  /** A group can have thousands of offsets, so the loss of one has no finding about another. */
  ReplicaLoss lossOfOffset(Name partition) {
    List<Finding> causes =
        Stream.of(Optional.of(partition), Optional.<Name>empty())
            .flatMap(each -> touched.byPartition().getOrDefault(each, Map.of()).values().stream())
            .toList();
    return causes.isEmpty() ? loss : loss.only(causes);
  }
}
