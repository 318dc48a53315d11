package org.logdiff.analysis.diagnosis.transaction.survey;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;

/**
 * A partition whose last stable offset is held back. It is listed once for each transaction that is
 * the oldest open one on some replica.
 *
 * @param directory of the replica that the offsets are from, which is the first of {@code heldOn}
 * @param heldOn the given replicas on which that transaction is the oldest
 * @param notHeldOn the other given replicas
 * @param open the oldest first
 * @param groups that wait at the last stable offset or are still before it; null if no committed
 *     offsets were given
 */
public record BlockedPartition(
    String partition,
    Path directory,
    List<Broker> heldOn,
    List<Broker> notHeldOn,
    Placement placement,
    long logEndOffset,
    List<Outlook> open,
    List<Group> groups) {

  /** Those that are stuck on a leader first; then by outlook, leadership, age and records. */
  static final Comparator<BlockedPartition> WORST_FIRST =
      Comparator.comparing(
              (BlockedPartition each) -> !(each.worst().isStuck() && each.mayBeOnLeader()))
          .thenComparing(each -> each.worst().isYoung())
          .thenComparing(each -> each.worst().waiting())
          .thenComparing(each -> !each.mayBeOnLeader())
          .thenComparing(
              each -> each.worst().sinceMs(), Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparingLong(each -> -each.waitingRecords())
          .thenComparing(BlockedPartition::partition);

  /**
   * A consumer group's committed offset.
   *
   * @param isWaiting whether it has read all that read_committed consumers can get
   */
  public record Group(String group, long offset, long committedAtMs, boolean isWaiting) {}

  public long lastStableOffset() {
    return open.get(0).data().stableOffset();
  }

  public long waitingRecords() {
    return open.get(0).data().waitingRecords();
  }

  /** The oldest of the transactions with the worst outlook. */
  public Outlook worst() {
    return Collections.min(
        open, Comparator.comparing(Outlook::isYoung).thenComparing(Outlook::waiting));
  }

  /** False only if the leader's replica was read, and does not have the transaction open. */
  public boolean mayBeOnLeader() {
    return notHeldOn.stream().noneMatch(placement::isLeader);
  }

  /** Whether it is known that no replica is without the oldest transaction. */
  public boolean isOnAllReplicas() {
    return notHeldOn.isEmpty()
        && heldOn.size() >= (placement.isKnown() ? placement.replicas().size() : 2);
  }

  public BlockedPartition withOpen(List<Outlook> others) {
    return new BlockedPartition(
        partition, directory, heldOn, notHeldOn, placement, logEndOffset, others, groups);
  }

  BlockedPartition with(List<Group> readers) {
    return new BlockedPartition(
        partition, directory, heldOn, notHeldOn, placement, logEndOffset, open, readers);
  }
}
