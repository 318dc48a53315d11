package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.Bytes;

/**
 * The lost tombstones that may be written again: every possible cause has the key deleted, more
 * than one replica's silence speaks for that, and no later record of the key can be out of sight or
 * undecided.
 */
final class DeletedKeys {
  private DeletedKeys() {}

  /** Findings that {@code --known} hides can speak against a key, but are not returned. */
  static List<Finding> of(Assessment partition) {
    List<Finding> deleted =
        of(partition.findings(), partition.allFindings(), partition.facts().replicas());
    if (deleted.isEmpty() || !partition.silence().exists()) {
      return deleted;
    }
    List<Disputes.Key> inQuestion =
        LazyList.filter(partition.disputes().keys(), Disputes.Key::isDeletionInQuestion);
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), inQuestion.size())) {
      inQuestion.forEach(key -> index.add(KeyHash.of(key.bytes())));
      // A finding stands for all keys with the same evidence, so they are left out together.
      return deleted.stream()
          .filter(finding ->
              FurtherKeys.keys(List.of(finding)).stream()
                  .allMatch(key -> index.numberOf(KeyHash.of(key)) < 0))
          .toList();
    }
  }

  private static List<Finding> of(
      List<Finding> shown, List<Finding> all, List<ReplicaSummary> replicas) {
    if (leaveOffsetsUncovered(replicas) || all.stream().anyMatch(DeletedKeys::mayHideAnyKey)) {
      return List.of();
    }
    Set<Bytes> disputed =
        all.stream()
            .filter(finding -> finding.key() != null && !isDeleted(finding))
            .filter(finding -> !KindMeaning.of(finding).isOfReplicaBehind())
            .map(finding -> finding.key().bytes())
            .collect(Collectors.toSet());
    return shown.stream()
        .filter(finding -> finding.kind() == FindingKind.LOST_TOMBSTONE && finding.key() != null)
        .filter(DeletedKeys::isDeleted)
        .filter(finding -> disputed.isEmpty() || !disputed.contains(finding.key().bytes()))
        .toList();
  }

  /** A cause that lays the fault to another replica can have cost that one a value of any key. */
  private static boolean mayHideAnyKey(Finding finding) {
    return KindTable.of(finding).divergence().mayCostCommittedRecords()
        || KindTable.of(finding).event() == LifeEvent.INCOMPLETE_COPY
        || (finding.key() == null && blamesAnother(finding));
  }

  private static boolean blamesAnother(Finding finding) {
    return finding.readings().stream()
        .anyMatch(cause -> cause.replica() != null && !cause.replica().equals(finding.replica()));
  }

  private static boolean isDeleted(Finding finding) {
    return hadTombstone(finding.kind())
        && finding.detail().key() != KeyFact.IN_UNDECIDED_TRANSACTION
        && !blamesAnother(finding)
        && finding.readings().stream().map(Reading::kind).allMatch(DeletedKeys::hadTombstone);
  }

  /** The tombstone was lost, is still to come, or was taken for aborted. */
  private static boolean hadTombstone(FindingKind kind) {
    KindTable row = KindTable.of(kind);
    return row.isLoss() && (row.lack() == Lack.TOMBSTONE || row.lack() == Lack.COMMIT);
  }

  /**
   * Whether a log starts above the end of two others, which can then differ, and none shows what
   * was written between.
   */
  private static boolean leaveOffsetsUncovered(List<ReplicaSummary> replicas) {
    List<ReplicaSummary> known =
        replicas.stream()
            .filter(r -> r.logStartOffset() != null && r.logEndOffset() != null)
            .toList();
    for (ReplicaSummary later : known) {
      List<ReplicaSummary> earlier =
          known.stream().filter(r -> r.logStartOffset() < later.logStartOffset()).toList();
      if (earlier.size() > 1
          && earlier.stream().allMatch(r -> r.logEndOffset() < later.logStartOffset())) {
        return true;
      }
    }
    return false;
  }
}
