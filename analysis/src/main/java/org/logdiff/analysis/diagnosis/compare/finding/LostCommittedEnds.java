package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.LostEnd;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.checkpoint.OffsetCheckpoint;

/**
 * A torn tail is harmless only above the high watermark. Below it, the log has lost committed
 * records, and the other replicas truncate theirs if that log is elected.
 */
public record LostCommittedEnds(
    List<Replica> replicas, Placement placement, TopicConfiguration settings) {
  /** The same findings, with the torn tails that cost committed records marked as such. */
  public List<Finding> markedIn(List<Finding> findings) {
    // The log and its transaction index can both show one torn tail.
    Set<String> told = new HashSet<>();
    return findings.stream()
        .map(each -> each.kind() == FindingKind.TORN_TAIL ? marked(each) : each)
        .filter(each -> each.detail().lostEnd() == LostEnd.NONE || told.add(each.summary()))
        .toList();
  }

  private boolean mayBeElected(Replica replica) {
    return placement.mayLeadAsItIs(replica.nodeId().orElse(null))
        || settings
            .last(replica.nodeId())
            .value(ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE)
            .asBoolean();
  }

  private Finding marked(Finding torn) {
    Replica replica =
        replicas.stream()
            .filter(each -> each.name().equals(torn.replica()))
            .findFirst()
            .orElseThrow();
    long endOffset = replica.logEndOffset();
    long highWatermark = replica.highWatermark().orElse(0);
    long longestEndOffset = replicas.stream().mapToLong(Replica::logEndOffset).max().orElseThrow();
    boolean isLostOnAll = longestEndOffset < highWatermark;
    Copying copying = Copying.ofCheckpointAhead(replica, OffsetCheckpoint.Kind.HIGH_WATERMARK);
    // LogBounds judges a checkpoint that a clean shutdown contradicts.
    if (highWatermark <= endOffset
        || copying == Copying.EXPLAINS
        || replica.lastStop().hasClosedAt(endOffset)
        || !(isLostOnAll || mayBeElected(replica))) {
      return torn;
    }
    FindingDetail detail = torn.detail().with(it -> it.lostEnd = LostEnd.ON_ITS_REPLICA);
    if (copying == Copying.MAY_EXPLAIN) {
      return torn.toBuilder()
          .summary(
              "the high watermark checkpoint of %s is ahead of its log, by %s"
                  .formatted(
                      replica.name(), Offsets.named(new OffsetRange(endOffset, highWatermark - 1))))
          .detail(detail)
          .doubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN, null)
          .build();
    }
    String own =
        "%s lacks %s, below its checkpointed high watermark"
            .formatted(
                replica.name(), Offsets.named(new OffsetRange(endOffset, highWatermark - 1)));
    Finding stated =
        replica.copy().reason() == BrokerCopy.Reason.STATED_DOWN
            ? torn.inferredFrom(
                List.of("the brokers were down during the copy, as --brokers-were states"))
            : torn;
    return stated
        .withSummary(
            isLostOnAll
                ? "no compared replica has the committed "
                    + Offsets.named(new OffsetRange(longestEndOffset, highWatermark - 1))
                    + "; "
                    + own
                : own)
        .withDetail(isLostOnAll ? detail.with(it -> it.lostEnd = LostEnd.ON_ALL_REPLICAS) : detail);
  }
}
