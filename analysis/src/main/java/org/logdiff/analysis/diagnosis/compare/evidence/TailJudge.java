package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;

/** Finds the row of {@link TailFate} for a tail that the later leader lacks. */
public final class TailJudge {
  /** Twice replica.high.watermark.checkpoint.interval.ms, which is 5 seconds by default. */
  private static final long CLEARLY_LATER_MS = 10_000;

  private final Leadership leadership;
  private final OperatorStatement statement;
  private final List<Replica> replicas;
  private final List<Replica> holders;
  private final long partingOffset;

  /**
   * @param holders those of the replicas that have the tail, at least one
   * @param partingOffset the tail's first offset
   */
  public TailJudge(
      Leadership leadership,
      OperatorStatement statement,
      List<Replica> replicas,
      List<Replica> holders,
      long partingOffset) {
    this.leadership = leadership;
    this.statement = statement;
    this.replicas = replicas;
    this.holders = holders;
    this.partingOffset = partingOffset;
  }

  /**
   * @param tailEpoch the leader epoch of the tail
   * @param laterEpoch that of the leader which lacks it
   * @throws IOException if the medium fails
   */
  public TailFate fate(int tailEpoch, int laterEpoch) throws IOException {
    if (holders.stream().anyMatch(holder -> holder.copiedRecordsCommittedBelow() > partingOffset)) {
      return TailFate.BELOW_HIGH_WATERMARK;
    }
    List<PartitionEvent> unclean =
        leadership.uncleanElectionsAfter(tailEpoch).stream()
            .filter(election -> election.leaderEpoch() <= laterEpoch)
            .toList();
    if (!leadership.knowsElections(tailEpoch, laterEpoch)) {
      return unclean.isEmpty() ? withoutMetadata() : TailFate.ISR_UNKNOWN;
    }
    TailFate byIsr =
        switch (unclean.size()) {
          case 0 -> TailFate.CLEAN_ELECTIONS;
          case 1 -> after(unclean.get(0));
          default -> TailFate.ISR_UNKNOWN;
        };
    // What a replica lacks shows what it never acknowledged only if it has lost nothing.
    boolean mayHaveLostTail =
        leadership.returnsAfterCrashes(tailEpoch, laterEpoch).stream()
            .anyMatch(election ->
                onNode(holders, election.leader()).isEmpty() && !hasHolderOutlived(election));
    return byIsr.committed() == TailFate.Committed.NO && mayHaveLostTail
        ? TailFate.LEADER_CRASHED
        : byIsr;
  }

  /**
   * Whether the last leader saw the winner leave the ISR. That takes a session timeout, in which
   * the leader has stored a high watermark above all that the winner had acknowledged.
   */
  private boolean hasHolderOutlived(PartitionEvent election) {
    return knownToHolderBefore(election)
        .filter(state -> !state.isr().contains(election.leader()))
        .isPresent();
  }

  private Optional<PartitionEvent> knownToHolderBefore(PartitionEvent election) {
    return leadership.ledBefore(election).stream()
        .flatMap(state -> onNode(holders, state.leader()).stream())
        .findFirst()
        .flatMap(leader -> leadership.knownToLeaderBefore(election, leader));
  }

  /**
   * Whether the later leader has each batch of a tail at the same offset. The checksum does not
   * cover the leader epoch.
   */
  static boolean isSentAgain(Replica holder, Replica later, long partingOffset) throws IOException {
    BatchLocator locator = new BatchLocator();
    for (long offset = partingOffset; offset < holder.logEndOffset(); ) {
      Optional<BatchLocator.Located> own = locator.holding(holder, offset);
      Optional<BatchLocator.Located> other = locator.holding(later, offset);
      if (own.isEmpty()
          || other.isEmpty()
          || own.get().header().baseOffset() != other.get().header().baseOffset()
          || own.get().header().crc() != other.get().header().crc()) {
        return false;
      }
      offset = own.get().header().nextOffset();
    }
    return partingOffset < holder.logEndOffset();
  }

  private TailFate withoutMetadata() throws IOException {
    for (Replica holder : holders) {
      if (hasCommittedTransaction(holder)) {
        return TailFate.TRANSACTION_COMMITTED;
      }
    }
    if (holders.size() == 1 && isStoredLater(holders.get(0))) {
      return TailFate.HIGH_WATERMARK_STORED_LATER;
    }
    return statement.hadNoUncleanElection() ? TailFate.STATED_CLEAN : TailFate.ELECTION_UNKNOWN;
  }

