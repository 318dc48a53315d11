package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.assess.CommonAssumptions;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.privacy.Shown;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Where an end marker was that nobody holds any more (docs/internals/semantics.md, section 6): the
 * candidates of the table, narrowed by the replica's own snapshots.
 *
 * <p>A {@code .log.deleted} segment that still has it counts as a witness ({@code
 * DeletedSegments}): its marker is the transaction's end in all rows of section 5.2, observed where
 * a replica's marker would be, and what else lies in such segments can have been no marker. They
 * are read only if an end is missing or an outcome unproven, and what was cut off with another
 * lineage is not believed. To a replica that is behind they are of no use: nobody fetches from
 * them.
 *
 * <p>Else candidates are the gaps after the data and before the producer's next batch, but for
 * those where a lost tombstone was for certain. Narrowed by:
 *
 * <ol>
 *   <li>The first snapshot of the replica off a segment boundary that shows the transaction open:
 *       the end lies there or above (not if it was away more than once, or if that stop may be a
 *       later restart).
 *   <li>If the first gap is of just one offset, lies directly at that snapshot, and the coordinator
 *       decided the outcome before the next batch was written: taken for the offset, as an
 *       assumption. Otherwise the gap may be of another producer's data. Not if a tombstone was
 *       lost on the same replica too, of a value outside this transaction: it may have been there
 *       as well. Only a marker without another candidate takes its offset from the candidates of
 *       tombstones.
 * </ol>
 *
 * <p>What is left of a marker takes precedence over the second guess if it was written while the
 * coordinator ended this transaction. No offset is given to two markers.
 *
 * <p>If only a producer snapshot shows the transaction, its records may be of several transactions,
 * so the marker's offset is an assumption.
 *
 * @param possible all candidates, before an assumption narrows them
 * @param offset the only one, or the likeliest under the assumptions; null if several remain
 * @param showsOpen the snapshot that shows the transaction open; null without one
 */
