package org.logdiff.analysis.compare.job;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.logdiff.analysis.replica.key.PagePool;

/**
 * Threads and memory that partitions share which are compared side by side. A large partition gets
 * all, since its log can be cut in pieces; of small ones each gets an equal part.
 */
public final class Capacity {
  /** Of heap, with what it takes to work it out and to write it. */
  private static final long BYTES_PER_FINDING = 16 << 10;

  /** How many listed keys take as much heap as a finding. */
  private static final int KEYS_PER_FINDING = 16;

  private static final int FEWEST_FINDINGS = 100;

  private final AtomicLong roomForFindings =
      new AtomicLong(Runtime.getRuntime().maxMemory() / BYTES_PER_FINDING);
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

  /** The findings of all partitions stay on the heap until the run ends. */
  int findingsThatFit(int wanted) {
    return (int) Math.min(wanted, Math.max(FEWEST_FINDINGS, roomForFindings.get()));
  }

  /** Takes note of findings and listed keys that stay on the heap. */
  public void keep(int findings, int keys) {
    roomForFindings.addAndGet(-findings - keys / KEYS_PER_FINDING);
  }
}
