package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A transaction marker that a replica has missed, by the comparison.
 *
 * @param offsets the marker was at one of them
 */
record MissingMarker(OffsetRange offsets, String replica, Supplier<Comparisons.Numbered> found) {
  /** Those of the current partition that a filter takes. */
  static List<MissingMarker> from(ShellSession session, BatchFilter filter) throws NotHere {
    List<HeldReplica> replicas = session.allReplicas();
    if (replicas.size() < 2) {
      return List.of();
    }
    List<MissingMarker> all = new ArrayList<>();
    for (Comparisons.Numbered numbered :
        new Comparisons(session).findingsOf(replicas.get(0).partition().toString())) {
      List<Finding> markers = EachMarker.in(List.of(numbered.finding()));
      for (int i = 0; i < markers.size(); i++) {
        Finding finding = markers.get(i);
        int index = i; // thousands of findings are read again, and not kept on the heap
        AffectedTransaction.of(finding)
            .flatMap(AffectedTransaction::markerOffsets)
            .filter(span -> filter.takes(finding) && finding.producerId() != null)
            .ifPresent(span ->
                all.add(
                    new MissingMarker(
                        span, finding.replica(), () -> numbered.with(markers.get(index)))));
      }
    }
    return all;
  }

  /** The finding's label and summary. */
  String sentence() {
    return found.get().sentence();
  }

  boolean isAt(Neighbourhood.Row row) {
    return row.first() == offsets.first() && row.last() == offsets.last();
  }
}
