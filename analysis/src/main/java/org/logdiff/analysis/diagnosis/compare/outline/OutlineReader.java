package org.logdiff.analysis.diagnosis.compare.outline;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionOutline.ReplicaOutline;
import org.logdiff.analysis.report.PartitionOutline.SegmentOutline;

/** Reads the outline of a partition, in one more pass. */
public final class OutlineReader {
  /** As many as can be told apart across a phone. */
  static final int MOST_CELLS = 160;

  /** Records of larger logs are not decoded for a picture. */
  static final long MOST_BYTES_DECODED = 64L << 20;

  private static final int MOST_SEGMENTS = 512;

  private final List<Replica> replicas;
  private final ParallelWalk walk;

  public OutlineReader(List<Replica> replicas, ParallelWalk walk) {
    this.replicas = replicas;
    this.walk = walk;
  }

  /**
   * Empty if no replica has any offset.
   *
   * @param progress told bytes as they are done
   * @throws IOException if the medium fails
   */
  public Optional<PartitionOutline> read(LongConsumer progress) throws IOException {
    long first = replicas.stream().mapToLong(Replica::logStartOffset).min().orElse(0);
    long end = replicas.stream().mapToLong(Replica::logEndOffset).max().orElse(0);
    if (first >= end) {
      return Optional.empty();
    }
    OffsetRange offsets = new OffsetRange(first, end - 1);
    long perCell = (offsets.count() - 1) / MOST_CELLS + 1;
    boolean decodes = replicas.stream().mapToLong(Replica::sizeBytes).sum() <= MOST_BYTES_DECODED;
    OutlineScan all = new OutlineScan(replicas.size(), offsets, perCell, decodes);
    walk.walk(
        () -> new OutlineScan(replicas.size(), offsets, perCell, decodes), all::add, progress);
    List<ReplicaOutline> outlines = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      int hidden = Math.max(0, replica.segments().size() - MOST_SEGMENTS);
      outlines.add(
          new ReplicaOutline(replica.name(), segments(replica, hidden), hidden, all.cells(r)));
    }
    return Optional.of(new PartitionOutline(offsets, perCell, decodes, outlines));
  }

  private static List<SegmentOutline> segments(Replica replica, int from) {
    List<Segment> segments = replica.segments();
    List<SegmentOutline> outlines = new ArrayList<>();
    for (int i = from; i < segments.size(); i++) {
      boolean isActive = i == segments.size() - 1;
      outlines.add(
          new SegmentOutline(
              segments.get(i).baseOffset(),
              isActive ? replica.logEndOffset() : segments.get(i + 1).baseOffset(),
              segments.get(i).originalBytes(),
              isActive));
    }
    return outlines;
  }
}
