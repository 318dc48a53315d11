package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * One of the two offsets at which replicas have the same batch.
 *
 * @param holders the replicas that have the batch there
 * @param isTaken whether another replica has a different batch at these offsets. The batch cannot
 *     belong there, unless that other batch has moved too
 */
public record MisplacedSide(long first, long last, List<Integer> holders, boolean isTaken) {

  /** Both sides; empty if damage hides one of them. */
  static List<MisplacedSide> of(LonelyBatches.Misplaced found, List<Replica> replicas)
      throws IOException {
    List<MisplacedSide> sides = new ArrayList<>();
    if (found.replica() != found.other()) {
      at(found.replica(), found.offset(), found.otherOffset(), replicas).ifPresent(sides::add);
      at(found.other(), found.otherOffset(), found.offset(), replicas).ifPresent(sides::add);
    }
    return sides.size() == 2 ? sides : List.of();
  }

  /** The side whose offsets are taken, or else the one that fewer replicas have. */
  public static Optional<MisplacedSide> damaged(
      LonelyBatches.Misplaced found, List<Replica> replicas) throws IOException {
    List<MisplacedSide> sides = of(found, replicas);
    for (int i = 0; i < sides.size(); i++) {
      MisplacedSide side = sides.get(i);
      MisplacedSide other = sides.get(1 - i);
      if (!other.isTaken && (side.isTaken || side.holders.size() < other.holders.size())) {
        return Optional.of(side);
      }
    }
    return Optional.empty();
  }

  boolean has(int replica, long offset) {
    return holders.contains(replica) && first <= offset && offset <= last;
  }

  private static Optional<MisplacedSide> at(
      int holder, long offset, long otherOffset, List<Replica> replicas) throws IOException {
    BatchLocator locator = new BatchLocator();
    RecordBatchHeader batch =
        locator
            .holding(replicas.get(holder), offset)
            .map(BatchLocator.Located::header)
            .orElse(null);
    // A message of magic 0 or 1 has no base offset that stays when a cleaner rewrites it.
    if (batch == null || batch.baseOffset() != offset || batch.magic() != RecordBatchHeader.MAGIC) {
      return Optional.empty();
    }
    List<Integer> holders = new ArrayList<>();
    boolean isTaken = false;
    for (int r = 0; r < replicas.size(); r++) {
      Optional<BatchLocator.Located> next = locator.firstEndingAtOrAbove(replicas.get(r), offset);
      while (next.isPresent() && next.get().header().baseOffset() <= batch.lastOffset()) {
        RecordBatchHeader there = next.get().header();
        MovedBatches.Likeness likeness = MovedBatches.likeness(there, batch);
        if (likeness == MovedBatches.Likeness.DIFFERENT
            || (there.baseOffset() != offset && there.baseOffset() != otherOffset)) {
          isTaken = true;
          break;
        }
        if (there.baseOffset() == offset
            && (r == holder || likeness == MovedBatches.Likeness.SAME)) {
          holders.add(r);
        }
        next = locator.firstEndingAtOrAbove(replicas.get(r), there.lastOffset() + 1);
      }
    }
    return Optional.of(new MisplacedSide(offset, batch.lastOffset(), holders, isTaken));
  }
}
