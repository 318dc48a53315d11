/**
 * The second layer: what is wrong, and why. It turns the evidence into findings and notes, and
 * those into an assessment of each partition. It uses only {@code evidence}, so no verdict can
 * depend on the plan.
 *
 * <ul>
 *   <li>{@code transaction} and {@code cleaner} model what Kafka does with a log.
 *   <li>{@code check} examines one broker's files, and {@code invariant} holds files against each
 *       other.
 *   <li>{@code compare} finds and explains the differences between the replicas of a partition.
 *   <li>{@code assess} decides which replicas are correct, for the findings of all commands.
 * </ul>
 *
 * <p>Healthy replicas differ, because each is compacted at its own time. So a difference is a fault
 * only if compaction, retention and lag cannot explain it. A lost record is often gone from all
 * replicas, and several histories can fit the same files. So every cause stays possible until
 * evidence rules it out, and a replica is called correct only if none of those causes blames it.
 * Where missing evidence could hide a fault, the verdict is undetermined.
 * docs/internals/semantics.md has the rules.
 *
 * <p>In samples/captured/lost-tombstone, only broker 2 has a value of the key user-17. A cleaner
 * removes a key's last value only for a tombstone, and one fits the offsets at which no replica has
 * a record. So broker 2 has missed that tombstone, and brokers 1 and 3 are correct.
 */
package org.logdiff.analysis.diagnosis;
