package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.format.TopicPartition;

/**
 * Takes the files of a new partition directory. The directory must not look like a partition's
 * until it is complete, so that no broker loads a part of it.
 */
public interface SalvageOutput {

  /** Asked for only once it is decided that something is written. */
  CleanedOutput segments() throws IOException;

  void write(String fileName, byte[] content) throws IOException;

  /**
   * All is written.
   *
   * @return where it can be read, under the partition's name
   */
  Path complete(TopicPartition partition) throws IOException;
}
