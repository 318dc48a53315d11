package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;

/**
 * Replicas that have the same loss, as after a reassignment, name each other in their alternative
 * causes. If a cause blames both, it is no alternative to blaming either, and must not put a third
 * replica in doubt.
 */
final class SharedLosses {
  private record Loss(FindingKind kind, String replica, List<OffsetRange> records) {}

  private final List<Finding> all;
  private final Map<Loss, Integer> indexes = new HashMap<>();

  private SharedLosses(List<Finding> all) {
    this.all = all;
    for (int i = 0; i < all.size(); i++) {
      Finding finding = all.get(i);
      if (finding.fault() != null && !finding.readings().isEmpty()) {
        indexes.put(lossOf(finding, finding.replica()), i);
      }
    }
  }

  /** Takes each such replica out of the alternatives of the other's finding. */
  static List<Finding> settle(List<Finding> all) {
    SharedLosses shared = new SharedLosses(all);
    return LazyList.map(
        all,
        finding ->
            finding.fault() == null || finding.replica() == null
                ? finding
                : finding.withCauses(
                    finding.causes().stream()
                        .filter(cause -> !shared.blamesBoth(finding, cause))
                        .toList()));
  }

  private static Loss lossOf(Finding finding, String replica) {
    return new Loss(finding.kind(), replica, finding.fault().records());
  }

  private boolean blamesBoth(Finding finding, Reading cause) {
    Integer ofOther =
        cause.replica() == null || cause.replica().equals(finding.replica())
            ? null
            : indexes.get(lossOf(finding, cause.replica()));
    return ofOther != null && hasAsOwn(finding, cause) && hasAsOwn(all.get(ofOther), cause);
  }

  private static boolean hasAsOwn(Finding finding, Reading cause) {
    return finding.readings().stream()
        .anyMatch(own ->
            own.replica() == null
                && own.kind() == cause.kind()
                && own.assumptions().equals(cause.assumptions()));
  }
}
