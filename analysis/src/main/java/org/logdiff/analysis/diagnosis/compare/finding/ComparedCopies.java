package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.format.TopicPartition;

/** Gives {@link CopyDoubts} the outages and the ISR that a comparison knows. */
public record ComparedCopies(PartitionEvidence evidence) implements CopyDoubts.Cluster {
  public static CopyDoubts doubtsOf(PartitionEvidence evidence) {
    PartitionContext context = evidence.context();
    return new CopyDoubts(
        context.replicas(),
        context.cluster().policy() == ClusterWord.Policy.COMPACTED,
        new ComparedCopies(evidence));
  }

  @Override
  public boolean hadOutageAbove(int replica, long offset) throws IOException {
    return (!mayBeOfOneRound(replica) || wasAwayForLong(replica))
        && !isTooYoungToBeRemoved(replica, offset)
        && evidence
            .details()
            .filter(all -> all.outages().above(offset).isShownAway(replica))
            .isPresent();
  }

  @Override
  public boolean isOpenAt(int replica, long offset) {
    return evidence.context().lastStableOffsets()[replica] <= offset;
  }

  @Override
  public boolean mayBeCopiedFirst(int number) {
    return evidence.context().ranges().get(number).wasReadEarlier()
        || (evidence.context().replicas().get(number).copy().stillRuns()
            && mayBeOfOneRound(number));
  }

  /** Whether every tombstone and marker above an offset is younger than delete.retention.ms. */
  private boolean isTooYoungToBeRemoved(int replica, long offset) throws IOException {
    PartitionContext context = evidence.context();
    long writtenMs =
        new BatchLocator()
            .holding(context.replicas().get(replica), Math.max(0, offset))
            .map(batch -> batch.header().maxTimestamp())
            .orElse(-1L);
    long copiedMs = context.replicas().stream().mapToLong(Copying::lastAppendMs).max().orElse(-1);
    return 0 <= writtenMs
        && writtenMs <= copiedMs
        && context
            .cluster()
            .deleteRetention()
            .keepsAllBetween(writtenMs, copiedMs + BrokerCopy.ONE_COPYING_MS);
  }

  /** A log that was only copied earlier looks like an outage too, but not in the metadata log. */
  private boolean wasAwayForLong(int replica) {
    ClusterWord cluster = evidence.context().cluster();
    return evidence.context().replicas().get(replica).nodeId().stream()
        .flatMap(nodeId -> cluster.absences(nodeId).stream())
        .anyMatch(cluster.deleteRetention()::mayBeLong);
  }

  /** Whether a log ends before others, and neither the ISR nor the files' times show an outage. */
  private boolean mayBeOfOneRound(int number) {
    PartitionContext context = evidence.context();
    Replica replica = context.replicas().get(number);
    if (!context.isBehind(number)
        || context.ranges().get(number).wasReadEarlier()
        || !replica.copy().mayStillRun()
        || replica.fetched().isPresent()) {
      return false;
    }
    Placement placement =
        context.cluster().placement(TopicPartition.parse(context.partition()).orElseThrow());
    long ownMs = Copying.lastAppendMs(replica);
    return replica.nodeId().filter(placement.outOfIsr()::containsKey).isEmpty()
        && (ownMs < 0
            || context.replicas().stream()
                .allMatch(
                    other -> Copying.lastAppendMs(other) < ownMs + BrokerCopy.ONE_COPYING_MS));
  }
}
