package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * The gap law (docs/internals/semantics.md, section 3): between its log start and its log end,
 * within the leader epoch history that all share, a replica can have missed a marker or a tombstone
 * only at an offset where it has no record. All findings of a comparison pass through here. It
 * reads the replica's batch headers itself, and so trusts no rule.
 *
 * @param ranges per replica
 */
record GapLaw(List<Replica> replicas, List<ReplicaRange> ranges) {
  /**
   * Returns the findings without those that break the law. What has led to such a finding stays
   * unexplained, so a note in its place leaves the verdict open.
   */
  List<Finding> enforce(List<Finding> findings, List<NotExamined> notes) throws IOException {
    BitSet upheld = new BitSet();
    BatchLocator locator = new BatchLocator();
    for (int i = 0; i < findings.size(); i++) {
      Finding finding = findings.get(i);
      if (KindMeaning.of(finding) != KindMeaning.MISSED || hasGapFor(finding, locator)) {
        upheld.set(i);
      } else {
        notes.add(note(finding));
      }
    }
    return LazyList.select(findings, upheld);
  }

  private boolean hasGapFor(Finding finding, BatchLocator locator) throws IOException {
    int r = replicas.stream().map(Replica::name).toList().indexOf(finding.replica());
    if (finding.candidateOffsets().isEmpty()) {
      return hasGapAfterRecords(r, finding, locator);
    }
    for (OffsetRange place : finding.candidateOffsets()) {
      for (long offset = place.first(); offset <= place.last(); ) {
        Optional<RecordBatchHeader> batch = fullBatchAt(r, offset, locator);
        if (batch.isEmpty()) {
          return true;
        }
        offset = batch.get().lastOffset() + 1;
      }
    }
    return false;
  }

  /**
   * For a finding that names no place: what it concerns was ended after its first record, and a
   * transaction before its producer's next marker.
   */
  private boolean hasGapAfterRecords(int r, Finding finding, BatchLocator locator)
      throws IOException {
    long offset = firstRecord(finding).orElse(ranges.get(r).start());
    while (offset < ranges.get(r).end()) {
      Optional<RecordBatchHeader> batch = fullBatchAt(r, offset, locator);
      if (batch.isEmpty()) {
        return true;
      }
      if (finding.kind() != FindingKind.LOST_TOMBSTONE
          && batch.get().isControl()
          && Long.valueOf(batch.get().producerId()).equals(finding.producerId())) {
        return false;
      }
      offset = batch.get().lastOffset() + 1;
    }
    return false;
  }

  /** The batch at an offset, if it has a record for each of its offsets and the law applies. */
  private Optional<RecordBatchHeader> fullBatchAt(int r, long offset, BatchLocator locator)
      throws IOException {
    if (!ranges.get(r).covers(offset) || ranges.get(r).mayHide(offset, offset)) {
      return Optional.empty();
    }
    return locator
        .holding(replicas.get(r), offset)
        .map(BatchLocator.Located::header)
        .filter(batch -> batch.recordsCount() > batch.lastOffset() - batch.baseOffset());
  }

  private static Optional<Long> firstRecord(Finding finding) {
    return Optional.ofNullable(finding.fault())
        .flatMap(fault -> fault.records().stream().map(OffsetRange::first).min(Long::compare));
  }

  private static NotExamined note(Finding finding) {
    boolean isTombstone = finding.kind() == FindingKind.LOST_TOMBSTONE;
    return new NotExamined(
        finding.replica(),
        "why the evidence points to a missed "
            + (isTombstone ? "tombstone" : "transaction marker")
            + (isTombstone || finding.producerId() == null
                ? ""
                : " of producer " + finding.producerId())
            + firstRecord(finding).map(offset -> " for the data at offset " + offset).orElse(""),
        "the replica cannot have missed one, since it has a record at every offset where it could"
            + " have been. Run logdiff check on its log dir"
            + (isTombstone ? "" : ", which finds data that arrived after its own marker"),
        true);
  }
}
