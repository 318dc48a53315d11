package org.logdiff.analysis.repair;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Disputes;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.KeyRepair;
import org.logdiff.analysis.repair.DisputedKey.Proposal;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyIndex;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.ReplicaSummary;

/** Proposes a value or a deletion for each disputed key of a partition. */
final class Proposals {
  private final Assessment partition;
  private final BitSet deleted;
  private final BitSet probablyDeleted;
  private final BitSet probablyNotDeleted;
  private final BitSet withoutLikelyCause;

  /** The numbers of the correct replicas, or else of those that the most likely cause clears. */
  private final List<Integer> trusted;

  private final boolean isWholeDifference;

  /**
   * @param rows numbers the disputed keys
   */
  Proposals(Assessment partition, KeyIndex rows) {
    this.partition = partition;
    isWholeDifference = KeyRepair.differsOnlyInKeys(partition);
    deleted = rowsOf(partition.deletedKeys(), rows);
    probablyDeleted = rowsOf(partition.findings(FindingKind.LOST_TOMBSTONE), rows);
    probablyNotDeleted =
        rowsOf(
            partition.findings(FindingKind.DISPUTED_VALUE).stream()
                .filter(each -> each.detail().has(Detail.Fact.PROBABLY_NOT_DELETED))
                .toList(),
            rows);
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

  Optional<Proposal> of(Disputes.Key key, int row) {
    if (isWholeDifference && probablyNotDeleted.get(row)) {
      return key.committed().stream()
          .filter(last -> last.isValue() && last.offset() == key.lastOffset())
          .findFirst()
          .map(last -> new Proposal(last.offset(), false));
    }
    if (!isWholeDifference || withoutLikelyCause.get(row)) {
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

  /** Empty unless the trusted replicas agree, as far as their logs cover the key's last record. */
  private Optional<Long> trustedValue(Disputes.Key key) {
    List<Long> offsets =
        trusted.stream()
            .filter(r -> covers(partition.facts().replicas().get(r), key.lastOffset()))
            .map(r -> key.committed().get(r).valueOffset())
            .distinct()
            .toList();
    return offsets.size() == 1 ? Optional.of(offsets.get(0)) : Optional.empty();
  }

  private static boolean covers(ReplicaSummary replica, long offset) {
    return replica.logStartOffset() != null
        && replica.logEndOffset() != null
        && replica.logStartOffset() <= offset
        && offset < replica.logEndOffset();
  }
}
