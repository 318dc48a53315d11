package org.logdiff.analysis.command.export;

/** Lets threads that work on numbered parts at once deliver them in the order of the numbers. */
final class Turns {
  private long due;
  private boolean isBrokenOff;

  /** Returns once all earlier parts are delivered; false if one of them has failed. */
  synchronized boolean await(long number) {
    try {
      while (due < number && !isBrokenOff) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      breakOff();
    }
    return !isBrokenOff;
  }

  synchronized void pass() {
    due++;
    notifyAll();
  }

  synchronized void breakOff() {
    isBrokenOff = true;
    notifyAll();
  }
}
