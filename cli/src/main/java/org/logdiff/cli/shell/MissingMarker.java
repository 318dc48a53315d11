package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.HeldReplicas.HeldReplica;
import org.logdiff.analysis.assess.AffectedTransaction;
import org.logdiff.analysis.assess.EachMarker;
import org.logdiff.analysis.assess.FindingCertainty;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.output.text.OutcomeWords;

/**
 * A transaction marker that a replica has missed, by the comparison.
 *
 * @param offsets the marker was at one of them
 * @param sentence the finding's number and summary
 */
record MissingMarker(String replica, OffsetRange offsets, String sentence) {
  /** The first ones of the current partition that a filter takes. */
  static List<MissingMarker> from(Session session, BatchFilter filter) throws NotHere {
    List<HeldReplica> replicas = session.allReplicas();
    if (replicas.size() < 2) {
      return List.of();
    }
    List<MissingMarker> all = new ArrayList<>();
    for (Comparisons.Numbered numbered :
        new Comparisons(session).findingsOf(replicas.get(0).partition().toString())) {
      for (Finding finding : EachMarker.in(List.of(numbered.finding()))) {
        AffectedTransaction.of(finding)
            .flatMap(AffectedTransaction::markerOffsets)
            .filter(
                span ->
                    span.last() >= filter.offsets().first()
                        && span.first() <= filter.offsets().last()
                        && filter.takes(finding)
                        && finding.producerId() != null)
            .ifPresent(
                span ->
                    all.add(
                        new MissingMarker(
                            finding.replica(),
                            span,
                            "Finding "
                                + numbered.number()
                                + ": "
                                + FindingCertainty.summaryOf(finding)
                                + OutcomeWords.decision(finding)
                                + ".")));
      }
    }
    return all.stream()
        .sorted(Comparator.comparingLong(each -> each.offsets.first()))
        .limit(filter.most())
        .toList();
  }

  boolean isAt(Neighbourhood.Row row) {
    return row.first() == offsets.first() && row.last() == offsets.last();
  }
}
