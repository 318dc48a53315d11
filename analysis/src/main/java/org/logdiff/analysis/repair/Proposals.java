package org.logdiff.analysis.repair;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.assess.Disputes;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.KeyRepair;
import org.logdiff.analysis.assess.OutdatedValues;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.repair.DisputedKey.Proposal;
import org.logdiff.analysis.repair.RepairScope.Basis;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyIndex;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** Proposes a value or a deletion for each disputed key of a partition. */
final class Proposals {
  private final Assessment partition;
  private final BitSet deleted;
  private final BitSet probablyDeleted;

  private final BitSet withoutLikelyCause;

  /** The numbers of the correct replicas, or else of those that the most likely cause clears. */
  private final List<Integer> trusted;

  private final boolean isWholeDifference;
  private final Basis basis;
  private final OutdatedValues outdated;

  /**
   * @param rows numbers the disputed keys
   */
  Proposals(Plan plan, Assessment partition, KeyIndex rows) {
    basis = basisOf(plan, partition);
    outdated = new OutdatedValues(partition);
    this.partition = partition;
    isWholeDifference = KeyRepair.differsOnlyInKeys(partition);
    deleted = rowsOf(partition.deletedKeys(), rows);
    probablyDeleted = rowsOf(partition.findings(FindingKind.LOST_TOMBSTONE), rows);

    withoutLikelyCause = rowsOf(partition.findings(FindingKind.DISPUTED_VALUE), rows);
    trusted =
        partition.sources().stream()
            .filter(each -> !each.lacksSomething())
            .map(partition.replicas()::indexOf)
            .toList();
  }

  private static BitSet rowsOf(List<Finding> findings, KeyIndex rows) {
    BitSet found = new BitSet();
    FurtherKeys.keys(findings).stream()
        .mapToInt(key -> rows.numberOf(KeyHash.of(key)))
        .filter(row -> row >= 0)
        .forEach(found::set);
    return found;
  }

  static Basis basisOf(Plan plan, Assessment partition) {
    if (!partition.correct().isEmpty()) {
      if (!partition.doCorrectReplicasDecideKeys()) {
        return Basis.PER_KEY;
      }
      return partition.restsOnStatement() ? Basis.STATED : Basis.PROVEN;
    }
    if (partition.application().isPresent()) {
      return partition.keyRepair().isPresent()
              && plan.actions().stream()
                  .flatMap(action -> action.question().stream())
                  .anyMatch(
                      question ->
                          question.application().equals(partition.application().get())
                              && question.isProposed())
          ? Basis.LIKELY
          : Basis.NONE;
    }
    if (partition.findings(FindingKind.DISPUTED_VALUE).isEmpty()
        && partition.keyRepair().filter(KeyRepair::areSourcesLikelyRight).isPresent()) {
      return Basis.LIKELY;
    }
    return partition.findings(FindingKind.LOST_TOMBSTONE).isEmpty()
            && partition.replicas().stream().noneMatch(partition::lacksMarker)
        ? Basis.NONE
        : Basis.PER_KEY;
  }

  Optional<Proposal> of(Disputes.Key key, int row) {
    if (!isWholeDifference
        || basis == Basis.NONE
        || (basis == Basis.PER_KEY && withoutLikelyCause.get(row))) {
      return Optional.empty();
    }
    if (!partition.correct().isEmpty()) {
      return trustedValue(key)
          .map(offset -> new Proposal(offset, partition.doCorrectReplicasDecideKeys()));
    }
    if (probablyDeleted.get(row)) {
      return Optional.of(new Proposal(-1, deleted.get(row)));
    }
    return trustedValue(key).map(offset -> new Proposal(offset, false));
  }

  /**
   * Empty unless the trusted replicas agree on a current value, as far as their logs cover the
   * key's last record.
   */
  private Optional<Long> trustedValue(Disputes.Key key) {
    List<Long> offsets =
        trusted.stream()
            .filter(
                r -> DifferingValues.covers(partition.facts().replicas().get(r), key.lastOffset()))
            .map(r -> key.committed().get(r).valueOffset())
            .distinct()
            .toList();
    return offsets.size() == 1 && trusted.stream().noneMatch(r -> outdated.has(key, r))
        ? Optional.of(offsets.get(0))
        : Optional.empty();
  }
}
