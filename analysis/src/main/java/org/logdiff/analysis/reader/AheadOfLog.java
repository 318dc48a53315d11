package org.logdiff.analysis.reader;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.finding.Fingerprint;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.witness.GroupPosition;

/**
 * Committed offsets of records that the log does not have: it was truncated below what consumers
 * had read.
 *
 * @param log the replica with the latest leader epoch, of those the longest
 * @param uncleanElectionMs of the last unclean election; 0 if none is known
 */
record AheadOfLog(
    PartitionReport report,
    ReplicaSummary log,
    List<ReplicaEvidence.LeaderEpoch> epochs,
    long uncleanElectionMs) {
  static AheadOfLog of(PartitionReport report, long uncleanElectionMs) {
    return IntStream.range(0, report.replicas().size())
        .mapToObj(
            r ->
                new AheadOfLog(
                    report,
                    report.replicas().get(r),
                    report.evidence().get(r).lineage(),
                    uncleanElectionMs))
        .max(
            Comparator.<AheadOfLog>comparingInt(
                    each ->
                        each.epochs.isEmpty()
                            ? -1
                            : each.epochs.get(each.epochs.size() - 1).epoch())
                .thenComparing(each -> each.log.logEndOffset()))
        .orElseThrow();
  }

  /**
   * Why a position is ahead; empty if it is not, or if the log may only have been copied before the
   * commit.
   */
  Optional<String> why(GroupPosition position) {
    for (int i = 0; position.leaderEpoch() >= 0 && i < epochs.size(); i++) {
      if (epochs.get(i).epoch() > position.leaderEpoch()) {
        long end = epochs.get(i).startOffset();
        // A position can lie past markers of the next epoch, so one that is only a little ahead
        // says nothing where there are any.
        boolean isAhead =
            position.offset() > log.logEndOffset()
                || (position.offset() > end && report.transactions().listed().isEmpty());
        return isAhead
            ? Optional.of(
                "with leader epoch %d, which in the log ends before %d"
                    .formatted(position.leaderEpoch(), end))
            : Optional.empty();
      }
    }
    return position.offset() > log.logEndOffset() && position.atMs() < uncleanElectionMs
        ? Optional.of("and the log ends at " + log.logEndOffset())
        : Optional.empty();
  }

  Finding finding(GroupPosition position) {
    FindingKind kind = FindingKind.GROUP_AHEAD_OF_LOG;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, report.partition(), report.topicId(), "", null, position.offset()),
            null,
            "records that consumers had read are lost: a group committed "
                + Passage.at(position)
                + ", "
                + why(position).orElseThrow())
        .confidence(Confidence.INFERRED)
        .at(position.offset())
        .reasoning(
            List.of(
                new Step(
                    Confidence.DERIVED,
                    "consumers get only committed records, and the log no longer has those before that position",
                    "section 6")))
        .assumptions(List.of("the offset came from reading, and was not set by hand"))
        .exhibits(List.of(position.exhibit()))
        .remedy(
            List.of(
                "Find out from the producers, or from what the group has made of them, which records to write again.",
                "Check the group's offset: new records get the lost offsets, and it may skip them."))
        .build();
  }
}
