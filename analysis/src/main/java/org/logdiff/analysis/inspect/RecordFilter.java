package org.logdiff.analysis.inspect;

import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.layout.PartitionDirectoryName;

/** A condition on a whole record, headers included. */
@FunctionalInterface
public interface RecordFilter {
  /**
   * Tests the record that a cursor stands on.
   *
   * @param topic empty if it is not known
   */
  boolean matches(String topic, RecordCursor record);

  /** The topic of a segment, by the name of its directory; empty if that is no partition's name. */
  static String topicOf(Path segment) {
    return Optional.ofNullable(segment.toAbsolutePath().normalize().getParent())
        .map(Path::getFileName)
        .flatMap(name -> PartitionDirectoryName.parse(name.toString()))
        .map(name -> name.partition().topic())
        .orElse("");
  }
}
