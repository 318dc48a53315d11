package org.logdiff.cli.compare.html;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Picture.Cell;

/**
 * What a replica still has, or has otherwise, because of a finding that is laid to it: the value of
 * a deleted key, the data of an aborted transaction.
 *
 * @param byReplica ranges of offsets, ascending
 */
record Accused(Map<String, List<OffsetRange>> byReplica) {
  private static final int MOST_RANGES = 50;

  static Accused of(List<Finding> findings) {
    Map<String, List<OffsetRange>> byReplica = new HashMap<>();
    for (Finding finding : findings) {
      Picture picture = finding.picture();
      int column =
          picture == null || finding.replica() == null
              ? -1
              : picture.replicas().indexOf(finding.replica());
      if (column < 0) {
        continue;
      }
      List<OffsetRange> ranges =
          byReplica.computeIfAbsent(finding.replica(), replica -> new ArrayList<>());
      for (Picture.Row row : picture.rows()) {
        if (isOdd(row.cells(), column) && !ranges.contains(row.offsets())) {
          ranges.add(row.offsets());
        }
      }
    }
    byReplica.replaceAll((replica, ranges) -> ranges.stream().limit(MOST_RANGES).toList());
    return new Accused(byReplica);
  }

  private static boolean isOdd(List<Cell> cells, int column) {
    Cell own = cells.get(column);
    return own == Cell.DIFFERENT || own == Cell.PRESENT && new TreeSet<>(cells).size() > 1;
  }

  List<OffsetRange> of(String replica) {
    return byReplica.getOrDefault(replica, List.of());
  }

  boolean isEmpty() {
    return byReplica.values().stream().allMatch(List::isEmpty);
  }
}
