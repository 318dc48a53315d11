/**
 * The first stage of the comparison: passes that read all replicas side by side, in offset order.
 * They gather facts, and make no findings.
 *
 * <p>{@code DifferenceScan} is the first pass. It notes the keys of records that some replica
 * lacks, the offsets at which replicas contradict each other, damage, and the batches of
 * transactions. {@code DetailScan} runs only if keys are suspicious, and collects their histories
 * and the offsets at which no replica has a record.
 *
 * <p>A scan sees one chunk of the partition, on one thread. The results of the chunks are joined in
 * offset order, as in {@code Survey}, so they do not depend on the threads.
 *
 * <p>In samples/captured/lost-tombstone, the first pass notes that brokers 1 and 3 lack offset 1.
 * The later pass finds no other record of that key, and no record at offset 3.
 */
package org.logdiff.analysis.diagnosis.compare.scan;
