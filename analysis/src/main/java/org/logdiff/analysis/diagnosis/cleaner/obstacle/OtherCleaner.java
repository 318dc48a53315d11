package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * How far the cleaner of another broker has come in the same partition.
 *
 * @param offset of its checkpoint
 * @param bytes of the segments that begin below that offset
 */
public record OtherCleaner(String broker, long offset, long bytes) {
  /** Empty if the log dir does not show a compacted replica with its true sizes. */
  public static Optional<OtherCleaner> in(LogDir logDir, String broker, TopicPartition partition) {
    OptionalLong checkpoint = LogDir.entry(logDir.cleanerOffsets(), partition);
    if (checkpoint.isEmpty() || logDir.slim().isPresent()) {
      return Optional.empty();
    }
    long offset = checkpoint.getAsLong();
    try {
      return PartitionDirectory.list(logDir.view(), logDir.path().resolve(partition.toString()))
          .map(directory ->
              directory.segments().stream()
                  .filter(segment -> segment.baseOffset() < offset)
                  .mapToLong(segment -> segment.log().sizeBytes())
                  .sum())
          .map(bytes -> new OtherCleaner(broker, offset, bytes));
    } catch (IOException e) {
      return Optional.empty(); // the answer is about another replica, and holds without this one
    }
  }
}
