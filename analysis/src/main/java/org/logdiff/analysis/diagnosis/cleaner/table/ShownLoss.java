package org.logdiff.analysis.diagnosis.cleaner.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A lost tombstone or marker that a table shows.
 *
 * @param lackedBy the replicas that findings blame for this same record
 * @param recordOffsets of the first records that the loss concerns
 */
record ShownLoss(Finding finding, Set<String> lackedBy, SortedSet<Long> recordOffsets) {
  private static final int MOST_EXAMPLES = 3;

  /** More than are shown, because compaction may have removed some from all replicas. */
  private static final int RECORDS_OF_EXAMPLE = 16;

  /** Certain causes come first, and a marker before the tombstones of its transaction's keys. */
  private static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::severity)
          .thenComparing(finding -> finding.readings().size() > 1)
          .thenComparing(finding -> !KindTable.of(finding.kind()).lack().isMarker())
          .thenComparingLong(finding ->
              finding.fault().records().isEmpty()
                  ? Long.MAX_VALUE
                  : finding.fault().records().get(0).first());

  static boolean isLoss(Finding finding) {
    return isMissed(finding) || lostOnAll(finding).isPresent();
  }

  private static Optional<AffectedTransaction> lostOnAll(Finding finding) {
    return AffectedTransaction.of(finding).filter(AffectedTransaction::isLostOnAllReplicas);
  }

  /** Whether one replica lacks a record that others had. */
  static boolean isMissed(Finding finding) {
    return KindMeaning.of(finding).isWorsenedByCompaction()
        && finding.replica() != null
        && finding.fault() != null
        && !finding.mayBeOfIncompleteCopy();
  }

  /** By default one example of each kind and replica, because an outage loses thousands alike. */
  static List<ShownLoss> among(List<Finding> losses, List<String> replicas, TableRequest request) {
    List<ShownLoss> shown = new ArrayList<>();
    Set<List<?>> kinds = new HashSet<>();
    boolean listsAll = request.listedRecords() > 0;
    int room = listsAll ? request.listedRecords() : MOST_EXAMPLES;
    Map<List<?>, Set<String>> lacking =
        losses.stream()
            .collect(
                Collectors.groupingBy(
                    ShownLoss::identity,
                    Collectors.flatMapping(
                        each ->
                            each.replica() == null ? replicas.stream() : Stream.of(each.replica()),
                        Collectors.toSet())));
    for (Finding finding : about(request, losses).stream().sorted(ORDER).toList()) {
      if (room <= 0) {
        break;
      }
      if ((listsAll
              || (!repeats(finding, shown)
                  && kinds.add(
                      List.of(
                          finding.kind(),
                          Objects.requireNonNullElse(finding.replica(), finding.fingerprint())))))
          && lacking.containsKey(identity(finding))) {
        SortedSet<Long> offsets = offsets(finding, request, listsAll ? room : RECORDS_OF_EXAMPLE);
        shown.add(new ShownLoss(finding, lacking.remove(identity(finding)), offsets));
        room -= listsAll ? offsets.size() + 1 : 1;
      }
    }
    return shown;
  }

  private static boolean repeats(Finding finding, List<ShownLoss> shown) {
    return shown.stream()
        .filter(loss -> loss.lackedBy.contains(finding.replica()))
        .flatMap(loss -> loss.recordOffsets.stream())
        .anyMatch(offset -> isRecord(finding, offset));
  }

  /** Equal for the findings of several replicas that lack the same record. */
  static List<?> identity(Finding finding) {
    return Arrays.asList(
        KindTable.of(finding.kind()).lack().isMarker(),
        finding.producerId(),
        finding.fault().records());
  }

  private static List<Finding> about(TableRequest request, List<Finding> losses) {
    return request
        .offsets()
        .map(asked ->
            asked.stream().flatMap(offset -> about(offset, losses).stream()).distinct().toList())
        .orElse(losses);
  }

  /** The losses that concern an offset, or else those whose lost record may have been there. */
  private static List<Finding> about(long offset, List<Finding> losses) {
    List<Finding> own =
        losses.stream()
            .filter(loss -> isRecord(loss, offset) || Objects.equals(loss.offset(), offset))
            .toList();
    return own.isEmpty()
        ? losses.stream()
            .filter(
                loss -> loss.candidateOffsets().stream().anyMatch(range -> range.contains(offset)))
            .toList()
        : own;
  }

  private static boolean isRecord(Finding finding, long offset) {
    return records(finding).anyMatch(range -> range.contains(offset));
  }

  /** Those of the fault, and the committed values that they have replaced. */
  private static Stream<OffsetRange> records(Finding finding) {
    return Stream.concat(
        replacedValues(finding).map(offset -> new OffsetRange(offset, offset)),
        finding.fault().records().stream());
  }

  private static Stream<Long> replacedValues(Finding finding) {
    return finding.detail().loss().removedValues().offsets().stream()
        .filter(offset ->
            finding.fault().records().stream().noneMatch(range -> range.contains(offset)));
  }

  private static SortedSet<Long> offsets(Finding finding, TableRequest request, int most) {
    if (lostOnAll(finding).filter(each -> each.records().isEmpty()).isPresent()) {
      return new TreeSet<>();
    }
    long from =
        request.offsets().stream()
            .flatMap(SortedSet::stream)
            .filter(offset -> isRecord(finding, offset))
            .findFirst()
            .orElse(0L);
    return records(finding)
        .flatMapToLong(range -> LongStream.rangeClosed(Math.max(from, range.first()), range.last()))
        .limit(most)
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  Lack lack() {
    return AffectedTransaction.of(finding)
        .map(AffectedTransaction::marker)
        .orElseGet(() -> KindTable.of(finding).lack());
  }

  boolean isAbortedOnAllReplicas() {
    return lostOnAll(finding)
        .filter(each -> each.lacking().get(0).served() == AffectedTransaction.Served.ABORTED)
        .isPresent();
  }

  /** From the first to the last offset that the lost record can have had. */
  Optional<OffsetRange> place() {
    return AffectedTransaction.of(finding)
        .map(AffectedTransaction::markerOffsets)
        .orElseGet(() -> LossDetail.Offsets.possibleFor(finding).map(LossDetail.Offsets::span));
  }

  Optional<Long> exactOffset() {
    return place().filter(range -> range.count() == 1).map(OffsetRange::first);
  }

  /** Whether the record is a committed one that an aborted record has replaced. */
  boolean isReplaced(long offset) {
    return lack() == Lack.ABORT
        && (finding.fault().event() == LifeEvent.MISLED_CLEANER
            || finding.detail().loss().removedValues().offsets().contains(offset));
  }

  boolean hasOtherCauses() {
    return finding.readings().size() > 1;
  }

  long recordCount() {
    return recordOffsets.isEmpty() ? 0 : records(finding).mapToLong(OffsetRange::count).sum();
  }
}
