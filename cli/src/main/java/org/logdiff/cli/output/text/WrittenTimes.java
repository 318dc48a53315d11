package org.logdiff.cli.output.text;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.LossDetail.Period;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Finding;

/**
 * When the missed records of some findings were written. Only the timestamps of their neighbours
 * are left, so each period is a bound, which can be weeks longer than the outage.
 */
public record WrittenTimes(List<Finding> findings) {
  /** Around all records; empty unless each has a time. */
  public Optional<Period> bound() {
    return Period.span(findings.stream().map(WrittenTimes::of).toList());
  }

  /** The shortest period in which the replica has certainly missed a record, or else the bound. */
  public Optional<Period> narrowest() {
    return bestDated().map(WrittenTimes::of).or(this::bound);
  }

  /** The words that follow "were written". */
  public Optional<String> inWords() {
    Optional<String> narrowest =
        bestDated()
            .filter(best -> bound().filter(all -> length(of(best)) < length(all) / 2).isPresent())
            .filter(best -> bound().filter(all -> !isOneSecond(all)).isPresent())
            .map(best ->
                ", and one "
                    + (KindTable.of(best).lack().isMarker() ? "marker " : "tombstone ")
                    + between(of(best), "between "));
    return bound().map(all -> between(all, "at some time between ") + narrowest.orElse(""));
  }

  private Optional<Finding> bestDated() {
    return findings.stream()
        .filter(each -> of(each) != null && each.certainty() == FindingCertainty.PROVEN)
        .min(Comparator.comparingLong(each -> length(of(each))));
  }

  private static Period of(Finding finding) {
    return finding.detail().loss().written();
  }

  private static long length(Period period) {
    return period.untilMs() - period.fromMs();
  }

  private static boolean isOneSecond(Period period) {
    return Times.readable(period.fromMs()).equals(Times.readable(period.untilMs()));
  }

  private static String between(Period period, String lead) {
    return isOneSecond(period)
        ? "at " + Times.readable(period.fromMs())
        : lead + Times.readable(period.fromMs(), " and ", period.untilMs());
  }
}
