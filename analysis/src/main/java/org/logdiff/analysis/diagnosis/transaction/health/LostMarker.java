package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.MarkerCertainty;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Verdict;

/**
 * An {@link AffectedTransaction} on one replica, without its findings, for the reports of {@code
 * txns}.
 *
 * @param kind of the comparison's finding
 * @param lack the most likely type of the marker
 * @param producerId null if the marker can have been of several producers
 * @param transactionalId null if unknown
 * @param data from the first to the last record of the transaction; null if none is left
 * @param offsets the marker was at one of them; null if unknown
 * @param summary the sentence of the finding
 * @param effect a clause; null unless all replicas lack the marker
 * @param cause a sentence; likewise
 * @param verdict what the finding makes of the comparison's verdict
 */
public record LostMarker(
    String partition,
    String replica,
    FindingKind kind,
    Lack lack,
    MarkerCertainty certainty,
    Long producerId,
    String transactionalId,
    OffsetRange data,
    OffsetRange offsets,
    String summary,
    String effect,
    String cause,
    Verdict verdict) {

  /** Empty if the finding is about no lost marker. */
  public static Stream<LostMarker> of(Finding finding, Assessment partition) {
    return AffectedTransaction.of(finding).stream()
        .flatMap(transaction ->
            partition.replicas().stream()
                .map(AssessedReplica::name)
                .filter(replica -> transaction.servedBy(replica).isPresent())
                .map(replica -> of(transaction, partition.partition(), replica)));
  }

  private static LostMarker of(AffectedTransaction transaction, String partition, String replica) {
    Finding finding = transaction.finding();
    boolean isOnAll = transaction.isLostOnAllReplicas();
    return new LostMarker(
        partition,
        replica,
        finding.kind(),
        transaction.marker(),
        transaction.certainty(),
        transaction.producerId(),
        transaction.transactionalId(),
        transaction.records().orElse(null),
        transaction.markerOffsets().orElse(null),
        FindingCertainty.summaryOf(finding),
        isOnAll ? finding.effects().get(0).statement() : null,
        isOnAll ? LostOnAllFindings.causeOf(finding) : null,
        isOnAll ? Verdict.INCONSISTENT : KindTable.of(finding).verdict());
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
        .map(loss ->
            new LostMarker(
                partition,
                replica,
                FindingKind.MARKER_LOST_ON_ALL_REPLICAS,
                lackOf(loss),
                MarkerCertainty.onAllReplicas(lackOf(loss), loss.isOnlyLikely()),
                loss.producerId(),
                loss.transactionalId(),
                loss.isDataGone() ? null : loss.offsets(),
                null,
                loss.summary(),
                loss.effect(),
                loss.cause(),
                Verdict.INCONSISTENT));
  }

  private static Lack lackOf(LostOnAll loss) {
    return loss.isCommit() == null ? Lack.ANY_MARKER : loss.isCommit() ? Lack.COMMIT : Lack.ABORT;
  }

  /** False if the files also fit another kind of record, or another replica. */
  public boolean isCertain() {
    return certainty.replica() == FindingCertainty.PROVEN
        && certainty.type() == FindingCertainty.PROVEN;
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
