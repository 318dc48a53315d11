package org.logdiff.analysis.report;

/**
 * The tombstones of a partition that a consumer group has not read, and that the cleaner can reach.
 * Many groups keep no state, so this is no risk by itself.
 *
 * @param committedOffset the next offset that the group reads
 * @param committedAtMs milliseconds since 1970
 * @param count on the replica that has the most
 * @param offset of the one that can be removed first
 * @param earliestRemovalMs when any replica can remove that one; milliseconds since 1970
 */
public record UnreadTombstones(
    String group,
    long committedOffset,
    long committedAtMs,
    long count,
    long offset,
    long earliestRemovalMs) {}
