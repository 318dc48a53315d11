package org.logdiff.analysis.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.TopicPartition;

/**
 * A file with the records of one partition.
 *
 * @param file null if they went to standard output
 * @param partition empty if it is not known
 * @param settings of the program that reads it, as its options take them
 * @param isComplete whether that program's form could carry all records
 */
public record ExportedFile(
    Path file,
    Optional<TopicPartition> partition,
    Origin origin,
    List<String> settings,
    long records,
    int largestRecordBytes,
    boolean isComplete) {
  /** The program that can produce a file. */
  public enum Producer {
    KCAT,
    CONSOLE_PRODUCER,
    /** The file is JSON, or has a format of the user's. */
    NONE
  }

  /** Empty if the partition is not known. */
  public String topic() {
    return partition.map(TopicPartition::topic).orElse("");
  }
}
