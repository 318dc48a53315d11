package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Assessment;

/**
 * One partition, assessed and planned. {@link Planner#resultOf} makes it.
 *
 * @param actions what the partition needs; the plan of a run merges these with the actions of the
 *     other partitions
 * @param plan these actions as steps, as if there were no other partition
 */
public record PartitionResult(Assessment assessment, List<Action> actions, Plan plan) {}
