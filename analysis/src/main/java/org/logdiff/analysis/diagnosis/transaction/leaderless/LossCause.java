package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.LifeEvent;

/**
 * Why no replica has a marker.
 *
 * @param sentence says no more than the evidence that is left
 */
record LossCause(
    LifeEvent event,
    String sentence,
    List<Exhibit> exhibits,
    List<FindingDetail.Citation> citations) {

  /**
   * @param completedMs when the coordinator completed the transaction; null if unknown
   * @param skewMs how far the controller's clock is ahead of the coordinator's
   * @param line in which a coordinator has skipped a marker of the partition at that time
   */
  static LossCause of(
      LeaderHistory history,
      InterruptedData.Stretch data,
      Long completedMs,
      long skewMs,
      Optional<LogLine> line) {
    List<Outage> outages = history.outagesAfter(data);
    Optional<Outage> unclean = outages.stream().filter(Outage::isUnclean).findFirst();
    Optional<Outage> leaderless =
        outages.stream()
            .filter(any -> history.maySkipMarkers())
            .filter(each ->
                completedMs == null
                    ? unclean.isEmpty()
                    : each.hadNoLeaderAt(
                        completedMs + skewMs, unclean.isEmpty() ? ClockSkew.ASSUMED_MS : 0))
            .findFirst();
    if (leaderless.isPresent() || line.isPresent()) {
      return skipped(completedMs, leaderless, line);
    }
    if (unclean.isPresent() && completedMs != null) {
      PartitionEvent election = unclean.get().election();
      return new LossCause(
          LifeEvent.TAIL_CUT_OFF,
          "The unclean election at %s lost the marker, and perhaps the transaction's last records."
              .formatted(Times.readable(election.timestampMs())),
          List.of(election.at().exhibit("the unclean election")),
          List.of());
    }
    return new LossCause(
        LifeEvent.UNKNOWN,
        "The leader changed while the transaction was open. "
            + (history.maySkipMarkers()
                ? "Either the coordinator skipped the marker while the partition had no leader (KAFKA-20734), or the new leader lacked the marker."
                : "The new leader lacked the marker, as after an unclean election or a power failure."),
        List.of(),
        List.of());
  }

  private static LossCause skipped(
      Long completedMs, Optional<Outage> outage, Optional<LogLine> line) {
    return new LossCause(
        LifeEvent.NO_LEADER,
        (completedMs == null
                ? "The coordinator probably skipped the marker"
                : "The coordinator skipped the marker at " + Times.readable(completedMs))
            + " (KAFKA-20734), because the partition had no leader"
            + outage
                .map(each ->
                    " from "
                        + Times.readable(each.fromMs())
                        + (each.election() == null
                            ? " on"
                            : " to " + Times.readable(each.untilMs())))
                .orElse("")
            + line.map(any -> ", as its broker has logged").orElse("")
            + ".",
        outage.map(each -> each.from().at().exhibit("the partition loses its leader")).stream()
            .toList(),
        line
            .map(each ->
                new FindingDetail.Citation(
                    each.file(), each.number(), "a coordinator skips a marker of the partition"))
            .stream()
            .toList());
  }
}
