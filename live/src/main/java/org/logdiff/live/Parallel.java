package org.logdiff.live;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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

  static <T> void forEach(Collection<T> items, int atOnce, Job<T> job) throws IOException {
    ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, atOnce));
    AtomicBoolean hasFailed = new AtomicBoolean();
    List<Future<?>> results = new ArrayList<>();
    for (T item : items) {
      results.add(
          threads.submit(
              () -> {
                boolean isDone = hasFailed.get();
                try {
                  if (!isDone) {
                    job.run(item);
                    isDone = true;
                  }
                } finally {
                  hasFailed.compareAndSet(false, !isDone);
                }
                return null;
              }));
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
