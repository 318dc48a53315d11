package org.logdiff.analysis.evidence.replica.walk;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Passes on the numbered results of several threads in order. It keeps only those that arrive
 * before their turn, so its memory does not grow with the log.
 */
final class InOrder<T> {
  private final Consumer<T> taker;
  private final Map<Integer, T> early = new HashMap<>();
  private int next;

  InOrder(Consumer<T> taker) {
    this.taker = taker;
  }

  synchronized void done(int number, T result) {
    early.put(number, result);
    for (T due = early.remove(next); due != null; due = early.remove(next)) {
      taker.accept(due);
      next++;
    }
  }
}
