package org.logdiff.live;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** Works on several things at once. After a failure nothing further is begun. */
final class Parallel {
  private Parallel() {}

  interface Job<T> {
    void run(T item) throws IOException;
  }

  /** Hands out items, to one thread at a time. */
  interface Source<T> {
    /** Empty if there is no further one. */
    Optional<T> next();
  }

  static <T> void forEach(Collection<T> items, int atOnce, Job<T> job) throws IOException {
    Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
    if (!items.isEmpty()) {
      drain(() -> Optional.ofNullable(waiting.poll()), Math.min(atOnce, items.size()), job);
    }
  }

  /** Each thread works until the source gives it no further item. */
  static <T> void drain(Source<T> source, int atOnce, Job<T> job) throws IOException {
    ExecutorService threads = Executors.newFixedThreadPool(atOnce);
    AtomicBoolean hasFailed = new AtomicBoolean();
    List<Future<?>> results = new ArrayList<>();
    Callable<Void> work =
        () -> {
          boolean isDone = false;
          try {
            while (!isDone) {
              Optional<T> item = hasFailed.get() ? Optional.empty() : source.next();
              if (item.isPresent()) {
                job.run(item.get());
              }
              isDone = item.isEmpty();
            }
          } finally {
            hasFailed.compareAndSet(false, !isDone);
          }
          return null;
        };
    for (int i = 0; i < atOnce; i++) {
      results.add(threads.submit(work));
    }
    threads.shutdown();
    Throwable first = null;
    for (Future<?> result : results) {
      try {
        result.get();
      } catch (ExecutionException e) {
        first = first == null ? e.getCause() : first;
      } catch (InterruptedException e) {
        threads.shutdownNow();
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
    }
    if (first instanceof IOException problem) {
      throw problem;
    }
    if (first instanceof RuntimeException bug) {
      throw bug;
    }
    if (first != null) {
      throw (Error) first;
    }
  }
}
