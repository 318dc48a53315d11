package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Leaves a disk and the page cache to the broker beside us. While one is open, all files that its
 * {@link EvidenceView} opens are together read at most so fast, and past the page cache where the
 * file system allows it (O_DIRECT): what the broker has there stays, and nothing is added. Java has
 * no posix_fadvise, which would drop behind us what the broker may need as well.
 */
public final class ReadingPace implements AutoCloseable {
  /** Tells and passes time; a test has one of its own. */
  interface Clock {
    long nanoTime();

    void sleep(long nanos) throws InterruptedException;
  }

  private static final Clock SYSTEM =
      new Clock() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void sleep(long nanos) throws InterruptedException {
          TimeUnit.NANOSECONDS.sleep(nanos);
        }
      };

  private final long bytesPerSecond;
  private final Clock clock;
  private final AlignedReader pastCache = new AlignedReader();
  private final AtomicInteger filesThroughCache = new AtomicInteger();
  private final List<Path> exempted = new CopyOnWriteArrayList<>();

  /** When all that has been read would have been read at this pace. */
  private long dueNanos;

  private volatile boolean isClosed;

  ReadingPace(long bytesPerSecond) {
    this(bytesPerSecond, SYSTEM);
  }

  ReadingPace(long bytesPerSecond, Clock clock) {
    this.bytesPerSecond = bytesPerSecond;
    this.clock = clock;
    dueNanos = clock.nanoTime();
  }

  /**
   * How many files had to be read through the page cache, since their file system knows no other.
   */
  public int filesThroughCache() {
    return filesThroughCache.get();
  }

  /**
   * Lets the files below a directory be read at full speed. This is for copies that logdiff has
   * fetched at this pace: reading them again costs the brokers nothing.
   */
  public void exempt(Path directory) {
    exempted.add(directory.toAbsolutePath().normalize());
  }

  boolean appliesTo(Path file) {
    return exempted.stream().noneMatch(file.toAbsolutePath().normalize()::startsWith);
  }

  void openedThroughCache() {
    filesThroughCache.incrementAndGet();
  }

  AlignedReader pastCache() {
    return pastCache;
  }

  /** Waits until so many bytes more may have been read, by all threads together. */
  public void spent(int bytes) throws IOException {
    long now = clock.nanoTime();
    long due;
    synchronized (this) {
      // Time in which nothing was read is not made up for: that would be a burst.
      dueNanos = Math.max(dueNanos, now) + nanos(bytes);
      due = dueNanos;
    }
    try {
      clock.sleep(due - now);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private long nanos(int bytes) {
    return (long) (bytes * (double) TimeUnit.SECONDS.toNanos(1) / bytesPerSecond);
  }

  @Override
  public void close() {
    isClosed = true;
  }

  boolean isClosed() {
    return isClosed;
  }
}
