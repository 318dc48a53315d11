package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;

/**
 * Which replicas of a partition are wrong and which are right. One is right only if no finding,
 * known ones included, no possible cause of one and no open question speaks against it, and its log
 * goes far enough to tell.
 */
public final class Trust {
  private final Assessment assessment;

  private Trust(Assessment assessment) {
    this.assessment = assessment;
  }

  public static Trust of(PartitionReport partition) {
    return new Trust(Assessment.of(PartitionFacts.of(partition)));
  }

  /** Those that nothing speaks against. The plan may still ask before it copies them. */
  public List<String> right() {
    return assessment.correctNames();
  }

  /** Those that lack something, whichever of the possible causes is true. */
  public List<String> wrong() {
    return assessment.names(ReplicaState.WRONG);
  }
}
