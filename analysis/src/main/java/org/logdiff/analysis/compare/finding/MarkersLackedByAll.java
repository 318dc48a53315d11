package org.logdiff.analysis.compare.finding;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.InheritedLosses;
import org.logdiff.analysis.transaction.OpenAtLogEnd;

/**
 * Tells the planner which lost markers no replica can supply, as after a reassignment that has
 * copied a stuck replica to all brokers.
 */
record MarkersLackedByAll(InheritedLosses open, int replicas) {
  /**
   * @param findings all that are about lost markers
   */
  List<Finding> mark(List<Finding> findings) {
    List<Finding> marked = findings;
    for (OpenAtLogEnd transaction : open.openOn(0)) {
      marked = mark(marked, transaction);
    }
    return marked;
  }

  private List<Finding> mark(List<Finding> findings, OpenAtLogEnd transaction) {
    List<OpenAtLogEnd> onEach =
        IntStream.range(0, replicas)
            .mapToObj(replica -> sameOn(replica, transaction))
            .flatMap(Optional::stream)
            .toList();
    List<OffsetRange> ended =
        findings.stream()
            .filter(each -> isPartOf(transaction, each))
            .flatMap(each -> each.fault().records().stream())
            .toList();
    if (onEach.size() < replicas
        || ended.stream().noneMatch(range -> range.first() == transaction.firstOffset())) {
      return findings;
    }
    long endedUpTo = ended.stream().mapToLong(OffsetRange::last).max().orElseThrow();
    boolean hasLaterData = onEach.stream().anyMatch(each -> each.lastOffset() > endedUpTo);
    return findings.stream()
        .map(
            each ->
                isPartOf(transaction, each)
                    ? each.withDetail(
                        each.detail()
                            .with(Fact.OPEN_ON_ALL_REPLICAS, true)
                            .with(Fact.JOINS_LATER_TRANSACTION, hasLaterData))
                    : each)
        .toList();
  }

  private Optional<OpenAtLogEnd> sameOn(int replica, OpenAtLogEnd transaction) {
    return open.openOn(replica).stream()
        .filter(each -> each.producerId() == transaction.producerId())
        .filter(each -> each.firstOffset() == transaction.firstOffset())
        .findAny();
  }

  private static boolean isPartOf(OpenAtLogEnd transaction, Finding finding) {
    return finding.producerId() == transaction.producerId()
        && finding.fault() != null
        && !finding.fault().records().isEmpty()
        && finding.fault().records().get(0).first() >= transaction.firstOffset();
  }
}
