package org.logdiff.cli;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import org.logdiff.cli.console.Interruption;

/**
 * Ends a command whose heap is too small as soon as the collector leaves it no time to work. The
 * serial collector has no such limit of its own: it can go on for minutes, as long as each
 * collection frees a few bytes.
 */
final class HeapGuard {
  private static final long INTERVAL_MS = 1000;

  /** One collection of a large heap can take seconds. */
  private static final int INTERVALS = 5;

  /** A full heap stays between this share and nine tenths for long before it fails. */
  private static final double MOST_COLLECTING = 0.75;

  private static final double FULL = 0.85;

  private final Deque<Reading> readings = new ArrayDeque<>();

  /**
   * @param collectingMs the time that the collectors have taken so far
   * @param usedShare of the largest heap that is allowed
   */
  record Reading(long atMs, long collectingMs, double usedShare) {}

  /** Watches this JVM until it ends. A short run ends before the JVM's beans are loaded. */
  static void watch(Interruption interruption) {
    Thread thread = new Thread(() -> new HeapGuard().run(interruption), "heap guard");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Interruption interruption) {
    try {
      Thread.sleep(2 * INTERVAL_MS);
      while (true) {
        interruption.setHeapExhausted(isExhausted(read()));
        Thread.sleep(INTERVAL_MS);
      }
    } catch (InterruptedException | OutOfMemoryError | LinkageError e) {
      interruption.setHeapExhausted(false); // the JVM's own error ends the command, if need be
    }
  }

  private static Reading read() {
    long collectingMs = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      // The cycles of ZGC and Shenandoah run beside the program.
      if (!collector.getName().contains("Cycles") && !collector.getName().contains("Concurrent")) {
        collectingMs += collector.getCollectionTime();
      }
    }
    Runtime runtime = Runtime.getRuntime();
    return new Reading(
        System.nanoTime() / 1_000_000,
        collectingMs,
        (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory());
  }

  /** Takes the next reading. */
  boolean isExhausted(Reading now) {
    readings.addLast(now);
    if (readings.size() <= INTERVALS) {
      return false;
    }
    Reading first = readings.removeFirst();
    return now.collectingMs - first.collectingMs >= MOST_COLLECTING * (now.atMs - first.atMs)
        && now.usedShare >= FULL;
  }
}
