package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;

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

  /**
   * Of all that raise the question who is right. A value that a lost marker would explain can be
   * far older than the transaction, and a rival cause can lie anywhere after that value.
   */
  static long lowest(PartitionDraft draft) {
    return draft.findings().stream()
        .filter(KindMeaning::asksWhoIsCorrect)
        .flatMapToLong(each -> LongStream.concat(LongStream.of(of(each)), servedValues(each)))
        .min()
        .orElse(0);
  }

  private static LongStream servedValues(Finding finding) {
    return finding.effects().stream()
        .map(Effect::seen)
        .filter(seen -> seen != null && seen.kind() == Effect.Kind.VALUE)
        .mapToLong(Effect.Seen::offset);
  }
}
