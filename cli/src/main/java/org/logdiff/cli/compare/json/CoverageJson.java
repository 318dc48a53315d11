package org.logdiff.cli.compare.json;

import java.util.List;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.cli.output.json.BrokerName;

/** How much of a partition was there to be compared. */
record CoverageJson(
    Integer replicasAssigned,
    int replicasNotCompared,
    List<MissingJson> missing,
    boolean tiered,
    List<UnknownJson> unknownEvidence) {
  record MissingJson(int nodeId, boolean inIsr, boolean wasOutOfIsr) {}

  record UnknownJson(
      String kind, @BrokerName List<String> replicas, String words, boolean mayHideFault) {}

  static CoverageJson of(Coverage coverage) {
    return new CoverageJson(
        coverage.replicasAssigned(),
        coverage.replicasNotCompared(),
        /* missing= */ coverage.missing().stream()
            .map(each ->
                new MissingJson(
                    each.nodeId(), each.isInIsr(), /* wasOutOfIsr= */ each.hasLeftIsr()))
            .toList(),
        coverage.isTiered(),
        /* unknownEvidence= */ coverage.unknown().stream()
            .map(each ->
                new UnknownJson(each.kind(), each.replicas(), each.words(), each.mayHideFault()))
            .toList());
  }
}
