package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The reads of one {@code EvidenceView} that the file system has failed or refused. They are
 * recorded before the exception is thrown, so no catch block can hide one. Threads may share it.
 */
public final class FailedReads {
  /** A dead disk fails for every file, so only the latest paths are kept. */
  private static final int MOST_PATHS = 1000;

  /**
   * @param isOfContent false if a directory could not be listed, or a name not be looked up
   * @param number counts the view's failures from 1
   */
  public record Failure(Path path, IOException cause, boolean isOfContent, long number) {}

  private final Map<Path, Failure> byPath = new LinkedHashMap<>();
  private long count;

  /** A path that is absent, and a read that was interrupted, are no failures. */
  public synchronized void add(Path path, IOException cause, boolean isOfContent) {
    if (cause instanceof NoSuchFileException
        || cause.getCause() instanceof NoSuchFileException
        || cause instanceof NotDirectoryException
        || cause instanceof ClosedChannelException) {
      return;
    }
    Path key = path.toAbsolutePath().normalize();
    Failure first = byPath.remove(key);
    count++;
    byPath.put(
        key,
        first == null
            ? new Failure(path, cause, isOfContent, count)
            : new Failure(first.path, first.cause, first.isOfContent || isOfContent, count));
    if (byPath.size() > MOST_PATHS) {
      byPath.remove(byPath.keySet().iterator().next());
    }
  }

  public synchronized long count() {
    return count;
  }

  /** One failure for each path that has failed since {@link #count} had this value. */
  public synchronized List<Failure> after(long earlierCount) {
    return byPath.values().stream().filter(each -> each.number > earlierCount).toList();
  }
}
