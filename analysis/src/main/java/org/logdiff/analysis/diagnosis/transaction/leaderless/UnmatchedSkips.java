package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.privacy.Shown;

/**
 * The skips in the brokers' text logs that belong to no known transaction. Kafka's line has no
 * outcome and no offset.
 *
 * @param losses all that the evidence has shown, among data or gaps that can have lost a marker
 */
public record UnmatchedSkips(LostOnAllJudge evidence, List<LostOnAll> losses) {

  /** A note that leaves the verdict open. */
  public Optional<NotExamined> question() {
    return lines().stream()
        .findFirst()
        .map(first ->
            new NotExamined(
                null,
                "which transaction lost its marker in %s at %s"
                    .formatted(
                        Shown.partition(evidence.partition()), Times.readable(first.time().ms())),
                first.place()
                    + " shows the skip (KAFKA-20734) and its transactional id, but the given __transaction_state does not show which records lack the marker. Give the log dirs of all brokers. If those do not show it either, and no operator wrote the marker, ask the application's team to check for stuck consumers and for missing or duplicate records",
                true));
  }

  private Collection<LogLine> lines() {
    Set<String> cited =
        losses.stream()
            .filter(each -> !each.isOpen() || each.isProven() || each.isCommit() != null)
            .flatMap(each -> each.proof().citations().stream())
            .map(each -> each.file() + ":" + each.line())
            .collect(Collectors.toSet());
    NavigableMap<Long, LogLine> byMs = new TreeMap<>();
    evidence.history().skips().stream()
        .filter(line -> line.time() != null && !cited.contains(line.place()))
        .forEach(line -> byMs.putIfAbsent(line.time().ms(), line));
    if (byMs.isEmpty()) {
      return List.of();
    }
    evidence
        .log()
        .producerIdsIn(evidence.partition())
        .takeWhile(any -> !byMs.isEmpty())
        .boxed()
        .flatMap(id -> evidence.log().sequenceOf(id, evidence.partition()).stream())
        .filter(
            each -> each.kind() == LoggedTransaction.Kind.REGISTERED && each.times().isComplete())
        .forEach(each -> {
          byMs.subMap(each.decidedMs(), Math.max(each.decidedMs(), each.completedMs()) + 1).clear();
          byMs.remove(LeaderHistory.wholeSecondMs(each.decidedMs()));
        });
    return byMs.values();
  }
}
