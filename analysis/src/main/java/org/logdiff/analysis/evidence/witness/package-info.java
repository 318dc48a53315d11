/**
 * Reads what Kafka has recorded about a partition outside of its log. The code calls such a source
 * a witness.
 *
 * <ul>
 *   <li>{@code ClusterMetadataLog} replays {@code __cluster_metadata}, for leaders, ISRs, settings
 *       and the brokers' events.
 *   <li>{@code TransactionCoordinatorLog} reads {@code __transaction_state}, for the outcomes of
 *       transactions.
 *   <li>{@code GroupLogs} reads {@code __consumer_offsets} and {@code __share_group_state}, for the
 *       groups' positions.
 * </ul>
 *
 * <p>These logs have replicas too, which can be behind, diverged, compacted or missing. {@code
 * LogLineage} decides which copy the others follow. The copies of a coordinator's log are merged,
 * because one may still have what another has compacted away. Nothing is concluded across records
 * that could not be read, so the replay of the metadata ends at the first such record. Times are by
 * the clock of the controller or the coordinator, and not by a producer's.
 *
 * <p>In samples/captured/lost-tombstone, the {@code PartitionHistory} of foo-0 has an {@code
 * Absence} of broker 2 from the ISR, which lasts about six seconds.
 */
package org.logdiff.analysis.evidence.witness;
