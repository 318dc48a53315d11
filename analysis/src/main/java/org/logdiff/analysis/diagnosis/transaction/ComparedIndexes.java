package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.replica.Replica.AbortedIn;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;

/**
 * The .txnindex entries of several replicas, side by side. An entry reaches from the first offset
 * that the replica had open for the producer to the ABORT marker. So after a missed COMMIT, the
 * entry of the producer's next ABORT begins earlier than on the other replicas.
 */
public final class ComparedIndexes {
  private static final Comparator<AbortedIn> BY_ABORT =
      Comparator.comparingLong((AbortedIn each) -> each.entry().producerId())
          .thenComparingLong(each -> each.entry().lastOffset());

  private final Map<String, List<AbortedIn>> sorted = new LinkedHashMap<>();

  /**
   * @param found empty if the replica has none of the entries
   */
  public record Row(String replica, Optional<AbortedIn> found) {
    public LossDetail.IndexEntry toEntry() {
      return new LossDetail.IndexEntry(
          replica,
          found
              .map(each -> new OffsetRange(each.entry().firstOffset(), each.entry().lastOffset()))
              .orElse(null));
    }
  }

  /**
   * @param entries by the replicas' names. Damaged ones that name no range of offsets are left out
   */
  public ComparedIndexes(Map<String, List<AbortedIn>> entries) {
    entries.forEach((replica, own) ->
        sorted.put(
            replica,
            own.stream()
                .filter(each ->
                    0 <= each.entry().firstOffset()
                        && each.entry().firstOffset() <= each.entry().lastOffset())
                .sorted(BY_ABORT)
                .toList()));
  }

  /**
   * The entries that cover some of a producer's offsets, and the other replicas' entries of the
   * same ABORT markers.
   *
   * @return at least one row for each replica, or none if no entry covers the offsets
   */
  public List<Row> about(long producerId, OffsetRange offsets) {
    List<Long> aborts =
        sorted.values().stream()
            .flatMap(own -> firstEndingFrom(own, producerId, offsets.first()).stream())
            .filter(each -> each.entry().firstOffset() <= offsets.last())
            .map(each -> each.entry().lastOffset())
            .distinct()
            .sorted()
            .toList();
    if (aborts.isEmpty()) {
      return List.of();
    }
    List<Row> rows = new ArrayList<>();
    sorted.forEach((replica, own) -> {
      List<Row> found =
          aborts.stream()
              .map(abort ->
                  firstEndingFrom(own, producerId, abort)
                      .filter(each -> each.entry().lastOffset() == abort))
              .filter(Optional::isPresent)
              .map(each -> new Row(replica, each))
              .toList();
      rows.addAll(found.isEmpty() ? List.of(new Row(replica, Optional.empty())) : found);
    });
    return List.copyOf(rows);
  }

  private static Optional<AbortedIn> firstEndingFrom(
      List<AbortedIn> own, long producerId, long offset) {
    AbortedTxn sought =
        new AbortedTxn(TransactionIndex.VERSION, producerId, offset, offset, offset);
    int at = Collections.binarySearch(own, new AbortedIn(null, 0, sought), BY_ABORT);
    return Optional.of(at < 0 ? -at - 1 : at)
        .filter(index -> index < own.size())
        .map(own::get)
        .filter(each -> each.entry().producerId() == producerId);
  }
}
