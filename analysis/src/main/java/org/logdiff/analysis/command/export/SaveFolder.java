package org.logdiff.analysis.command.export;

import java.io.IOException;
import org.logdiff.format.TopicPartition;

/**
 * Takes the files of a save. A failure to write is an {@link java.io.UncheckedIOException}, which
 * ends the save, whereas a failure to read costs only one partition.
 *
 * @param <T> what takes the content of one file
 */
public interface SaveFolder<T> {
  /** Fills one file. */
  interface Content<T> {
    void to(T file) throws IOException;
  }

  /**
   * @param name a path within the folder
   * @throws IOException if the content throws it
   */
  void write(TopicPartition partition, String name, Content<T> content) throws IOException;
}
