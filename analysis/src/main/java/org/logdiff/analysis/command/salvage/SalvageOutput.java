package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.format.TopicPartition;

/** A new partition directory that nobody takes for one until it is complete. */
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
