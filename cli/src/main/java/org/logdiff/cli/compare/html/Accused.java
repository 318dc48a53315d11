package org.logdiff.cli.compare.html;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Picture.Cell;

/**
 * The columns of the figure in which a replica has a record that a finding calls wrong, such as the
 * value of a deleted key or the data of an aborted transaction.
 */
final class Accused {
  private final OffsetRange offsets;
  private final long offsetsPerCell;
  private final Map<String, BitSet> columns = new HashMap<>();

  /**
   * @param findings all of the partition. The keys of which one is the example count too
   */
  Accused(PartitionOutline outline, List<Finding> findings) {
    offsets = outline.offsets();
    offsetsPerCell = outline.offsetsPerCell();
    for (Finding finding : findings) {
      if (finding.replica() != null) {
        add(finding, columns.computeIfAbsent(finding.replica(), replica -> new BitSet()));
      }
    }
  }

  private void add(Finding finding, BitSet own) {
    Picture picture = finding.picture();
    int replica = picture == null ? -1 : picture.replicas().indexOf(finding.replica());
    if (replica >= 0) {
      picture.rows().stream()
          .filter(row -> isOdd(row.cells(), replica))
          .forEach(row -> mark(own, row.offsets().first(), row.offsets().last()));
    }
    for (FurtherKeys.Member member : FurtherKeys.of(finding)) {
      mark(own, member.valueOffset(), member.valueOffset());
    }
  }

  private static boolean isOdd(List<Cell> cells, int replica) {
    Cell own = cells.get(replica);
    return own == Cell.DIFFERENT || own == Cell.PRESENT && new TreeSet<>(cells).size() > 1;
  }

  private void mark(BitSet own, long first, long last) {
    if (first <= offsets.last() && last >= offsets.first()) {
      own.set(column(Math.max(first, offsets.first())), column(Math.min(last, offsets.last())) + 1);
    }
  }

  private int column(long offset) {
    return (int) ((offset - offsets.first()) / offsetsPerCell);
  }

  /** The offsets of each run of adjacent columns, ascending. */
  List<OffsetRange> of(String replica) {
    BitSet own = columns.getOrDefault(replica, new BitSet());
    List<OffsetRange> ranges = new ArrayList<>();
    for (int from = own.nextSetBit(0); from >= 0; ) {
      int end = own.nextClearBit(from);
      ranges.add(
          new OffsetRange(
              offsets.first() + from * offsetsPerCell,
              offsets.first() + Math.min(offsets.count(), end * offsetsPerCell) - 1));
      from = own.nextSetBit(end);
    }
    return ranges;
  }
}
