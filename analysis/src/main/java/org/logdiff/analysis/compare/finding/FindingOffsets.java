package org.logdiff.analysis.compare.finding;

import java.util.Objects;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Trust;

/** Where the records lie that findings are about. Outages and elections matter from there on. */
final class FindingOffsets {
  private FindingOffsets() {}

  /** 0 if the finding does not say. */
  static long of(Finding finding) {
    return Stream.concat(
            Stream.ofNullable(finding.fault()).flatMap(fault -> fault.records().stream()),
            finding.candidateOffsets().stream())
        .findFirst()
        .map(OffsetRange::first)
        .orElse(Objects.requireNonNullElse(finding.offset(), 0L));
  }

  /** Of all that raise the question who is right. */
  static long lowest(PartitionDraft draft) {
    return draft.findings().stream()
        .filter(Trust::isShakenBy)
        .mapToLong(FindingOffsets::of)
        .min()
        .orElse(0);
  }
}
