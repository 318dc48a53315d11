package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.evidence.LeaderlessTimes;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;

/**
 * Says in a finding if only times rule out the cause {@code SkippedMarker}, under which the other
 * replicas would be the wrong ones.
 */
record SkippedMarkerAssumptions(PartitionEvidence evidence) {
  Finding addedTo(Finding finding) {
    if (finding.replica() == null || !KindTable.of(finding).isLoss()) {
      return finding;
    }
    PartitionEvidence.Details details = evidence.details().orElseThrow();
    LeaderlessTimes times = details.leaderless();
    long offset = FindingOffsets.of(finding);
    Stream<String> ofOwnMarker =
        Stream.ofNullable(finding.producerId())
            .flatMap(
                producerId -> evidence.transactions().ledger().partOf(producerId, offset).stream())
            .flatMap(part -> times.assumptionsFor(part, details.outages()));
    boolean isOfValues = finding.key() != null || finding.detail().marker().isTransactionGone();
    List<String> assumed =
        Stream.concat(
                ofOwnMarker,
                isOfValues ? times.assumptionsAbove(offset, details.outages()) : Stream.empty())
            .toList();
    if (assumed.isEmpty() || hasThatCause(finding)) {
      return finding;
    }
    FindingDetail detail = finding.detail().assuming(Assumption.CLOCKS_AGREE);
    return finding
        .withDetail(
            assumed.contains(LeaderlessTimes.CRASH_LOSES_LITTLE)
                ? detail.assuming(Assumption.CRASH_LOSES_LITTLE)
                : detail)
        .inferredFrom(
            Stream.concat(finding.assumptions().stream(), assumed.stream()).distinct().toList());
  }

  private static boolean hasThatCause(Finding finding) {
    return finding.readings().stream()
        .flatMap(cause -> cause.faults().stream())
        .anyMatch(fault -> fault.event() == LifeEvent.NO_LEADER);
  }
}
