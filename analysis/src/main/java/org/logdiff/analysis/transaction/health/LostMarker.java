package org.logdiff.analysis.transaction.health;

import java.util.Optional;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.FindingCertainty;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.assess.LossDetail;
import org.logdiff.analysis.assess.MissedKinds;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A transaction marker that a replica lacks, according to the comparison of the replicas.
 *
 * @param kind of the comparison's finding
 * @param isCertain false if the files also fit another kind of record, or another replica
 * @param producerId null if the marker can have been of several producers
 * @param transactionalId null if unknown
 * @param data from the first to the last record of the transaction; null if none is left
 * @param offsets the marker was at one of them; null if unknown
 * @param summary the sentence of the finding
 */
public record LostMarker(
    String partition,
    String replica,
    FindingKind kind,
    boolean isCertain,
    Long producerId,
    String transactionalId,
    OffsetRange data,
    OffsetRange offsets,
    String summary) {

  /** Empty if the finding is about no lost marker. */
  public static Optional<LostMarker> of(Finding finding, Assessment partition) {
    KindTable row = KindTable.of(finding);
    if (!row.isLoss() || !row.lack().isMarker() || finding.replica() == null) {
      return Optional.empty();
    }
    return Optional.of(
        new LostMarker(
            partition.partition(),
            finding.replica(),
            finding.kind(),
            MissedKinds.choice(finding).isEmpty()
                && partition.names(ReplicaState.WRONG).contains(finding.replica()),
            finding.producerId(),
            finding.detail().loss().transactionalId(),
            LossDetail.recordsOf(finding).orElse(null),
            LossDetail.Offsets.possibleFor(finding).map(LossDetail.Offsets::span).orElse(null),
            FindingCertainty.summaryOf(finding)));
  }

  /** The most likely outcome; empty if the files show none. */
  public Optional<Boolean> isCommit() {
    Lack lack = KindTable.of(kind).lack();
    return lack.isKnownMarker() ? Optional.of(lack == Lack.COMMIT) : Optional.empty();
  }

  public boolean mayBeOf(long producer) {
    return producerId == null || producerId == producer;
  }

  /** Whether this marker ended some records of a producer, on whichever replica they are. */
  public boolean ends(long producer, String ofPartition, OffsetRange records) {
    return mayBeOf(producer)
        && partition.equals(ofPartition)
        && data != null
        && records != null
        && data.first() <= records.last()
        && records.first() <= data.last();
  }
}
