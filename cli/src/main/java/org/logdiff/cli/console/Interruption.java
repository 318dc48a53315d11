package org.logdiff.cli.console;

/** The user's wish that the running command ends. Asked for by one thread, heeded by others. */
public final class Interruption {
  private volatile boolean requested;
  private volatile boolean satisfied;
  private volatile boolean isHeapExhausted;

  /** Thrown where a command heeds the wish. */
  public static final class Interrupted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Interrupted() {
      super("interrupted");
    }
  }

  public void request() {
    requested = true;
  }

  /** Nobody reads on: a command may end, and has done what was asked. */
  public void satisfy() {
    satisfied = true;
  }

  /** Whether the garbage collector takes nearly all the time, and frees next to nothing. */
  public void setHeapExhausted(boolean isExhausted) {
    isHeapExhausted = isExhausted;
  }

  /** Before the next command. */
  public void clear() {
    requested = false;
    satisfied = false;
  }

  /** Whether nobody waits for more results. */
  public boolean isEnough() {
    return requested || satisfied;
  }

  public boolean isRequested() {
    return requested;
  }

  /**
   * Goes on, or not.
   *
   * @throws Interrupted if the user has asked for an end
   * @throws OutOfMemoryError if the heap is exhausted
   */
  public void check() {
    if (isHeapExhausted) {
      throw new OutOfMemoryError("the garbage collector makes no progress");
    }
    if (requested) {
      throw new Interrupted();
    }
  }
}
