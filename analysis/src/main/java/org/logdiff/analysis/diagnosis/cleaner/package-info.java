/**
 * Simulates Kafka's log cleaner on one replica, without changing the replica.
 *
 * <p>{@code CleanerReplay} makes one pass, in Kafka's steps. {@code CleaningRange} chooses the
 * dirty range, {@code KeyMap} notes the latest offset of each key in it, and {@code GroupCleaning}
 * rewrites groups of segments. Each decision is a row of {@code BatchCase} or {@code RecordCase},
 * so that {@code clean} can say why a record stays or goes. {@code RecordForecasts} applies the
 * same rows to a few records, without an offset map.
 *
 * <ul>
 *   <li>The simulation copies Kafka's behaviour, including its flaws. {@code CleanerProfile} has
 *       the differences between versions, and tests compare the output byte by byte with that of
 *       Kafka's own cleaners.
 *   <li>The high watermark is taken to be the log end offset, because the checkpointed one lags.
 *   <li>Like a broker's cleaner, the simulation knows only its own replica.
 * </ul>
 *
 * <p>In samples/captured/lost-tombstone, a pass over broker 2's log keeps offset 1 as the latest
 * value of its key. The tombstone never reached that log, so compaction will not heal it.
 */
package org.logdiff.analysis.diagnosis.cleaner;
