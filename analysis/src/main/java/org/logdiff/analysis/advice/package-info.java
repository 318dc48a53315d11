/**
 * The third layer: what may be done. It turns assessments into one plan for a run, and changes no
 * verdict. logdiff never carries a plan out itself: an operator does, or a script that the operator
 * starts.
 *
 * <ul>
 *   <li>{@code plan} chooses the steps and their order, as data.
 *   <li>{@code plan.words} has their sentences and commands.
 *   <li>{@code repair} saves the keys on which replicas differ, and decides what a script may do
 *       with them.
 * </ul>
 *
 * <p>A diagnosis can be wrong, and a rebuild or a marker cannot be taken back. So safety does not
 * rest on the diagnosis alone. A step that destroys needs facts from sources that {@code
 * NeededFact} accepts. {@code PlanReview} puts a save before it, whatever the diagnosis says,
 * unless the step is a listed exception. Where the files do not show which replica is correct, the
 * plan asks a question, and until the answer it has only the steps that are safe under every
 * answer.
 *
 * <p>In samples/captured/lost-tombstone, the plan starts brokers 1 and 3, so that a correct replica
 * leads. It pauses compaction and backs up all replicas, and only then has broker 2's replica
 * rebuilt.
 */
package org.logdiff.analysis.advice;
