package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
  /** What both producers take by default, less room for a batch's header. */
  private static final int USUAL_RECORD_BYTES = 990_000;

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

  /** The limit that a producer needs for some files; empty if its default is enough. */
  public static OptionalLong requestBytes(List<ExportedFile> files) {
    return files.stream()
        .mapToLong(ExportedFile::largestRecordBytes)
        .filter(bytes -> bytes > USUAL_RECORD_BYTES)
        .map(bytes -> 2 * bytes)
        .max();
  }
}
