/**
 * The command {@code start}: says what would happen if a broker started on the given log dirs.
 * docs/reference/start.md has the answers and the rules.
 *
 * <p>{@code Starts} makes a {@code BrokerStart} for each broker. {@code NodeStart} checks the
 * node's identity, properties and permissions, and {@code diagnosis.check.start} simulates how it
 * loads its logs. {@code AssignedLogs} holds the loaded logs against the partitions that the
 * cluster has assigned to the broker, and {@code StartElections} works out who is elected and what
 * the others truncate. {@code ServedReplicas} adds what the check and the comparison find in the
 * records.
 *
 * <p>Nothing is started or written. An error in a file counts only if the broker will still serve
 * it after loading ({@code ServedDamage}). A broker starts with all its partitions, so {@code
 * GivenCluster} has the starts in other commands' plans simulated too, also for partitions that
 * those did not select.
 *
 * <p>In samples/captured/unclean-election, broker 1 must not start. It would truncate the committed
 * offsets 2 and 3 of foo-0, because a later leader lacks them.
 */
package org.logdiff.analysis.command.start;
