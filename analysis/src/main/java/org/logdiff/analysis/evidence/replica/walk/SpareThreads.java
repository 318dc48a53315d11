package org.logdiff.analysis.evidence.replica.walk;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that have found no job left, and help with the others' until all are done. */
public final class SpareThreads {
  private static final Runnable END = () -> {};

  private final int threads;
  private final AtomicInteger jobsLeft;
  private final AtomicInteger idle = new AtomicInteger();
  private final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();

  SpareThreads(int threads, int jobs) {
    this.threads = threads;
    jobsLeft = new AtomicInteger(jobs);
    if (jobs == 0) {
      end();
    }
  }

  /** Nobody but the one who works. */
  public static SpareThreads none() {
    return new SpareThreads(1, 0);
  }

  /** Threads there are, those included that have a job of their own. */
  public int threads() {
    return threads;
  }

  /** Lets one of them do something, if any has nothing to do; else answers false. */
  public boolean take(Runnable task) {
    int free = idle.get();
    while (free > 0 && !idle.compareAndSet(free, free - 1)) {
      free = idle.get();
    }
    return free > 0 && work.add(task);
  }

  void jobDone() {
    if (jobsLeft.decrementAndGet() == 0) {
      end();
    }
  }

  private void end() {
    for (int i = 0; i < threads; i++) {
      work.add(END);
    }
  }

  /** Does what is asked for until the last job is done, or this thread is interrupted. */
  void help() {
    try {
      idle.incrementAndGet();
      for (Runnable task = work.take(); task != END; task = work.take()) {
        task.run();
        idle.incrementAndGet();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
