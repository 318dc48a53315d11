package org.logdiff.analysis.command.export;

/**
 * A COMMIT or ABORT that was lost, and whose outcome is proven.
 *
 * @param offset its own if that is known, else a free one where it can have been
 * @param isAtOwnOffset whether the offset is known to have been the marker's
 * @param proof in words
 */
public record RestoredMarker(
    long offset,
    boolean isAtOwnOffset,
    long producerId,
    short producerEpoch,
    int coordinatorEpoch,
    long timestampMs,
    boolean isCommit,
    String proof) {}
