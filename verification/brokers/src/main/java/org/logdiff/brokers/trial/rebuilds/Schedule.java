package org.logdiff.brokers.trial.rebuilds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lets parts that run side by side share the outages of one cluster. When every part waits, the
 * earliest of the awaited events happens, and the parts that wait for that event go on.
 */
final class Schedule {
  interface Action {
    void run() throws Exception;
  }

  /** The parts of a phase run side by side, except in the phase {@link #ALONE}. */
  enum Phase {
    FIRST_OUTAGE,
    ALONE,
    UNCLEAN_ELECTION,
    OUTAGE_OF_SOURCE,
    OUTAGE_OF_BOTH_SOURCES,
    FOURTH_BROKER,
    PROGRAM_DIES,
    SPARE_DIES,
    SOURCE_DIES,
    REBUILT_BROKER_DIES,
    END
  }

  enum Moment {
    BEGINNING,
    BROKERS_LEAVE,
    BROKERS_RETURN
  }

  private record Waiter(Phase phase, Moment moment, Action event, CompletableFuture<Void> over) {}

  private static final Comparator<Waiter> IN_TIME =
      Comparator.comparing(Waiter::phase).thenComparing(Waiter::moment);

  private final List<Waiter> waiters = new ArrayList<>();
  private int parts;

  Schedule(int parts) {
    this.parts = parts;
  }

  /** Of the parts that wait for one moment, only the first has its event carried out. */
  void await(Phase phase, Moment moment, Action event) {
    Waiter waiter = new Waiter(phase, moment, event, new CompletableFuture<>());
    synchronized (this) {
      waiters.add(waiter);
      notifyAll();
    }
    waiter.over().join();
  }

  synchronized void endPart() {
    parts--;
    notifyAll();
  }

  /** Returns when all parts have ended. */
  void run() throws Exception {
    for (List<Waiter> next = next(); !next.isEmpty(); next = next()) {
      next.getFirst().event().run();
      next.forEach(waiter -> waiter.over().complete(null));
    }
  }

  private synchronized List<Waiter> next() throws InterruptedException {
    while (waiters.size() < parts) {
      wait();
    }
    waiters.sort(IN_TIME);
    List<Waiter> next =
        waiters.stream()
            .filter(each -> IN_TIME.compare(each, waiters.getFirst()) == 0)
            .limit(waiters.isEmpty() || waiters.getFirst().phase() == Phase.ALONE ? 1 : parts)
            .toList();
    waiters.removeAll(next);
    return next;
  }
}
