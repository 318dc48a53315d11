package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.logdiff.format.BigEndian;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Keeps the batches that only some replicas have, to find damaged base offsets. If two of them lie
 * close together and have the same bytes under the checksum, they are one batch, and one of their
 * base offsets is damaged.
 *
 * <p>This leaves out messages of magic 0 and 1, and those of magic 0 that a cleaner has rewritten.
 * They have no sequence, so two of them can have the same bytes if they have no timestamp, or if a
 * producer has retried.
 */
public final class LonelyBatches {
  /** How many batches back a misplaced one is recognised. */
  private static final int REACH = 16;

  /** Of this many it is plain what has happened. */
  private static final int LISTED = 256;

  private static final long NO_ORIGIN = 0;
  private static final long SCATTER = 0x9e3779b97f4a7c15L;

  /** The first ones, which may belong to batches of the chunk before. */
  private final List<Lonely> first = new ArrayList<>();

  private final Deque<Lonely> latest = new ArrayDeque<>();
  private final List<Misplaced> misplaced = new ArrayList<>();

  private record Lonely(
      int mask,
      int lackingMask,
      long baseOffset,
      long lastOffset,
      long crc,
      long size,
      int leaderEpoch,
      long origin) {
    /** With another leader epoch it is one that a producer has sent again, to the next leader. */
    boolean isSameAs(Lonely other) {
      boolean isRewritten =
          origin != NO_ORIGIN
              && origin == other.origin
              && Long.bitCount(baseOffset ^ other.baseOffset) == 1;
      return ((crc == other.crc && size == other.size) || isRewritten)
          && leaderEpoch == other.leaderEpoch
          && (lackingMask & other.mask) != 0
          && (other.lackingMask & mask) != 0;
    }
  }

  /**
   * The same bytes under the checksum at different offsets: one base offset is damaged, for it lies
   * outside the checksum.
   *
   * @param replica has the batch at {@code offset} only, the other at {@code otherOffset} only;
   *     both are the same if its own checkpoint shows it
   */
  public record Misplaced(int replica, long offset, int other, long otherOffset, long lastOffset) {}

  /** Whether equal bytes under the checksum mean the same batch. */
  static boolean tellsBatchesApart(SegmentCursor batch) {
    return !batch.isLegacy() && (batch.baseSequence() >= 0 || batch.maxTimestamp() >= 0);
  }

  void add(int mask, int lackingMask, SegmentCursor batch) {
    long crc =
        Integer.toUnsignedLong(
            BigEndian.getInt(batch.array(), batch.at() + RecordBatchHeader.CRC_POSITION));
    Lonely here =
        new Lonely(
            mask,
            lackingMask,
            batch.baseOffset(),
            batch.lastOffset(),
            crc,
            batch.length(),
            batch.partitionLeaderEpoch(),
            origin(batch));
    latest.forEach(there -> match(there, here));
    if (first.size() < REACH) {
      first.add(here);
    }
    keep(here);
  }

  /**
   * A hash of what tells a producer's batches apart, and stays when a cleaner rewrites or empties
   * one.
   */
  static long origin(SegmentCursor batch) {
    // The group coordinator writes all offset commits of a transaction with base sequence 0.
    if (batch.producerId() < 0 || (!batch.isControl() && batch.baseSequence() <= 0)) {
      return NO_ORIGIN;
    }
    long hash = (batch.producerId() + 1) * SCATTER + batch.producerEpoch();
    hash = hash * SCATTER + (batch.isControl() ? batch.maxTimestamp() : batch.baseSequence());
    return hash * SCATTER + batch.lastOffsetDelta();
  }

  /** Adds the batches of the next chunk. */
  void append(LonelyBatches later) {
    List<Lonely> before = new ArrayList<>(latest);
    for (int i = 0; i < later.first.size(); i++) {
      for (Lonely there : before.subList(Math.max(0, before.size() - REACH + i), before.size())) {
        match(there, later.first.get(i));
      }
    }
    later.misplaced.forEach(this::list);
    later.latest.forEach(this::keep);
  }

  public List<Misplaced> misplaced() {
    return misplaced;
  }

  /** Takes one that only its records or a checkpoint show. */
  public void add(Misplaced found) {
    Predicate<Misplaced> isSame =
        known -> known.offset() == found.offset() && known.otherOffset() == found.otherOffset();
    if (misplaced.stream()
        .filter(isSame)
        .allMatch(known -> known.lastOffset() < found.lastOffset())) {
      misplaced.removeIf(isSame);
      list(found);
    }
  }

  private void keep(Lonely here) {
    if (latest.size() == REACH) {
      latest.removeFirst();
    }
    latest.addLast(here);
  }

  private void match(Lonely there, Lonely here) {
    if (here.isSameAs(there)) {
      list(
          new Misplaced(
              Integer.numberOfTrailingZeros(there.mask()),
              there.baseOffset(),
              Integer.numberOfTrailingZeros(here.mask()),
              here.baseOffset(),
              Math.max(there.lastOffset(), here.lastOffset())));
    }
  }

  private void list(Misplaced found) {
    if (misplaced.size() < LISTED) {
      misplaced.add(found);
    }
  }
}
