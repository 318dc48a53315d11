/**
 * Turns assessments into one plan for a run. A step is data here, and {@code plan.words} has its
 * sentences. docs/reference/plan.md lists the rules.
 *
 * <p>{@code PartitionPlanner} and {@code FindingActions} choose the {@code Action}s that one
 * partition needs. {@code Planner} merges those of all partitions, so that a broker gets one
 * restart or reassignment, and orders them by {@code Phase}. {@code Operations} gives an action its
 * starts, stops and waits, and {@code Provision} decides which instructions each partition needs. A
 * {@code Result} is the report with its assessments and its plan.
 *
 * <ul>
 *   <li>No other package makes a step, and no renderer reaches the planner ({@code OneResultTest}).
 *   <li>No step exists without its {@code NeededFact}s. {@code ProofCheck} throws an exception
 *       rather than let one pass.
 *   <li>Every {@code Plan} and {@code RescuePlan} has passed {@code PlanReview}, which saves each
 *       step's {@code Stake} unless a {@code SaveException} applies. In a {@code Plan}, it also
 *       pauses compaction wherever the cleaner would make a fault final ({@code Pauses}).
 *   <li>A command that changes Kafka's files is refused if its broker may be running.
 * </ul>
 *
 * <p>In samples/captured/lost-tombstone, broker 2's replica is wrong and the others are proven
 * sources. So the row "wrong replica" applies, and the plan rebuilds that replica after a backup.
 */
package org.logdiff.analysis.advice.plan;
