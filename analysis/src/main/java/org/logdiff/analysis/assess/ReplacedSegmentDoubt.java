package org.logdiff.analysis.assess;

import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;

/** The condition of a finding that a pass of the log cleaner during the copy would explain too. */
public final class ReplacedSegmentDoubt {
  private static final String ASSUMPTION =
      "the log cleaner did not replace the segment while its files were copied";

  private ReplacedSegmentDoubt() {}

  public static Finding addedTo(Finding finding) {
    return finding
        .withSummary(
            finding.summary() + ", unless the log cleaner replaced the segment during the copy")
        .inferredFrom(Stream.concat(Stream.of(ASSUMPTION), finding.assumptions().stream()).toList())
        .withDetail(finding.detail().with(Detail.Fact.MAY_BE_OF_REPLACED_SEGMENT, true));
  }
}
