/**
 * The sentences and commands of a plan's steps. {@code PlanWords} turns an action into {@code
 * Advice}, with one class for each family of steps, such as {@code FileWords}. {@code PlanOutline}
 * has the numbers and titles that all views show, and {@code PlanPath} divides the instructions
 * into the main path and the part below the last step. {@code Remedies} finds the steps for one
 * finding when a JSON document is written.
 *
 * <ul>
 *   <li>The words of a step do not judge the evidence ({@code OneResultTest}). A part that only
 *       some partitions need is a {@code Provision}, which the planner decides.
 *   <li>People paste a {@code Command} without editing it, so what only they know is a shell
 *       variable.
 *   <li>Commands for a broker's host name no path that was read, because that may be a copy ({@code
 *       HostCommands}).
 *   <li>A command that moves, removes or edits Kafka's files is made with {@code Command.changing},
 *       so that {@code PlanReview} can check that the broker is stopped.
 * </ul>
 *
 * <p>In samples/captured/lost-tombstone, the rebuild has the title "Rebuild foo-0 on broker 2: move
 * directory foo-0 away, then start broker 2." Its commands find the directory through {@code
 * BROKER_LOG_DIR}.
 */
package org.logdiff.analysis.advice.plan.words;
