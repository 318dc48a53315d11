package org.logdiff.analysis.report;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.ReleasedRecords;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/**
 * A partition for somebody who reads three lines.
 *
 * @param wrong replicas that lack something by every reading of a finding
 * @param right replicas that nothing speaks against
 * @param who both in words, with what stays open
 * @param since when the first of it happened; null if nothing tells
 * @param now what to do at once, in words
 */
public record Brief(
    List<String> wrong, List<String> right, String who, TimelineEntry since, String now) {
  public Brief {
    wrong = List.copyOf(wrong);
    right = List.copyOf(right);
  }

  /** Empty if no finding is an error or leaves the verdict open. */
  public static Optional<Brief> of(PartitionReport partition) {
    return ReleasedRecords.brief(Planner.resultOf(PartitionFacts.of(partition)));
  }
}