public record MarkerPlace(
    CandidateOffsets possible,
    CandidateOffsets candidates,
    Long offset,
    List<String> assumptions,
    List<Step> steps,
    Replica.SnapshotAt showsOpen) {

  /**
   * @param isCutOffUnclear whether the replica was cut off more than once, so that its last
   *     snapshot narrows nothing
   * @param isContested whether something else is missing that may have been at the same place
   */
  static MarkerPlace find(
      List<Replica> replicas,
      int lacking,
      TransactionPart part,
      CandidateOffsets candidates,
      boolean isCutOffUnclear,
      boolean isContested)
      throws IOException {
    Replica replica = replicas.get(lacking);
    List<Step> steps = new ArrayList<>();
    List<String> assumptions = new ArrayList<>();
    CandidateOffsets remaining = candidates;
    if (!remaining.isEmpty()) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "no replica has a batch at "
                  + Offsets.text(remaining)
                  + "; the marker was at one of these offsets",
              "section 6"));
    }
    Replica.SnapshotAt open = isCutOffUnclear ? null : cutOffWhileOpen(replica, part);
    boolean isStopOfOutage = open != null && wasRunningAt(open.offset(), part, replicas);
    if (isStopOfOutage) {
      CandidateOffsets narrowed = remaining.from(open.offset());
      if (!narrowed.isEmpty() && !narrowed.equals(remaining)) {
        steps.add(
            new Step(
                Confidence.INFERRED,
                replica.name()
                    + "'s producer snapshot at offset "
                    + open.offset()
                    + " shows the transaction still open, so its marker is at or above that offset",
                "section 6"));
        assumptions.add(
            replica.name()
                + CommonAssumptions.WENT_OFFLINE_AT
                + open.offset()
                + " ("
                + Shown.fileName(open.file())
                + ")");
        remaining = narrowed;
      }
    }
    OptionalLong only = remaining.only();
    Long offset = only.isPresent() ? only.getAsLong() : null;
    // Without a cut-off, what is missing after the data may be another producer's that the replica
    // had received.
    if (offset == null && !isContested && isStopOfOutage && part.decision().isPresent()) {
      long after = Math.max(open.offset(), part.lastOffset() + 1);
      if (isProbablyAt(after, remaining, part.decision().get(), replicas)) {
        offset = after;
        String where = "at the log end offset that the replica had when it went offline";
        steps.add(
            new Step(Confidence.INFERRED, "exactly one offset is missing " + where, "section 6"));
        assumptions.add(CommonAssumptions.MARKER_WAS_THE_ONE + "offset that is missing " + where);
      }
    }
    return new MarkerPlace(candidates, remaining, offset, assumptions, steps, open);
  }

  /**
   * Whether the batch just below an offset was written before the transaction ended. A replica that
   * lacks the marker shows the transaction open at each later restart too. The test also fails for
   * a producer's clock that is ahead, which would mislead {@link #isProbablyAt}.
   */
  private static boolean wasRunningAt(long offset, TransactionPart part, List<Replica> replicas)
      throws IOException {
    long endedMs =
        part.decision()
            .map(CoordinatorWord.Decision::decidedMs)
            .orElse(OptionalLong.empty())
            .orElse(
                part.data().get(part.data().size() - 1).lastTimestamp()
                    + InheritedLosses.LONGEST_TRANSACTION_MS);
    return timestampAt(offset - 1, replicas).filter(writtenMs -> writtenMs <= endedMs).isPresent();
  }

  /**
   * Whether the first candidate is a single offset, and the next batch was written after the
   * coordinator had decided the outcome. Without that order, the simulation shows the first
   * candidate wrong more often than right.
   */
  public static boolean isProbablyAt(
      long offset,
      CandidateOffsets candidates,
      CoordinatorWord.Decision decision,
      List<Replica> replicas)
      throws IOException {
    if (!candidates.beginsWithSingle(offset) || decision.decidedMs().isEmpty()) {
      return false;
    }
    return timestampAt(offset + 1, replicas)
        .filter(nextMs -> decision.decidedMs().getAsLong() <= nextMs)
        .isPresent();
  }

  /** Empty if no replica has a batch there. */
  private static Optional<Long> timestampAt(long offset, List<Replica> replicas)
      throws IOException {
    for (Replica replica : replicas) {
      Optional<BatchLocator.Located> batch =
          replica.covers(offset) ? new BatchLocator().holding(replica, offset) : Optional.empty();
      if (batch.isPresent()) {
        return Optional.of(batch.get().header().maxTimestamp());
      }
    }
    return Optional.empty();
  }

  /** At an empty control batch, or at a marker, which is taken for the transaction's own. */
  static MarkerPlace at(long offset, String why) {
    CandidateOffsets candidates =
        new CandidateOffsets(List.of(new OffsetRange(offset, offset)), false);
    return new MarkerPlace(
        candidates,
        candidates,
        offset,
        List.of(),
        List.of(new Step(Confidence.INFERRED, why, "section 6")),
        null);
  }

  /** Whether the offset is only the likeliest of several. */
  boolean isGuessed() {
    return offset != null && !assumptions.isEmpty() && candidates.only().isEmpty();
  }

  /** The same without the guess, which is the last step and the last assumption. */
  MarkerPlace withoutGuess() {
    return new MarkerPlace(
        possible,
        candidates,
        null,
        assumptions.subList(0, assumptions.size() - 1),
        steps.subList(0, steps.size() - 1),
        showsOpen);
  }

  /**
   * The first snapshot off a segment's boundary that shows the transaction open: where the log
   * ended when the replica was cut off. Later ones show it open only because the end was lost.
   */
  private static Replica.SnapshotAt cutOffWhileOpen(Replica replica, TransactionPart part) {
    for (Replica.SnapshotAt snapshot : replica.snapshots()) {
      boolean isBoundary =
          replica.segments().stream().anyMatch(s -> s.baseOffset() == snapshot.offset());
      if (!isBoundary
          && snapshot.offset() > part.firstOffset()
          && snapshot.offset() <= part.nextOffset()
          && showsOpen(snapshot, part)) {
        return snapshot;
      }
    }
    return null;
  }

  private static boolean showsOpen(Replica.SnapshotAt snapshot, TransactionPart part) {
    for (ProducerEntry entry : snapshot.entries().of(part.producerId())) {
      if (entry.epoch() == part.producerEpoch()
          && entry.hasOpenTransaction()
          && entry.currentTxnFirstOffset() <= part.firstOffset()) {
        return true;
      }
    }
    return false;
  }
}
