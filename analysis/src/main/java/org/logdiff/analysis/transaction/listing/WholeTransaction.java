package org.logdiff.analysis.transaction.listing;

import java.util.List;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A transaction in all its partitions, on all replicas that have something of it.
 *
 * @param outcome by its own markers, or else by the comparison of the replicas; OPEN if neither
 *     shows one
 * @param endedMs timestamp of the first of its markers; null without one
 * @param isByEpoch whether protocol 2 proves that the parts belong together
 * @param isByOrder whether the order of the coordinator's log proves that; if neither does, only
 *     timestamps say so
 */
public record WholeTransaction(
    long producerId,
    int producerEpoch,
    Outcome outcome,
    Long endedMs,
    boolean isByEpoch,
    List<Part> parts,
    boolean isByOrder) {
  public WholeTransaction {
    parts = List.copyOf(parts);
  }

  /**
   * What one replica has.
   *
   * @param data null if none is left
   * @param outcome as that replica serves it: by the producer's next marker there
   * @param endOffset of that marker; null without one
   */
  public record Part(
      String partition,
      String replica,
      OffsetRange data,
      Long firstTimestampMs,
      Outcome outcome,
      Long endOffset) {}

  /** Whether replicas or partitions serve it with different outcomes, or with a wrong one. */
  public boolean holdsInPart() {
    return parts.stream().map(Part::outcome).distinct().count() > 1
        || (outcome != Outcome.OPEN && parts.stream().anyMatch(part -> part.outcome() != outcome));
  }
}
