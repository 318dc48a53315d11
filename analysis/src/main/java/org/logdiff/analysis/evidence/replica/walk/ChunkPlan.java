package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.index.OffsetIndexEntry;

/**
 * Cuts a partition into chunks that can be worked on in parallel. A cut is an offset at which a
 * batch starts, or none lies across, on every replica; so each byte of each replica belongs to
 * exactly one chunk. Where the files are too odd for a cut, there is none.
 */
final class ChunkPlan {
  /** A cut may fall on a batch that another replica has merged differently; then try the next. */
  private static final int TRIES_PER_CUT = 8;

  /** Index entries are 4 KiB apart by default. Without an index the cut may fall short. */
  private static final long LONGEST_WALK_BYTES = 1L << 20;

  private final List<Replica> replicas;
  private final long chunkBytes;
  private final BatchLocator locator = new BatchLocator();

  ChunkPlan(List<Replica> replicas, long chunkBytes) {
    this.replicas = replicas;
    this.chunkBytes = chunkBytes;
  }

  List<Chunk> chunks() throws IOException {
    List<Long> offsets = new ArrayList<>();
    List<List<LogPosition>> cuts = new ArrayList<>();
    offsets.add(lowestOffset());
    cuts.add(replicas.stream().map(replica -> LogPosition.startOf(replica, 0)).toList());
    Replica largest = replicas.get(0);
    for (Replica replica : replicas) {
      if (replica.sizeBytes() > largest.sizeBytes()) {
        largest = replica;
      }
    }
    long leftBytes = largest.segments().stream().mapToLong(ChunkPlan::endOfBatches).sum();
    long wantedBytes = leftBytes <= chunkBytes ? chunkBytes : nextChunkBytes(leftBytes);
    long sinceCut = 0;
    for (Segment segment : largest.segments()) {
      long end = endOfBatches(segment);
      for (long position = 0; position < end; ) {
        long step = Math.min(wantedBytes - sinceCut, end - position);
        position += step;
        sinceCut += step;
        if (sinceCut >= wantedBytes) {
          cutNear(segment, position, offsets, cuts);
          leftBytes -= sinceCut;
          wantedBytes = nextChunkBytes(leftBytes);
          sinceCut = 0;
        }
      }
    }
    cuts.add(replicas.stream().map(LogPosition::endOf).toList());
    List<Chunk> chunks = new ArrayList<>();
    for (int i = 0; i + 1 < cuts.size(); i++) {
      chunks.add(
          new Chunk(1, cuts.get(i), cuts.get(i + 1), size(replicas, cuts.get(i), cuts.get(i + 1))));
    }
    return chunks;
  }

  /** The last chunks are smaller, so that no thread waits long for another to finish. */
  private long nextChunkBytes(long leftBytes) {
    return Math.min(chunkBytes, Math.max(leftBytes / 4, chunkBytes / 16 + 1));
  }

  /** Zeros need no cuts, and a sparse file may claim to have terabytes. */
  private static long endOfBatches(Segment segment) {
    long end = Math.min(segment.sizeBytes(), segment.log().zerosFrom());
    return Math.min(end, FormatLimits.LARGEST_LOG_BYTES);
  }

  private long lowestOffset() {
    return replicas.stream().mapToLong(r -> r.segments().get(0).baseOffset()).min().orElse(0);
  }

  private void cutNear(
      Segment segment, long position, List<Long> offsets, List<List<LogPosition>> cuts)
      throws IOException {
    long offset = batchNear(segment, position);
    for (int i = 0; i < TRIES_PER_CUT && offset >= 0; i++) {
      if (offset > offsets.get(offsets.size() - 1)) {
        Optional<List<LogPosition>> cut = cutAt(offset);
        if (cut.isPresent() && isOrdered(cuts.get(cuts.size() - 1), cut.get())) {
          offsets.add(offset);
          cuts.add(cut.get());
          return;
        }
      }
      offset = batchNear(segment, position + (i + 1) * (chunkBytes / (2 * TRIES_PER_CUT)));
    }
  }

  private Optional<List<LogPosition>> cutAt(long offset) throws IOException {
    List<LogPosition> cut = new ArrayList<>();
    for (Replica replica : replicas) {
      Optional<LogPosition> place = locator.firstAtOrAbove(replica, offset);
      if (place.isEmpty()) {
        return Optional.empty();
      }
      cut.add(place.get());
    }
    return Optional.of(cut);
  }

  /** Damaged offsets could lead backwards. */
  private static boolean isOrdered(List<LogPosition> before, List<LogPosition> after) {
    for (int r = 0; r < before.size(); r++) {
      LogPosition a = before.get(r);
      LogPosition b = after.get(r);
      if (b.segment() < a.segment()
          || (b.segment() == a.segment() && b.position() < a.position())) {
        return false;
      }
    }
    return true;
  }

  /** Base offset of the last batch that starts at or before a position; -1 if none is found. */
  private long batchNear(Segment segment, long position) throws IOException {
    Optional<OffsetIndexEntry> entry =
        segment.index().isEmpty()
            ? Optional.empty()
            : segment.index().get().floorByPosition(position);
    long at = entry.isEmpty() ? 0 : entry.get().position();
    long baseOffset = -1;
    long end = Math.min(position, at + LONGEST_WALK_BYTES);
    while (at <= end) {
      Optional<RecordBatchHeader> batch = locator.headerAt(segment, at);
      if (batch.isEmpty()) {
        break;
      }
      baseOffset = batch.get().baseOffset();
      at += batch.get().sizeBytes();
    }
    return baseOffset;
  }

  static long size(List<Replica> replicas, List<LogPosition> from, List<LogPosition> to) {
    long size = 0;
    for (int r = 0; r < replicas.size(); r++) {
      size += bytesBefore(replicas.get(r), to.get(r)) - bytesBefore(replicas.get(r), from.get(r));
    }
    return size;
  }

  private static long bytesBefore(Replica replica, LogPosition place) {
    long bytes = place.position();
    for (int i = 0; i < place.segment(); i++) {
      bytes += replica.segments().get(i).sizeBytes();
    }
    return bytes;
  }
}
