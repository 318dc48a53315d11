package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.transaction.ComparedIndexes;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;

/** Adds the replicas' .txnindex entries for its transaction to a finding about a marker. */
final class CitedIndexEntries {
  private final List<Replica> replicas;

  /** Made at the first finding, which most partitions do not have. */
  private ComparedIndexes indexes;

  CitedIndexEntries(List<Replica> replicas) {
    this.replicas = replicas;
  }

  Finding addedTo(Finding finding) {
    List<ComparedIndexes.Row> rows =
        openOffsets(finding)
            .map(offsets -> indexes().about(finding.producerId(), offsets))
            .orElse(List.of());
    if (rows.isEmpty()) {
      return finding;
    }
    List<Exhibit> exhibits = new ArrayList<>(finding.exhibits());
    rows.forEach(
        row -> row.found().ifPresent(found -> exhibits.add(exhibit(row.replica(), found))));
    LossDetail loss =
        finding
            .detail()
            .loss()
            .withIndexEntries(rows.stream().map(ComparedIndexes.Row::toEntry).toList());
    return finding.with(finding.timeline(), exhibits).withDetail(finding.detail().with(loss));
  }

  /** If the records are gone, the marker's lowest possible offset stands for them. */
  private static Optional<OffsetRange> openOffsets(Finding finding) {
    return LossDetail.recordsOf(finding)
        .or(() ->
            LossDetail.Offsets.possibleFor(finding)
                .map(
                    possible -> new OffsetRange(possible.span().first(), possible.span().first())));
  }

  private ComparedIndexes indexes() {
    if (indexes == null) {
      Map<String, List<Replica.AbortedIn>> entries = new LinkedHashMap<>();
      // The index of a fetched replica is not the broker's file: logdiff has written it.
      replicas.stream()
          .filter(each -> each.fetched().isEmpty())
          .forEach(each -> entries.put(each.name(), each.abortedTransactions()));
      indexes = new ComparedIndexes(entries);
    }
    return indexes;
  }

  private static Exhibit exhibit(String replica, Replica.AbortedIn found) {
    AbortedTxn entry = found.entry();
    return new Exhibit(
        replica,
        found.file(),
        found.position(),
        TransactionIndex.ENTRY_SIZE_BYTES,
        null,
        "the entry that marks offsets "
            + entry.firstOffset()
            + ".."
            + entry.lastOffset()
            + " of producer "
            + entry.producerId()
            + " as aborted");
  }
}
