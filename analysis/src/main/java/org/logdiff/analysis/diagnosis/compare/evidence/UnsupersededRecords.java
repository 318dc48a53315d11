package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.copy.CopyLimits;

/**
 * Records of transactions with an unproven outcome that one replica serves and another has removed,
 * although no cleaner has seen a later record of their keys. Such a key may have been written again
 * since, so its latest records do not show the difference.
 *
 * <p>A pass removes a committed value only for a later record in its offset map, and then
 * checkpoints the end of that map (Kafka's {@code Cleaner.doClean} and {@code
 * LogCleanerManager.doneCleaning}). A follower can inherit the work of any replica's cleaner, so
 * the highest checkpoint counts for all.
 */
public final class UnsupersededRecords {
  /** An outage costs only the markers of the transactions that were open when it began. */
  private static final int MOST = 1000;

  private final PartitionContext context;
  private final long mappedEnd;
  private final TreeSet<Removal> found =
      new TreeSet<>(
          Comparator.comparingLong(Removal::offset)
              .thenComparingInt(Removal::holder)
              .thenComparingInt(Removal::witness));
  private final Map<TransactionPart, List<Removal>> byPart = new HashMap<>();

  /**
   * @param holder serves the record
   * @param witness lacks it
   * @param keepsOlderValue whether the witness has a value that the record would have superseded
   */
  public record Removal(
      long offset, int holder, int witness, boolean isTombstone, boolean keepsOlderValue) {}

  UnsupersededRecords(PartitionContext context, PartitionTransactions transactions)
      throws IOException {
    this.context = context;
    mappedEnd = transactions.isAnyServedOnlyBySome() ? highestCheckpoint(context) : 0;
  }

  /** 0 if a checkpoint is unknown, or a pass may have come between it and the segments. */
  private static long highestCheckpoint(PartitionContext context) throws IOException {
    long highest = 0;
    for (Replica replica : context.replicas()) {
      if (!replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
          || !CopyLimits.of(replica, true, context.replicas()).vouchesForCleanerCheckpoint()) {
        return 0;
      }
      highest = Math.max(highest, replica.cleanedTo().orElse(0));
    }
    return highest;
  }

  /** No cleaner has used a record from this offset on; 0 if there is nothing to look for. */
  public long mappedEnd() {
    return mappedEnd;
  }

  /**
   * By any thread.
   *
   * @param states those of {@link KeyViews}, and from an index on each replica's latest record of a
   *     key below {@link #mappedEnd}
   */
  void judge(long[] states, int from) {
    int replicas = context.replicas().size();
    for (int holder = 0; holder < replicas; holder++) {
      long served = states[from + holder];
      for (int witness = 0; witness < replicas; witness++) {
        long left = states[from + witness];
        // A committed tombstone expires, but only after the values before it.
        if (left < served && (KeyState.isValue(served) || KeyState.isValue(left))) {
          add(
              new Removal(
                  KeyState.offset(served),
                  holder,
                  witness,
                  KeyState.isTombstone(served),
                  KeyState.isValue(left)));
        }
      }
    }
  }

  private synchronized void add(Removal removal) {
    if (context.ranges().get(removal.holder).end() >= mappedEnd
        && context.ranges().get(removal.witness).covers(removal.offset)
        && context.replicas().get(removal.witness).cleanedTo().orElse(0) > removal.offset
        && found.add(removal)
        && found.size() > MOST) {
      found.pollLast();
    }
  }

  /** Assigns the records to their transactions, after all keys were judged. */
  void assign(PartitionTransactions transactions) throws IOException {
    byPart.clear();
    BatchLocator locator = new BatchLocator();
    for (Removal removal : found) {
      locator
          .holding(context.replicas().get(removal.holder), removal.offset)
          .map(BatchLocator.Located::header)
          .filter(batch -> batch.isTransactional())
          .flatMap(batch -> transactions.ledger().partOf(batch.producerId(), batch.baseOffset()))
          .filter(part -> part.outcome() == Outcomes.Outcome.UNPROVEN)
          .filter(part -> (part.holders() & 1 << removal.witness) == 0)
          .ifPresent(part -> byPart.computeIfAbsent(part, any -> new ArrayList<>()).add(removal));
    }
  }

  public Set<TransactionPart> parts() {
    return byPart.keySet();
  }

  /** By offset. */
  public List<Removal> of(TransactionPart part) {
    return byPart.getOrDefault(part, List.of());
  }
}
