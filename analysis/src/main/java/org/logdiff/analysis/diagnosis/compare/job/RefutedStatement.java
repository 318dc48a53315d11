package org.logdiff.analysis.diagnosis.compare.job;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.format.privacy.Shown;

/**
 * The operator's statement is about brokers, so a partition that contradicts it refutes it for the
 * whole run (docs/internals/semantics.md, 5.7).
 */
public final class RefutedStatement {
  private RefutedStatement() {}

  /** How the first partition that contradicts the statement does so; empty if none does. */
  public static List<String> contradictionsIn(List<PartitionJob> jobs) {
    return jobs.stream()
        .flatMap(job -> job.draft().stream())
        .filter(draft -> !draft.premises().contradictions().isEmpty())
        .limit(1)
        .flatMap(draft ->
            draft.premises().contradictions().stream()
                .map(clause -> "in " + Shown.partition(draft.partition()) + ", " + clause))
        .toList();
  }

  /** Whether a partition's answer rests on the statement. */
  public static boolean isDependent(PartitionDraft draft) {
    return !draft.premises().stated().isEmpty();
  }

  /**
   * Replaces each job whose answer rests on a refuted statement by one that does without it.
   *
   * @param jobs that have run
   * @return the new jobs, which have yet to run; empty if there is no contradiction
   */
  public static List<PartitionJob> replaceDependents(
      List<PartitionJob> jobs, List<String> contradictions) {
    List<PartitionJob> again = new ArrayList<>();
    for (int i = 0; i < jobs.size() && !contradictions.isEmpty(); i++) {
      if (jobs.get(i).draft().filter(RefutedStatement::isDependent).isPresent()) {
        jobs.set(i, jobs.get(i).withoutStatement(contradictions));
        again.add(jobs.get(i));
      }
    }
    return again;
  }
}
