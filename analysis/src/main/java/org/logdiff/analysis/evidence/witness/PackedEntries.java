package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.internal.TransactionLogRecord.State;
import org.logdiff.format.pattern.StatePatterns;

/**
 * One producer id's entries in a stretch of a segment of {@code __transaction_state}. Each takes
 * about 15 bytes, where its objects take 500.
 *
 * @param patterns those of the whole pass, by their numbers
 */
record PackedEntries(
    TopicPartition log, Path logDir, Path file, List<State> patterns, PackedRows rows) {
  private static final int OFFSET = 0;
  private static final int LEADER_EPOCH = 1;
  private static final int TIMESTAMP = 2;
  private static final int PATTERN = 3;
  private static final int PRODUCER_EPOCH = 4;
  private static final int LAST_UPDATE = 5;
  private static final int START = 6;
  private static final int POSITION = 7;
  private static final int LENGTH = 8;
  static final int COLUMNS = 9;

  static long[] rowOf(SegmentCursor batch, RecordCursor record, int pattern, State state) {
    long[] row = new long[COLUMNS];
    row[OFFSET] = record.offset();
    row[LEADER_EPOCH] = batch.partitionLeaderEpoch();
    row[TIMESTAMP] = record.timestamp();
    row[PATTERN] = pattern;
    row[PRODUCER_EPOCH] = state.producerEpoch();
    row[LAST_UPDATE] = state.lastUpdateTimestampMs();
    row[START] = state.startTimestampMs();
    row[POSITION] = batch.position();
    row[LENGTH] = batch.length();
    return row;
  }

  CoordinatorEntry entryAt(PackedRows.Reader row, boolean isReplicated, List<Sighting> sightings) {
    State pattern = patterns.get((int) row.get(PATTERN));
    return new CoordinatorEntry(
        log,
        row.get(OFFSET),
        leaderEpochAt(row),
        row.get(TIMESTAMP),
        StatePatterns.with(
            pattern,
            pattern.partitions(),
            (short) row.get(PRODUCER_EPOCH),
            row.get(LAST_UPDATE),
            row.get(START)),
        isReplicated,
        sightings);
  }

  Sighting sightingAt(PackedRows.Reader row) {
    return new Sighting(logDir, file, row.get(POSITION), row.get(LENGTH));
  }

  static int leaderEpochAt(PackedRows.Reader row) {
    return (int) row.get(LEADER_EPOCH);
  }

  /** For two rows of one pass. */
  static boolean haveSameState(PackedRows.Reader one, PackedRows.Reader other) {
    return one.get(PATTERN) == other.get(PATTERN)
        && one.get(PRODUCER_EPOCH) == other.get(PRODUCER_EPOCH)
        && one.get(LAST_UPDATE) == other.get(LAST_UPDATE)
        && one.get(START) == other.get(START);
  }
}
