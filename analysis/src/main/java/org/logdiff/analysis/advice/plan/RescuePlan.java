package org.logdiff.analysis.advice.plan;

import java.util.List;

/**
 * The steps of {@code export} or {@code salvage}. As in a {@link Plan}, the only constructor hands
 * them to {@link PlanReview}, so they cannot be printed without their saves.
 */
public final class RescuePlan {
  private final List<Step> steps;

  /**
   * @param saves the saves with which the step begins, once it has stopped its brokers
   */
  public record Step(List<Save> saves, RescueStep action) {}

  /**
   * @param hosts the brokers on which the save runs; null if it reads the running cluster
   */
  public record Save(ActionType type, Nodes hosts) {}

  RescuePlan(List<RescueStep> draft) {
    steps = PlanReview.ofRescue(RescueProofCheck.checked(draft));
  }

  /** In order; empty if nothing is to be done. */
  public List<Step> steps() {
    return steps;
  }
}
