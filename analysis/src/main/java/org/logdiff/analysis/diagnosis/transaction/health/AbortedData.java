package org.logdiff.analysis.diagnosis.transaction.health;

/**
 * A transaction that an ABORT marker has ended in one partition.
 *
 * @param epoch the producer epoch of its last batch
 * @param records of it that are still in the log
 */
public record AbortedData(
    long producerId,
    short epoch,
    long firstOffset,
    long lastOffset,
    long records,
    OpenData.Marker marker) {}
