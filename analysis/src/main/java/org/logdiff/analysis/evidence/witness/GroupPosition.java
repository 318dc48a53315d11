package org.logdiff.analysis.evidence.witness;

import java.util.List;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;

/**
 * How far a group had come in a partition at a time.
 *
 * @param offset of the next record to read; -1 if the position was deleted
 * @param leaderEpoch of the last record read, not of who served it; -1 if unknown
 * @param acknowledged of a share group: what it has acknowledged just then
 * @param exhibit the record that says so
 */
public record GroupPosition(
    String group,
    boolean isShareGroup,
    long offset,
    int leaderEpoch,
    long atMs,
    List<OffsetRange> acknowledged,
    Exhibit exhibit) {}
