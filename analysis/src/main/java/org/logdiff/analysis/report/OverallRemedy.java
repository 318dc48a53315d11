package org.logdiff.analysis.report;

import java.util.List;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.ReleasedRecords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/**
 * What to do about a partition as a whole.
 *
 * @param truthful replicas that lack nothing, as far as was found, and go as far as any of these;
 *     empty if there is none, or if any reading of any finding says otherwise
 * @param truth which replica tells the truth and why, in words
 * @param actions in order; those whose titles begin with "Or" are alternatives where they heal the
 *     same
 */
public record OverallRemedy(List<String> truthful, String truth, List<Action> actions) {

  public OverallRemedy {
    truthful = List.copyOf(truthful);
    actions = List.copyOf(actions);
  }

  /**
   * One thing to do.
   *
   * @param title in a few words
   * @param steps in order
   * @param risk what can go wrong, in words
   */
  public record Action(String title, List<Step> steps, String risk) {
    public Action {
      steps = List.copyOf(steps);
    }
  }

  /**
   * One step of it.
   *
   * @param text in words
   * @param command to be pasted; null if it is none
   */
  public record Step(String text, String command) {}

  /** Of a partition as it is reported; null if nothing of it has to be healed. */
  public static OverallRemedy of(PartitionReport partition) {
    return ReleasedRecords.overallRemedy(
        Planner.resultOf(PartitionFacts.of(partition)), UnaryOperator.identity());
  }

  /**
   * The lost tombstones that may be written again: every possible cause has the key deleted, and no
   * later record of it can be out of sight or undecided.
   */
  public static List<Finding> lostDeletions(PartitionReport partition) {
    return Assessment.of(PartitionFacts.of(partition)).deletedKeys();
  }
}
