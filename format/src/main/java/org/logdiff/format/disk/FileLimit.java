package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.privacy.Shown;

/** How many files of one partition fit the heap. */
public final class FileLimit {
  /** A listed file takes about 420 bytes of heap, and a directory is listed twice to open it. */
  private static final long MOST_FILES = Runtime.getRuntime().maxMemory() >> 10;

  private FileLimit() {}

  /**
   * Refuses more files than the heap has room for, before their listings fill it.
   *
   * @param directory the one with which the count has reached that number
   */
  public static void requireRoom(Path directory, long files) throws IOException {
    if (files > MOST_FILES) {
      throw new IOException(
          Shown.path(directory)
              + ": too many files for this heap, whose limit is "
              + MOST_FILES
              + " for the replicas of one partition. Allow 2 KiB for each file with LOGDIFF_OPTS=-XmxSIZE");
    }
  }
}
