package org.logdiff.analysis.evidence.replica.key;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The offsets within which a replica can be compared with the others.
 *
 * @param start log start offset
 * @param end log end offset, or where the replica's lineage parts from the others'
 * @param partsAtEnd whether it ends because lineages part there: then nothing is concluded from
 *     what other replicas have beyond
 * @param unknown offsets that damage hides, ascending
 * @param wasReadEarlier whether it ends before others only because it was read before them: it is
 *     in sync, and has nothing to catch up with
 */
public record ReplicaRange(
    long start, long end, boolean partsAtEnd, List<OffsetRange> unknown, boolean wasReadEarlier) {
  public ReplicaRange {
    unknown = List.copyOf(unknown);
  }

  /** The same with further offsets unknown. */
  public ReplicaRange hiding(OffsetRange further) {
    return with(
        Stream.concat(unknown.stream(), Stream.of(further))
            .sorted(Comparator.comparingLong(OffsetRange::last))
            .toList());
  }

  /** The same with only those unknown offsets that matter to a question. */
  public ReplicaRange hidingOnly(Predicate<OffsetRange> matters) {
    return unknown.isEmpty() ? this : with(unknown.stream().filter(matters).toList());
  }

  private ReplicaRange with(List<OffsetRange> otherUnknown) {
    return new ReplicaRange(start, end, partsAtEnd, otherUnknown, wasReadEarlier);
  }

  /** Whether damage could hide one of some offsets, both inclusive. */
  public boolean mayHide(long first, long last) {
    return mayHideAtOrAbove(first)
        && unknown.stream().anyMatch(range -> range.first() <= last && first <= range.last());
  }

  public boolean covers(long offset) {
    return start <= offset && offset < end;
  }

  /** Whether damage could hide a record at or above an offset. */
  public boolean mayHideAtOrAbove(long offset) {
    return !unknown.isEmpty() && unknown.get(unknown.size() - 1).last() >= offset;
  }
}
