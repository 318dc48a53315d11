/**
 * The second stage of the comparison: it establishes what the files show of a partition, as {@code
 * PartitionEvidence}. {@code EvidenceScan} runs the passes for that.
 *
 * <p>Most differences are the work of healthy cleaners. {@code KeySieve} drops those keys, and
 * keeps the ones whose latest records need a cause. {@code Lineage} finds where the logs diverge,
 * and so within which offsets they can be compared. {@code Outages} says which brokers can have
 * missed a record.
 *
 * <p>{@code KeyGroups} puts keys with the same {@code KeySignature} into one group, and only
 * samples of a group are diagnosed. So the signature must have everything that a later rule asks
 * about a key, which {@code LossLawTest} checks.
 *
 * <p>In samples/captured/lost-tombstone, the key color passes the sieve as healthy, because all
 * replicas end with its value at offset 4. The key user-17 is suspicious, because only broker 2 has
 * a value.
 */
package org.logdiff.analysis.diagnosis.compare.evidence;
