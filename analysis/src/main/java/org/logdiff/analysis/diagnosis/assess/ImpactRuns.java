package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.report.Impact;

/**
 * Divides a partition's impacts without reading them all. Those of one replica and kind follow each
 * other.
 */
public final class ImpactRuns {
  private ImpactRuns() {}

  /** The impacts of each replica and kind. */
  public static List<List<Impact>> of(List<Impact> impacts) {
    List<List<Impact>> runs = new ArrayList<>();
    for (int from = 0; from < impacts.size(); ) {
      int until = endOfRun(impacts, from);
      runs.add(impacts.subList(from, until));
      from = until;
    }
    return runs;
  }

  /**
   * The first of each replica and kind. The others differ only in their group or transactional id.
   */
  public static List<Impact> examples(List<Impact> impacts) {
    return of(impacts).stream().map(run -> run.get(0)).toList();
  }

  private static int endOfRun(List<Impact> impacts, int from) {
    Impact first = impacts.get(from);
    int low = from + 1;
    int high = impacts.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      Impact other = impacts.get(middle);
      if (other.kind() == first.kind() && other.replica().equals(first.replica())) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
