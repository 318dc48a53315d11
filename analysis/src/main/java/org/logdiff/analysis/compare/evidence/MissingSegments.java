package org.logdiff.analysis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.analysis.replica.walk.MissingSegment;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The segments that seem to be missing on a partition's replicas. What they held proves nothing.
 */
public final class MissingSegments {
  private final List<ReplicaRange> ranges;
  private final List<Found> all = new ArrayList<>();

  /** One of them. */
  public record Found(Replica replica, MissingSegment segment) {}

  /**
   * @param isSuspicious whether something is wrong with keys or transactions, so that weaker traces
   *     count too
   */
  MissingSegments(PartitionContext context, boolean isSuspicious) throws IOException {
    ranges = new ArrayList<>(context.ranges());
    for (int r = 0; r < ranges.size(); r++) {
      int number = r;
      Replica replica = context.replicas().get(r);
      List<MissingSegment> found =
          isSuspicious
              ? MissingSegment.of(
                  replica,
                  sources(context, replica),
                  offset -> context.receivedAllSince(number, offset))
              : MissingSegment.of(replica);
      for (MissingSegment missing : found) {
        OffsetRange offsets = missing.offsets();
        if (ranges.get(r).covers(offsets.first())
            && !ranges.get(r).mayHide(offsets.first(), offsets.last())) {
          ranges.set(r, ranges.get(r).hiding(offsets));
          all.add(new Found(replica, missing));
        }
      }
    }
  }

  /** Without metadata, three replicas are taken for all. */
  private static List<Replica> sources(PartitionContext context, Replica replica) {
    boolean areKnown =
        context.cluster().assignedNodes().isEmpty()
            ? context.replicas().size() > 2
            : context.areAllGiven();
    return context.replicas().stream()
        .filter(other -> areKnown && !other.name().equals(replica.name()))
        .toList();
  }

  /** The replicas' ranges with these offsets unknown. */
  List<ReplicaRange> ranges() {
    return ranges;
  }

  public List<Found> found() {
    return all;
  }
}