  /**
   * A transactional producer writes with acks=all, and asks for the COMMIT only when all its
   * batches are acknowledged ({@code TransactionManager.nextRequest}, Kafka 4.0).
   */
  private boolean hasCommittedTransaction(Replica holder) throws IOException {
    Set<Long> withData = new HashSet<>();
    SegmentCursor cursor = new SegmentCursor();
    List<Segment> segments = holder.segments();
    for (Segment segment : segments.subList(holder.segmentOf(partingOffset), segments.size())) {
      cursor.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        if (kind != SpanKind.BATCH
            || !cursor.isTransactional()
            || cursor.baseOffset() < partingOffset) {
          continue;
        }
        if (!cursor.isControl()) {
          withData.add(cursor.producerId());
        } else if (withData.remove(cursor.producerId())
            && ProducerEvents.kindOf(cursor) == ProducerEvent.Kind.COMMIT) {
          return true;
        }
      }
    }
    return false;
  }

  private TailFate after(PartitionEvent election) throws IOException {
    if (wasIsrTooSmall(election)) {
      return TailFate.ISR_TOO_SMALL;
    }
    Optional<PartitionEvent> known = knownToHolderBefore(election);
    if (known.isEmpty()) {
      return TailFate.ISR_UNKNOWN;
    }
    List<Integer> isr = known.get().isr();
    boolean isStoredLater = holders.size() == 1 && isStoredLater(holders.get(0));
    if (isr.stream().anyMatch(member -> neverHadTail(member, election, isStoredLater))) {
      return TailFate.MEMBER_LACKS_IT;
    }
    boolean areEnough =
        leadership
            .minInSyncReplicasSince(known.get())
            .filter(least -> least <= isr.size())
            .isPresent();
    if (!areEnough || isr.stream().anyMatch(member -> onNode(holders, member).isEmpty())) {
      return TailFate.ISR_UNKNOWN;
    }
    return isr.size() == 1 ? TailFate.ALONE_IN_ISR : TailFate.ALL_MEMBERS_HOLD_IT;
  }

  /**
   * What was committed before the ISR fell below the minimum stays committed, so all states count.
   */
  private boolean wasIsrTooSmall(PartitionEvent election) {
    List<PartitionEvent> led = leadership.ledBefore(election);
    List<PartitionEvent> without =
        led.stream().takeWhile(state -> !state.isr().contains(election.leader())).toList();
    return !without.isEmpty()
        && without.size() < led.size()
        && !mayHaveLedEmpty()
        && without.stream()
            .allMatch(state ->
                leadership.commitsNothingBelowMinIsr(state.leader())
                    && state.isr().size() < leadership.minInSyncReplicasSince(state).orElse(0));
  }

  /**
   * A member that has crashed, or has followed the new leader since, may have had the tail.
   *
   * @param isStoredLater whether the stored high watermark rules out that a crash has cost the tail
   */
  private boolean neverHadTail(int member, PartitionEvent election, boolean isStoredLater) {
    if (member == election.leader()) {
      return !mayHaveLedEmpty();
    }
    return !leadership.hasRunSince(member, election)
        && onNode(replicas, member)
            .filter(replica ->
                (isStoredLater || replica.lastStop().isKnownClean())
                    && replica.logEndOffset() <= partingOffset)
            .isPresent();
  }

  /** A leader on a new disk lacks even what it had acknowledged. */
  private boolean mayHaveLedEmpty() {
    return partingOffset == 0;
  }

  private static Optional<Replica> onNode(List<Replica> among, int nodeId) {
    return among.stream()
        .filter(replica -> replica.nodeId().equals(Optional.of(nodeId)))
        .findFirst();
  }

  private static boolean isStoredLater(Replica holder) throws IOException {
    Optional<BatchLocator.Located> last =
        new BatchLocator().holding(holder, holder.logEndOffset() - 1);
    if (last.isEmpty()
        || !holder.inventory().has(EvidenceKind.HIGH_WATERMARK)
        || !holder.inventory().has(EvidenceKind.FILE_TIMES)) {
      return false;
    }
    DirectoryEntry log = holder.view().describe(last.get().segment().log().path());
    DirectoryEntry checkpoint =
        holder
            .view()
            .describe(
                holder.directory().resolveSibling(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName()));
    return log != null
        && checkpoint != null
        && checkpoint.lastModifiedMs() - log.lastModifiedMs() >= CLEARLY_LATER_MS;
  }
}
