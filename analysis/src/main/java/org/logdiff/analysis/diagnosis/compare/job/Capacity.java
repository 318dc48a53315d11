package org.logdiff.analysis.diagnosis.compare.job;

import java.util.concurrent.Semaphore;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/**
 * Shares threads and memory among the partitions that are compared at the same time. A large
 * partition gets all, because its log can be cut into chunks. Small ones get equal parts.
 */
public final class Capacity {

  private final int threads;
  private final PagePool memory;
  private final int parts;
  private final Semaphore free;

  /**
   * @param parts how many partitions are compared at once, at most as many as there are threads
   */
  public Capacity(int threads, PagePool memory, int parts) {
    this.threads = threads;
    this.memory = memory;
    this.parts = parts;
    free = new Semaphore(parts, true);
  }

  /** What one partition may use, until it is closed. */
  final class Share implements AutoCloseable {
    private final int taken;

    private Share(int taken) {
      this.taken = taken;
    }

    int threads() {
      return taken == parts ? threads : threads / parts;
    }

    /** Of the heap, for work that can be done in rounds. */
    long heapBytes() {
      return Runtime.getRuntime().maxMemory() / 3 * taken / parts;
    }

    PagePool memory() {
      return taken == parts ? memory : memory.part(parts);
    }

    @Override
    public void close() {
      free.release(taken);
    }
  }

  /** Waits until there is enough. */
  Share take(boolean isForLarge) {
    int wanted = isForLarge ? parts : 1;
    free.acquireUninterruptibly(wanted);
    return new Share(wanted);
  }
}
