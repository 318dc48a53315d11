/**
 * Decides what a repair script may do with the disputed keys, which are the keys on which the logs
 * of a partition differ. docs/internals/semantics.md, 5.9, has the rules.
 *
 * <p>{@code DisputedKeys} reads each replica's record of those keys, so that they can be saved, and
 * {@code Proposals} proposes a value or a deletion for each. The owners of the data answer with a
 * table or a list, which {@code TableCheck} and {@code ListCheck} test. {@code Decisions} weighs
 * the answers, and {@code Routes} finds the least repair that gives all replicas the decided keys.
 * {@code Undo} says what the way back writes.
 *
 * <ul>
 *   <li>A script writes no record and drops no replica unless {@code Gate} has released that
 *       change.
 *   <li>An inference only proposes, and a contradiction leaves the key undecided.
 *   <li>An answer is tested on control keys, whose fate is known. One that is wrong about them is
 *       refused.
 *   <li>A rebuild is preferred to a write, because consumers get a written record as a new event.
 * </ul>
 *
 * <p>For example, let only broker 2 have a value of a key, and let the owners answer that the key
 * was deleted. The other replicas already serve that state, so broker 2's replica is rebuilt and
 * nothing is written.
 */
package org.logdiff.analysis.advice.repair;
