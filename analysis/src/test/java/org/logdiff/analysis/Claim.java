package org.logdiff.analysis;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** What a finding, or one of its readings, says of a replica. */
record Claim(FindingKind kind, String replica, List<Fault> faults) {

  /** That of the finding itself, and one for each reading. */
  static Stream<Claim> of(Finding finding) {
    return Stream.concat(
        Stream.of(new Claim(finding.kind(), finding.replica(), List.of())),
        finding.readings().stream()
            .map(reading ->
                new Claim(
                    reading.kind(),
                    reading.replica() == null ? finding.replica() : reading.replica(),
                    reading.faults())));
  }
}
