package org.logdiff.analysis.evidence.replica.walk;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * A range of offsets of a partition that is worked on by itself: on each replica a stretch between
 * two places where batches start.
 *
 * @param parts how many chunks of the plan it was joined from
 * @param from per replica
 * @param to per replica, exclusive
 */
record Chunk(int parts, List<LogPosition> from, List<LogPosition> to, long sizeBytes) {
  Chunk {
    from = List.copyOf(from);
    to = List.copyOf(to);
  }

  /** The same without the stretches that are not wanted. */
  Chunk only(ParallelWalk.Wanted wanted, List<Replica> replicas) {
    List<LogPosition> starts = new ArrayList<>(from);
    List<LogPosition> ends = new ArrayList<>(to);
    for (int r = 0; r < replicas.size(); r++) {
      if (!wanted.hasAny(r, from.get(r).expectedOffset(), to.get(r).expectedOffset() - 1)) {
        starts.set(r, LogPosition.endOf(replicas.get(r)));
        ends.set(r, starts.get(r));
      }
    }
    return new Chunk(parts, starts, ends, ChunkPlan.size(replicas, starts, ends));
  }

  /** Whether all of its offsets lie below one. */
  boolean endsBy(long offset) {
    return to.stream().allMatch(end -> end.expectedOffset() <= offset);
  }

  /** This chunk and the one after it as one. */
  Chunk join(Chunk next) {
    return new Chunk(parts + next.parts, from, next.to, sizeBytes + next.sizeBytes);
  }
}
