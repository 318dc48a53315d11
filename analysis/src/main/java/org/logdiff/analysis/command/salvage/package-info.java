/**
 * The command {@code salvage}: writes a new partition directory with all that can be saved of a
 * damaged replica. It reads the replica with the classes of {@code export}, and never changes it.
 *
 * <p>A {@code Draft} says what the new log would be, before anything is written. {@code FilledWalk}
 * fills its holes with the batches of other replicas, and {@code DirectoryWriter} writes the
 * result. {@code Salvage} then checks the new directory, and simulates how a broker loads it.
 *
 * <p>Another replica fills a hole only within the history that both logs are proven to share. Each
 * replica is compacted at its own time, so its batches could still bring back a value whose
 * tombstone is gone here. {@code SameEnds} therefore checks that every key and transaction ends as
 * it does on that replica.
 *
 * <p>For example, if one batch has a bad checksum and an intact replica is given with {@code
 * --beside}, the new log has that replica's batch. Without such a replica, the report lists the
 * batch's offsets as lost.
 */
package org.logdiff.analysis.command.salvage;
