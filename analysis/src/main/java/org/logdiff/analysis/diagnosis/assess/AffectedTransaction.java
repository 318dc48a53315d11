package org.logdiff.analysis.diagnosis.assess;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A transaction whose marker some or all replicas of a partition lack. A log alone shows only the
 * outcome that its broker serves, so every view takes the true outcome from this record.
 *
 * @param producerId null if the marker can have been of several producers
 * @param transactionalId null if unknown
 * @param records from the first record to the last; empty if no replica has any left
 * @param marker the true type, as far as {@code certainty} says
 * @param lacking not empty
 */
public record AffectedTransaction(
    Long producerId,
    String transactionalId,
    Optional<OffsetRange> records,
    Lack marker,
    MarkerCertainty certainty,
    List<Lacking> lacking) {

  /** The outcome by which a replica serves the records, and compacts them. */
  public enum Served {
    COMMITTED,
    ABORTED,
    OPEN,
    UNKNOWN
  }

  /** The replica that a finding names, or all replicas if it names none. */
  public record Lacking(Finding finding, Served served) {
    public boolean includes(String replica) {
      return finding.replica() == null || finding.replica().equals(replica);
    }
  }

  /** Empty unless the finding is about a marker that can no longer be fetched. */
  public static Optional<AffectedTransaction> of(Finding finding) {
    KindTable row = KindTable.of(finding);
    if (!row.isLoss()
        || !row.lack().isMarker()
        || (finding.replica() == null
            && finding.kind() != FindingKind.MARKER_LOST_ON_ALL_REPLICAS)) {
      return Optional.empty();
    }
    FindingDetail detail = finding.detail();
    Lack marker = Lack.of(finding);
    return Optional.of(
        new AffectedTransaction(
            finding.producerId(),
            detail.loss().transactionalId(),
            // The records of a finding about one key are the values that the loss has made wrong.
            LossDetail.recordsOf(finding).filter(any -> finding.key() == null),
            marker,
            MarkerCertainty.of(finding, marker),
            List.of(new Lacking(finding, served(finding, marker)))));
  }

  /**
   * The transactions of one partition, each once, also those for which a report has only an
   * example.
   *
   * @param isWanted is asked for each finding, so that only the wanted ones are held in memory
   */
  public static List<AffectedTransaction> among(
      List<Finding> findings, Predicate<AffectedTransaction> isWanted) {
    Map<Object, AffectedTransaction> distinct = new LinkedHashMap<>();
    for (Finding finding : EachMarker.in(findings)) {
      of(finding)
          .filter(isWanted)
          .ifPresent(each ->
              distinct.merge(
                  each.records.isEmpty()
                      ? finding.fingerprint()
                      : Arrays.asList(each.producerId, each.records),
                  each,
                  AffectedTransaction::and));
    }
    return List.copyOf(distinct.values());
  }

  private AffectedTransaction and(AffectedTransaction other) {
    MarkerCertainty both = certainty.and(other.certainty);
    return new AffectedTransaction(
        producerId,
        transactionalId,
        records,
        marker == other.marker ? marker : Lack.ANY_MARKER,
        marker == other.marker ? both : both.withoutType(),
        Stream.concat(lacking.stream(), other.lacking.stream()).toList());
  }

  private static Served served(Finding finding, Lack marker) {
    FindingDetail detail = finding.detail();
    if (detail.marker().servedAs() == Lack.COMMIT || detail.marker().replacedBy() == Lack.COMMIT) {
      return Served.COMMITTED;
    } else if (detail.marker().servedAs() == Lack.ABORT
        || detail.marker().replacedBy() == Lack.ABORT) {
      return Served.ABORTED;
    } else if (finding.fault() != null
        && finding.fault().event() == LifeEvent.MISLED_CLEANER
        && marker.isKnownMarker()) {
      return marker == Lack.COMMIT ? Served.ABORTED : Served.COMMITTED;
    }
    return finding.effects().stream()
            .anyMatch(each -> each.seen() != null && each.seen().kind() == Effect.Kind.STUCK)
        ? Served.OPEN
        : Served.UNKNOWN;
  }

  /** The first of the findings. */
  public Finding finding() {
    return lacking.get(0).finding();
  }

  /** Whether the coordinator skipped the marker, or all replicas truncated it. */
  public boolean isLostOnAllReplicas() {
    return lacking.stream().anyMatch(each -> each.finding().replica() == null);
  }

  /** Whether the transaction was committed; empty unless that is proven. */
  public Optional<Boolean> isCommitted() {
    return Optional.of(marker == Lack.COMMIT)
        .filter(any -> certainty.type() == FindingCertainty.PROVEN);
  }

  /** Empty for a replica that does not lack the marker. */
  public Optional<Served> servedBy(String replica) {
    return lacking.stream().filter(each -> each.includes(replica)).map(Lacking::served).findFirst();
  }

  /** The marker was at one of these offsets; empty if they are unknown, or no replica got it. */
  public Optional<OffsetRange> markerOffsets() {
    return LossDetail.span(
        lacking.stream()
            .filter(any -> !isLostOnAllReplicas())
            .flatMap(each -> LossDetail.Offsets.possibleFor(each.finding()).stream())
            .map(LossDetail.Offsets::span));
  }

  /** The records of other producers can lie between those of the transaction. */
  public boolean hasRecordIn(long producer, OffsetRange offsets) {
    return Objects.equals(producerId, producer)
        && records
            .filter(own -> own.first() <= offsets.last() && offsets.first() <= own.last())
            .isPresent();
  }

  /** Whether records are left to which no replica is known to give the true outcome. */
  public boolean hasRecordsAtRisk() {
    Optional<Served> right = isCommitted().map(is -> is ? Served.COMMITTED : Served.ABORTED);
    return records.isPresent()
        && (isLostOnAllReplicas() || finding().detail().isOfMarkerLackedByAll())
        && lacking.stream().noneMatch(each -> right.equals(Optional.of(each.served())));
  }
}
