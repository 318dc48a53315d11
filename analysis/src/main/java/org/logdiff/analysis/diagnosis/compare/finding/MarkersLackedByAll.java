package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.OpenAtLogEnd;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Tells the planner which lost markers no replica can supply, as after a reassignment that has
 * copied a stuck replica to all brokers. A replica that ends before the transaction cannot supply
 * its marker either.
 */
record MarkersLackedByAll(InheritedLosses open, List<Replica> replicas, OpenOnAll onAll) {
  /**
   * @param findings all that are about lost markers
   */
  List<Finding> mark(List<Finding> findings) {
    if (open.openOn(longest()).isEmpty()) {
      return findings;
    }
    Map<OpenAtLogEnd, List<OffsetRange>> ended = new HashMap<>();
    findings.forEach(each ->
        openOnAll(each)
            .ifPresent(transaction ->
                ended
                    .computeIfAbsent(transaction, any -> new ArrayList<>())
                    .addAll(each.fault().records())));
    Map<OpenAtLogEnd, Outlook> outlooks = new HashMap<>();
    ended
        .keySet()
        .forEach(
            each -> outlooks.put(each, onAll.outlookOf(each, longest()).withMarkerElsewhere()));
    return LazyList.map(
        findings,
        each ->
            openOnAll(each)
                .map(transaction ->
                    mark(each, transaction, ended.get(transaction), outlooks.get(transaction)))
                .orElse(each));
  }

  /**
   * @param ended the records of all findings about the transaction
   */
  private Finding mark(
      Finding finding, OpenAtLogEnd transaction, List<OffsetRange> ended, Outlook outlook) {
    if (ended.stream().noneMatch(range -> range.first() == transaction.firstOffset())) {
      return finding;
    }
    long endedUpTo = ended.stream().mapToLong(OffsetRange::last).max().orElseThrow();
    boolean hasLaterData = onEach(transaction).anyMatch(each -> each.lastOffset() > endedUpTo);
    return finding.withDetail(
        finding
            .detail()
            .with(it -> {
              it.open.isOnAllReplicas = true;
              it.open.joinsLaterTransaction |= hasLaterData || outlook.isJoined();
            })
            .withTimeout(outlook.timeout().orElse(null)));
  }

  /** One stuck replica beside short copies shows nothing about the other replicas. */
  private Optional<OpenAtLogEnd> openOnAll(Finding finding) {
    return open.openOn(longest(), finding.producerId()).stream()
        .filter(each ->
            isPartOf(each, finding)
                && onEach(each).count()
                    >= Math.max(Math.min(2, replicas.size()), countReaching(each)))
        .findAny();
  }

  private int longest() {
    return IntStream.range(0, replicas.size())
        .boxed()
        .max(Comparator.comparingLong(replica -> replicas.get(replica).logEndOffset()))
        .orElseThrow();
  }

  private long countReaching(OpenAtLogEnd transaction) {
    return replicas.stream()
        .filter(each -> each.logEndOffset() > transaction.firstOffset())
        .count();
  }

  private Stream<OpenAtLogEnd> onEach(OpenAtLogEnd transaction) {
    return IntStream.range(0, replicas.size())
        .boxed()
        .flatMap(replica -> open.openOn(replica, transaction.producerId()).stream())
        .filter(each -> each.firstOffset() == transaction.firstOffset());
  }

  private static boolean isPartOf(OpenAtLogEnd transaction, Finding finding) {
    return finding.fault() != null
        && !finding.fault().records().isEmpty()
        && finding.fault().records().get(0).first() >= transaction.firstOffset();
  }
}
