package org.logdiff.cli.compare.json;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.MarkerCertainty;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.output.json.MarkerCertaintyJson;
import org.logdiff.cli.output.json.Names;

/** What the lost markers of one {@link LossJson} have in common. */
record MarkerJson(
    String type, List<String> servedAs, List<Long> data, MarkerCertaintyJson certainty) {
  /** Null if the findings are about no lost marker. */
  static MarkerJson of(List<Finding> findings) {
    // The examples of many markers have every form, and the lowest and the highest offset.
    List<AffectedTransaction> all =
        findings.stream().flatMap(each -> AffectedTransaction.of(each).stream()).toList();
    if (all.isEmpty()) {
      return null;
    }
    Lack type = all.get(0).marker();
    return new MarkerJson(
        /* type= */ type.isKnownMarker() && all.stream().allMatch(each -> each.marker() == type)
            ? Names.of(type)
            : null,
        /* servedAs= */ all.stream()
            .flatMap(each -> each.lacking().stream())
            .map(each -> Names.of(each.served()))
            .distinct()
            .sorted()
            .toList(),
        /* data= */ LossDetail.span(all.stream().flatMap(each -> each.records().stream()))
            .map(Names::of)
            .orElse(null),
        /* certainty= */ MarkerCertaintyJson.of(
            all.stream()
                .map(AffectedTransaction::certainty)
                .reduce(MarkerCertainty::and)
                .orElseThrow()));
  }
}
