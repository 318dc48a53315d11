/**
 * Finds, opens and reads replicas. A {@code Replica} is what one broker holds of one partition: its
 * segments, and what the checkpoints, producer snapshots and transaction indexes say about them.
 *
 * <p>{@code intake} finds the log dirs in what was given, and {@code request} resolves a request
 * into a {@code ReplicaSource} for each replica. {@code ReplicaOpener} opens one, and {@code walk}
 * reads several side by side.
 *
 * <ul>
 *   <li>An opened replica keeps its segment files open, so a broker that deletes one takes nothing
 *       away. If the segments change while they are being opened, the opening is repeated.
 *   <li>After a crash during compaction, the segments are those that the broker would load ({@code
 *       SegmentsAtStart}).
 *   <li>An empty field of a replica proves nothing until its {@code Inventory} says that the broker
 *       lacks that evidence too.
 *   <li>The files of a running broker are from different moments. {@code Copying} decides whether
 *       that explains a disagreement between them.
 * </ul>
 *
 * <p>In samples/captured/lost-tombstone, broker 1's replica of foo-0 has the log start offset 0 and
 * the log end offset 19, although compaction has left no record below offset 2.
 */
package org.logdiff.analysis.evidence.replica;
