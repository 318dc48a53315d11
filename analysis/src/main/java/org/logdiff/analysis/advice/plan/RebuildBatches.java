package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.List;

/** A partition has one replica fewer during its rebuild, so only a few are reassigned at a time. */
public final class RebuildBatches {
  public static final int PARTITIONS = 10;

  private RebuildBatches() {}

  /** One action for each batch of a rebuild by reassignment. Any other action stays whole. */
  public static List<Action> of(Action action) {
    List<Target> targets = action.targets();
    if (action.type() != ClusterAction.REBUILD_BY_REASSIGNMENT || targets.size() <= PARTITIONS) {
      return List.of(action);
    }
    List<Action> batches = new ArrayList<>();
    for (int from = 0; from < targets.size(); from += PARTITIONS) {
      batches.add(action.only(targets.subList(from, Math.min(from + PARTITIONS, targets.size()))));
    }
    return batches;
  }
}
