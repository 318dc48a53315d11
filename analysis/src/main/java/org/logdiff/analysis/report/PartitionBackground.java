package org.logdiff.analysis.report;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is known around a partition's findings.
 *
 * @param knownFindings left out of the report because they are being dealt with; they still tell
 *     who is wrong
 */
public record PartitionBackground(List<Finding> knownFindings) {
  public static final PartitionBackground NONE = new PartitionBackground(List.of());

  public PartitionBackground {
    knownFindings = List.copyOf(knownFindings);
  }

  PartitionBackground withKnown(Stream<Finding> further) {
    return new PartitionBackground(Stream.concat(knownFindings.stream(), further).toList());
  }
}
