package org.logdiff.cli.output.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Timeout;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;

/**
 * What the coordinators' timeouts will discard, as a sentence of the headline after a space; empty
 * if no timeout needs a step.
 */
public final class Timeouts {
  private Timeouts() {}

  /**
   * @param open each transaction once for each of its partitions
   */
  public static String headline(Collection<Outlook> open) {
    return sentence(
        open.stream()
            .filter(each -> !each.isYoung())
            .flatMap(each -> each.timeout().stream())
            .toList(),
        open.stream().map(each -> each.detail(false, true)).toList());
  }

  /** Each replica, and each lost marker, can have a finding about the same open records. */
  static String ofFindings(List<PlacedFinding> findings) {
    Map<Map.Entry<String, Long>, Timeout> byProducer = new HashMap<>();
    for (PlacedFinding placed : findings) {
      Timeout timeout = placed.finding().detail().timeout();
      if (timeout != null) {
        byProducer.merge(
            Map.entry(placed.partition(), timeout.producerId()),
            timeout,
            BinaryOperator.maxBy(Comparator.comparingLong(Timeout::records)));
      }
    }
    return sentence(
        byProducer.values(), findings.stream().map(each -> each.finding().detail()).toList());
  }

  private static String sentence(Collection<Timeout> timeouts, List<FindingDetail> details) {
    if (timeouts.isEmpty()) {
      return "";
    }
    return abort(
            timeouts,
            details.stream().anyMatch(each -> each.timeout() == null && each.mayTimeOut()))
        + (details.stream().anyMatch(FindingDetail::mayBeExposedByNextCommit)
            ? " A commit exposes any older open records, even aborted ones."
            : "")
        + (details.stream().anyMatch(Timeouts::isCoordinatorBlocked)
            ? " A coordinator can neither commit nor abort until its brokers are back."
            : "");
  }

  private static boolean isCoordinatorBlocked(FindingDetail detail) {
    return detail.waitsForCoordinator()
        || (detail.timeout() != null && detail.open().mayCoordinatorBeDown());
  }

  private static String abort(Collection<Timeout> timeouts, boolean mayBeMore) {
    long transactions = timeouts.stream().map(Timeout::producerId).distinct().count();
    String first = Times.readable(timeouts.stream().mapToLong(Timeout::atMs).min().orElseThrow());
    String last = Times.readable(timeouts.stream().mapToLong(Timeout::atMs).max().orElseThrow());
    String records =
        (mayBeMore ? "at least " : "")
            + Figures.count(timeouts.stream().mapToLong(Timeout::records).sum(), "record");
    if (timeouts.stream().anyMatch(Timeout::hasPassed)) {
      return transactions == 1
          ? " A transaction timed out at %s. Unless its producer commits first, the coordinator aborts it as soon as it can, which discards %s."
              .formatted(first, records)
          : " Unless their producers commit first, the coordinators abort %d transactions, which discards %s. The first one timed out at %s."
              .formatted(transactions, records, first);
    }
    return transactions == 1
        ? " Unless its producer commits first, the coordinator aborts a transaction at %s, which discards %s."
            .formatted(first, records)
        : " Unless their producers commit first, the coordinators abort %d transactions %s, which discards %s."
            .formatted(
                transactions,
                first.equals(last) ? "at " + first : "between " + first + " and " + last,
                records);
  }
}
