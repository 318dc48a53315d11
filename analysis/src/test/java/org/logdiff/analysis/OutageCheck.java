package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TimelineEntry;

/** Checks each outage that a finding names against the history. */
final class OutageCheck {
  enum Flaw {
    /** The replica was in the ISR for some of that time. */
    NO_SUCH_OUTAGE,
    /**
     * The ISR lacked the broker as the finding says, but it was no replica for some of that time.
     */
    NO_REPLICA_THEN,
    /** The finding allows no other outage, and the replica lost the record in another. */
    WRONG_OUTAGE
  }

  private final Witnessed life;
  private final Set<Long> clocksAheadMs;

  /**
   * @param clocksAheadMs the errors of the clocks by which an outage can be dated
   */
  OutageCheck(Witnessed life, Set<Long> clocksAheadMs) {
    this.life = life;
    this.clocksAheadMs = clocksAheadMs;
  }

  static List<TimelineEntry> outages(Finding finding) {
    return finding.timeline().stream().filter(TimelineEntry::isAbsence).toList();
  }

  List<String> flaws(PartitionReport partition) {
    List<String> flaws = new ArrayList<>();
    for (Finding finding : partition.findings()) {
      List<TimelineEntry> unreal =
          outages(finding).stream().filter(named -> real(finding, named).isEmpty()).toList();
      if (!unreal.isEmpty()) {
        boolean isTrueAsWorded =
            allowsTrueOutage(finding)
                && unreal.stream().allMatch(named -> wasOutsideIsr(finding, named));
        flaws.add(
            (isTrueAsWorded ? Flaw.NO_REPLICA_THEN : Flaw.NO_SUCH_OUTAGE)
                + ": "
                + finding.kind().id());
      } else if (!outages(finding).isEmpty() && !allowsTrueOutage(finding)) {
        flaws.add(Flaw.WRONG_OUTAGE + ": " + finding.kind().id());
      }
    }
    return flaws;
  }

  private boolean wasOutsideIsr(Finding finding, TimelineEntry named) {
    int nodeId = Integer.parseInt(finding.replica().substring("kafka".length()));
    long untilMs = named.untilMs() == null ? named.fromMs() : named.untilMs();
    return clocksAheadMs.stream()
        .anyMatch(
            aheadMs -> life.wasOutsideIsr(nodeId, named.fromMs() - aheadMs, untilMs - aheadMs));
  }

  private Stream<Witnessed.Away> within(Finding finding, TimelineEntry named) {
    return life.absences().stream()
        .filter(away -> finding.replica().equals("kafka" + away.nodeId()))
        .filter(away ->
            clocksAheadMs.stream()
                .anyMatch(aheadMs ->
                    named.untilMs() != null
                        && named.fromMs() - aheadMs <= away.fromMs()
                        && life.untilMs(away) <= named.untilMs() - aheadMs));
  }

  private List<Witnessed.Away> real(Finding finding, TimelineEntry named) {
    long untilMs = named.untilMs() == null ? named.fromMs() : named.untilMs();
    return life.absences().stream()
        .filter(away -> finding.replica().equals("kafka" + away.nodeId()))
        .filter(away ->
            clocksAheadMs.stream()
                .anyMatch(aheadMs ->
                    away.fromMs() <= named.fromMs() - aheadMs
                        && untilMs - aheadMs <= away.untilMs().orElse(Long.MAX_VALUE)))
        .toList();
  }

  /**
   * {@link ClaimCheck} judges a finding whose record was not missed at the offsets that it gives.
   */
  private boolean allowsTrueOutage(Finding finding) {
    Set<Long> missed = new ClaimCheck(life).missed(finding);
    missed.removeIf(offset -> !ClaimCheck.isPossible(offset, finding));

    return missed.isEmpty()
        || finding.detail().outage().mayBeOther()
        || outages(finding).stream()
            .flatMap(named -> Stream.concat(real(finding, named).stream(), within(finding, named)))
            .anyMatch(away -> missed.stream().anyMatch(offset -> life.hadToFetch(away, offset)));
  }
}
