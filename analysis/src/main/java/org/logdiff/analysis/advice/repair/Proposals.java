package org.logdiff.analysis.advice.repair;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.repair.DisputedKey.Proposal;
import org.logdiff.analysis.advice.repair.RepairScope.Basis;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DifferingValues;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.diagnosis.assess.OutdatedValues;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/**
 * Proposes a value or a deletion for each disputed key of a partition. A script judges no cause
 * again: its {@link RepairScope} carries the sources, or the {@link ProposalRuns} that are made
 * here.
 */
final class Proposals {
  private final Assessment partition;
  private final BitSet deleted;
  private final BitSet probablyDeleted;

  private final BitSet withoutLikelyCause;

  /** The numbers of the correct replicas, or else of those that the most likely cause clears. */
  private final List<Integer> trusted;

  private final boolean isWholeDifference;
  private final boolean mayValuesHaveExpired;
  private final Basis basis;
  private final OutdatedValues outdated;

  /** By replica, the rows of the keys that it may have lost with a range of its log. */
  private final List<BitSet> inLostRange;

  private final Optional<ProposalRuns> runs;

  /**
   * @param rows numbers the disputed keys in their order
   */
  Proposals(Plan plan, Assessment partition, KeyIndex rows) {
    basis = basisOf(plan, partition);
    outdated = new OutdatedValues(partition);
    inLostRange =
        partition.replicas().stream()
            .map(each -> rowsOf(OutdatedValues.ofLostRange(partition, each), rows))
            .toList();
    this.partition = partition;
    isWholeDifference = partition.keyRepair().isPresent() || KeyRepair.differsOnlyInKeys(partition);
    mayValuesHaveExpired = partition.mayAbortedRecordsHideExpiredValues();
    deleted = rowsOf(partition.deletedKeys(), rows);
    probablyDeleted = rowsOf(partition.findings(FindingKind.LOST_TOMBSTONE), rows);

    withoutLikelyCause = rowsOf(partition.findings(FindingKind.DISPUTED_VALUE), rows);
    trusted =
        partition.sources().stream()
            .filter(each -> !each.lacksSomething())
            .map(partition.replicas()::indexOf)
            .toList();
    runs = basis == Basis.PER_KEY ? Optional.of(byCause()) : Optional.empty();
  }

  /** Empty unless the keys have several causes, and a script can tell the replicas apart. */
  static Optional<ProposalRuns> runsOf(Plan plan, Assessment partition) {
    if (basisOf(plan, partition) != Basis.PER_KEY) {
      return Optional.empty();
    }
    List<Disputes.Key> keys = partition.disputes().keys();
    try (KeyIndex rows = new KeyIndex(PagePool.unlimited(), keys.size())) {
      keys.forEach(key -> rows.add(KeyHash.of(key.bytes())));
      return new Proposals(plan, partition, rows)
          .runs.filter(each -> !each.nodeIds().contains(SavedKey.NONE));
    }
  }

  private ProposalRuns byCause() {
    ProposalRuns.Builder builder = new ProposalRuns.Builder();
    int row = 0;
    for (Disputes.Key key : partition.disputes().keys()) {
      builder.add(offsetsOf(key), byCause(key, row++));
    }
    return builder.build(
        partition.replicas().stream()
            .map(each -> Objects.requireNonNullElse(each.broker().nodeId(), SavedKey.NONE))
            .toList());
  }

  private Optional<Long> byCause(Disputes.Key key, int row) {
    boolean mayOnlyHaveExpired =
        mayValuesHaveExpired && !probablyDeleted.get(row) && key.isAbsentFrom(trusted);
    if (!isWholeDifference || withoutLikelyCause.get(row) || mayOnlyHaveExpired) {
      return Optional.empty();
    }
    return partition.provenSources().isEmpty() && probablyDeleted.get(row)
        ? Optional.of(-1L)
        : trustedValue(key, row);
  }

  private static List<Long> offsetsOf(Disputes.Key key) {
    return Stream.concat(key.committed().stream(), key.open().stream())
        .map(Disputes.Last::valueOffset)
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
    if (!partition.provenSources().isEmpty()) {
      if (!partition.doCorrectReplicasDecideKeys()) {
        return Basis.PER_KEY;
      }
      return partition.restsOnStatement() ? Basis.STATED : Basis.PROVEN;
    }
    if (partition.application().isPresent()) {
      return partition.keyRepair().isPresent()
              && plan.actions().stream()
                  .flatMap(action -> action.question().stream())
                  .anyMatch(question ->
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

  /** One replica's silence outdates no value, so the answer that its key exists can keep it. */
  boolean isOutdated(Disputes.Key key, int row, int replica) {
    return outdated.has(
        key,
        replica,
        other -> inLostRange.get(other).get(row) || key.silence().separates(other, replica));
  }

  Optional<Proposal> of(Disputes.Key key, int row) {
    if (!isWholeDifference || basis == Basis.NONE) {
      return Optional.empty();
    }
    boolean isProvenDeleted = deleted.get(row) && partition.provenSources().isEmpty();
    return (runs.isPresent() ? runs.get().of(offsetsOf(key)) : trustedValue(key, row))
        .map(offset ->
            new Proposal(
                offset,
                basis == Basis.PROVEN || basis == Basis.STATED || (isProvenDeleted && offset < 0)));
  }

  /**
   * Empty unless the trusted replicas agree on a current value, as far as their logs cover the
   * key's last record.
   */
  private Optional<Long> trustedValue(Disputes.Key key, int row) {
    List<Long> offsets =
        trusted.stream()
            .filter(
                r -> DifferingValues.covers(partition.facts().replicas().get(r), key.lastOffset()))
            .map(r -> key.committed().get(r).valueOffset())
            .distinct()
            .toList();
    return offsets.size() == 1 && trusted.stream().noneMatch(r -> isOutdated(key, row, r))
        ? Optional.of(offsets.get(0))
        : Optional.empty();
  }
}
