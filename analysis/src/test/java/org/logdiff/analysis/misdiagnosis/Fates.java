package org.logdiff.analysis.misdiagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What became of the committed values that left the logs, by the step that removed them. */
public final class Fates {
  private final SortedMap<String, Integer> saved = new TreeMap<>();
  private final SortedMap<String, Integer> lost = new TreeMap<>();
  private final List<String> losses = new ArrayList<>();
  private int plans;
  private int outsidePlans;

  public void countPlan() {
    plans++;
  }

  /** The incident itself destroys the value, and the plan has no step about its cause. */
  public void countOutsidePlan() {
    outsidePlans++;
  }

  public void removed(Value value, String step, boolean wasSavedBefore, String run) {
    (wasSavedBefore ? saved : lost).merge(step, 1, Integer::sum);
    if (!wasSavedBefore) {
      losses.add(step + " has lost " + value + " in " + run);
    }
  }

  public List<String> losses() {
    return losses;
  }

  /** The steps after which some value was only in a save. */
  public Set<String> stepsThatNeededSaves() {
    return saved.keySet();
  }

  @Override
  public String toString() {
    return "%d plans%n  kept only by a save: %s%n  lost: %s%n  destroyed by something that no step is about: %d"
        .formatted(plans, saved, lost, outsidePlans);
  }
}
