package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedMarkerWords;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Reading;

/**
 * Adds to the finding of a missed marker that the other replicas may never have had that marker
 * either, and may have given the transaction the wrong outcome. See {@link LeaderlessTimes}.
 */
record SkippedMarkerReadings(PartitionEvidence evidence) {
  Finding addedTo(Finding finding, TransactionPart part, int replica) {
    PartitionEvidence.Details details = evidence.details().orElseThrow();
    Optional<ProducerEvent.Kind> own = evidence.transactions().ownOutcome(replica, part);
    List<Reading> others = new ArrayList<>();
    boolean mayBeRight = false;
    for (ProducerEvent.Kind lost : List.of(ProducerEvent.Kind.COMMIT, ProducerEvent.Kind.ABORT)) {
      boolean isCommit = lost == ProducerEvent.Kind.COMMIT;
      boolean endsSo = own.equals(Optional.of(lost));
      // After a lost COMMIT, even a replica with the wrong outcome can have the only copy of the
      // records.
      if ((endsSo || isCommit)
          && details.leaderless().mayExplainDifference(part, isCommit, details.outages())) {
        for (int other : withOtherOutcome(part, replica, lost)) {
          others.add(MissedMarkerWords.lostWithoutLeader(evidence.context().name(other), isCommit));
          mayBeRight |= endsSo;
        }
      }
    }
    if (others.isEmpty()) {
      return finding;
    }

    List<Reading> readings = new ArrayList<>(finding.causes());
    if (finding.readings().isEmpty()) {
      readings.add(new Reading(finding.kind(), List.of(MissedMarkerWords.NOT_LOST_WITHOUT_LEADER)));
    }
    readings.addAll(others);
    Finding withOthers = finding.withCauses(readings);
    return mayBeRight && finding.detail().blame() == Blame.EVERY_CAUSE
        ? withOthers.withDetail(it -> it.blame = Blame.MOST_LIKELY_CAUSE)
        : withOthers;
  }

  private boolean mayEndOtherwise(TransactionPart part, int replica, ProducerEvent.Kind lost) {
    PartitionTransactions transactions = evidence.transactions();
    return transactions.ledger().hasRecords(replica, part)
        ? transactions.endsOtherwise(replica, part, lost == ProducerEvent.Kind.COMMIT)
        : !evidence.details().orElseThrow().keysOfParts().writtenIn(part).isEmpty();
  }

  private List<Integer> withOtherOutcome(
      TransactionPart part, int except, ProducerEvent.Kind lost) {
    List<ReplicaRange> ranges = evidence.context().ranges();
    return IntStream.range(0, ranges.size())
        .filter(r ->
            r != except
                && ranges.get(r).covers(part.lastOffset())
                && mayEndOtherwise(part, r, lost))
        .boxed()
        .toList();
  }
}
