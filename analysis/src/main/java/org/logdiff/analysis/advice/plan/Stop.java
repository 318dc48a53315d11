package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;

/**
 * The brokers that are down together in a step, and the partitions that this harms if they are
 * running now.
 *
 * @param nodeIds empty if the evidence does not show them
 * @param fencedControllers the other combined nodes that are down
 */
public record Stop(
    List<Integer> nodeIds,
    Map<ClusterIsrs.Harm, List<ClusterIsrs.Isr>> harmed,
    boolean losesQuorum,
    List<Integer> fencedControllers) {
  static Stop of(Stream<Integer> nodeIds, ClusterIsrs isrs) {
    List<Integer> known = nodeIds.filter(Objects::nonNull).distinct().sorted().toList();
    return new Stop(
        known,
        isrs.harmedByStopOf(known),
        isrs.losesQuorumByStopOf(known),
        isrs.fencedControllers().stream().filter(node -> !known.contains(node)).toList());
  }
}
