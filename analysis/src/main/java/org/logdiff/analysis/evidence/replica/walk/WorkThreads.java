package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The one place where threads are started: several do the same kind of work until it is done. */
public final class WorkThreads {
  private WorkThreads() {}

  /**
   * Lets each worker work in a thread of its own and waits for all; a single one works in this one.
   *
   * @throws IOException the first trouble of a worker, which stops the others; or if this thread is
   *     interrupted
   */
  public static void run(List<Worker> workers) throws IOException {
    if (workers.size() == 1) {
      workers.get(0).work();
      return;
    }
    List<WorkThread> threads = workers.stream().map(WorkThread::new).toList();
    try {
      for (WorkThread thread : threads) {
        thread.start();
      }
      for (WorkThread thread : threads) {
        await(thread);
      }
    } finally {
      for (WorkThread thread : threads) {
        thread.interrupt();
      }
    }
  }

  /**
   * Does each piece of some work once, with at most so many threads.
   *
   * @throws IOException as {@link #run}
   */
  public static void share(int threads, int pieces, Piece work) throws IOException {
    AtomicInteger next = new AtomicInteger();
    Worker worker =
        () -> {
          for (int i = next.getAndIncrement(); i < pieces; i = next.getAndIncrement()) {
            work.done(i);
          }
        };
    run(Collections.nCopies(Math.max(1, Math.min(threads, pieces)), worker));
  }

  /**
   * The result for each job, in the order of the jobs.
   *
   * @throws IOException that of the earliest job that failed, whatever the number of threads
   */
  public static <T, R> List<R> map(List<T> jobs, int threads, Mapping<T, R> work)
      throws IOException {
    List<R> results = new ArrayList<>(Collections.nCopies(jobs.size(), null));
    NavigableMap<Integer, IOException> failures = new ConcurrentSkipListMap<>();
    share(
        threads,
        jobs.size(),
        i -> {
          try {
            if (failures.lowerKey(i) == null) {
              results.set(i, work.of(jobs.get(i)));
            }
          } catch (IOException e) {
            failures.put(i, e);
          }
        });
    if (!failures.isEmpty()) {
      throw failures.firstEntry().getValue();
    }
    return results;
  }

  /** Works out the result of one job. */
  @FunctionalInterface
  public interface Mapping<T, R> {
    R of(T job) throws IOException;
  }

  /** Does one of several pieces of work, by number. */
  @FunctionalInterface
  public interface Piece {
    void done(int number) throws IOException;
  }

  /**
   * Works off a list from its beginning, several at once. If this thread is interrupted, the rest
   * is left.
   *
   * @param threads the most that work, at least 1
   */
  public static <T> void workOff(List<T> jobs, int threads, Consumer<T> work) {
    try {
      share(threads, jobs.size(), i -> unlessInterrupted(jobs.get(i), work));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * As {@link #workOff(List, int, Consumer)}; threads that find no job left help those that still
   * have one.
   *
   * @param work gets a job and the threads that may help with it
   */
  public static <T> void workOff(List<T> jobs, int threads, BiConsumer<T, SpareThreads> work) {
    SpareThreads spare = new SpareThreads(threads, jobs.size());
    AtomicInteger next = new AtomicInteger();
    Worker worker =
        () -> {
          for (int i = next.getAndIncrement(); i < jobs.size(); i = next.getAndIncrement()) {
            try {
              unlessInterrupted(jobs.get(i), job -> work.accept(job, spare));
            } finally {
              spare.jobDone();
            }
          }
          spare.help();
        };
    try {
      run(Collections.nCopies(threads, worker));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> void unlessInterrupted(T job, Consumer<T> work) {
    if (!Thread.currentThread().isInterrupted()) {
      work.accept(job);
    }
  }

  /** Takes what is to be done next until there is nothing left. */
  @FunctionalInterface
  public interface Worker {
    void work() throws IOException;
  }

  /**
   * Keeps its failure without allocating. In a full heap, an executor's thread can die before it
   * has completed its Future, and the caller would wait for ever.
   */
  private static final class WorkThread extends Thread {
    private final Worker worker;
    private Throwable failure;

    WorkThread(Worker worker) {
      super("walk");
      this.worker = worker;
      setDaemon(true);
    }

    @Override
    public void run() {
      try {
        worker.work();
      } catch (Throwable problem) {
        failure = problem;
      }
    }
  }

  private static void await(WorkThread thread) throws IOException {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    Throwable cause = thread.failure;
    if (cause != null) {
      if (cause instanceof IOException io) {
        throw io;
      }
      if (cause instanceof Error error) {
        throw error;
      }
      if (cause instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw new IllegalStateException(cause);
    }
  }
}
