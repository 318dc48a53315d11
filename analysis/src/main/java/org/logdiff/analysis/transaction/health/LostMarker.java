package org.logdiff.analysis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
import org.logdiff.analysis.transaction.leaderless.LostOnAll;

/**
 * A transaction marker that a replica lacks.
 *
 * @param kind of the comparison's finding
 * @param lack the most likely type of the marker
 * @param isCertain false if the files also fit another kind of record, or another replica
 * @param producerId null if the marker can have been of several producers
 * @param transactionalId null if unknown
 * @param data from the first to the last record of the transaction; null if none is left
 * @param offsets the marker was at one of them; null if unknown
 * @param summary the sentence of the finding
 * @param effect a clause; null unless all replicas lack the marker
 * @param cause a sentence; likewise
 */
public record LostMarker(
    String partition,
    String replica,
    FindingKind kind,
    Lack lack,
    boolean isCertain,
    Long producerId,
    String transactionalId,
    OffsetRange data,
    OffsetRange offsets,
    String summary,
    String effect,
    String cause) {

  /** Empty if the finding is about no lost marker. */
  public static Stream<LostMarker> of(Finding finding, Assessment partition) {
    KindTable row = KindTable.of(finding);
    if (finding.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS) {
      return partition.replicas().stream()
          .map(
              replica ->
                  new LostMarker(
                      partition.partition(),
                      replica.name(),
                      finding.kind(),
                      row.lack(),
                      true,
                      finding.producerId(),
                      finding.detail().loss().transactionalId(),
                      LossDetail.recordsOf(finding).orElseThrow(),
                      null,
                      finding.summary(),
                      finding.effects().get(0).statement(),
                      LostOnAllFindings.causeOf(finding)));
    }
    if (!row.isLoss() || !row.lack().isMarker() || finding.replica() == null) {
      return Stream.empty();
    }
    return Stream.of(
        new LostMarker(
            partition.partition(),
            finding.replica(),
            finding.kind(),
            row.lack(),
            MissedKinds.choice(finding).isEmpty()
                && partition.names(ReplicaState.WRONG).contains(finding.replica()),
            finding.producerId(),
            finding.detail().loss().transactionalId(),
            LossDetail.recordsOf(finding).orElse(null),
            LossDetail.Offsets.possibleFor(finding).map(LossDetail.Offsets::span).orElse(null),
            FindingCertainty.summaryOf(finding),
            null,
            null));
  }

  /**
   * The harmful ones among the markers that all replicas lack.
   *
   * @param outlooks of the replica's open transactions, which decide whether such a loss counts
   */
  public static Stream<LostMarker> onAll(
      String partition, String replica, List<LostOnAll> losses, List<Outlook> outlooks) {
    return LostOnAllFindings.confirmed(losses, outlooks)
        .filter(loss -> !loss.isHarmless())
        .map(
            loss ->
                new LostMarker(
                    partition,
                    replica,
                    FindingKind.MARKER_LOST_ON_ALL_REPLICAS,
                    loss.isCommit() == null
                        ? Lack.ANY_MARKER
                        : loss.isCommit() ? Lack.COMMIT : Lack.ABORT,
                    true,
                    loss.producerId(),
                    loss.transactionalId(),
                    loss.offsets(),
                    null,
                    loss.summary(),
                    loss.effect(),
                    loss.cause()));
  }

  public boolean isOnAllReplicas() {
    return kind == FindingKind.MARKER_LOST_ON_ALL_REPLICAS;
  }

  /** The most likely outcome; empty if the files show none. */
  public Optional<Boolean> isCommit() {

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
