package org.logdiff.analysis.diagnosis.compare;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;

/**
 * A partition whose replicas have been compared, still open.
 *
 * @param partition as in {@code foo-0}
 * @param topic as in {@code foo}
 * @param topicId null if unknown
 * @param ranges per replica: where its word counts
 * @param outcomes of transactions: what is proven, or else an ABORT that keys or clocks settle
 * @param events batches that concern transactions, of all replicas, by offset
 * @param lastStableOffsets per replica
 * @param lacking per replica: offsets within its range of records that another one has, the first
 *     ones
 * @param lostTombstonesFrom no replica has lost a tombstone below this offset that it still needs
 * @param walk for further passes
 */
public record ExaminedPartition(
    String partition,
    String topic,
    String topicId,
    List<Replica> replicas,
    List<ReplicaRange> ranges,
    TransactionLedger ledger,
    Outcomes outcomes,
    List<ProducerEvent> events,
    long[] lastStableOffsets,
    List<OffsetRanges> lacking,
    long lostTombstonesFrom,
    ParallelWalk walk) {}
