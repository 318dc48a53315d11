package org.logdiff.analysis.command.collect;

import java.io.IOException;
import java.io.OutputStream;

/** Takes the files of an archive, one after the other. */
public interface ArchiveSink {
  /** Writes the bytes of a file. */
  @FunctionalInterface
  interface Content {
    void to(OutputStream out) throws IOException;
  }

  /**
   * @throws IOException if it cannot be written, or the content has another size
   */
  void add(String path, long sizeBytes, long lastModifiedMs, Content content) throws IOException;
}
