package org.logdiff.brokers.drill;

/**
 * Something that goes wrong with broker 1. A mishap knows its cause and the runbook's entry for its
 * symptom, and never the cure. {@link Mishaps} lists them.
 */
interface Mishap {
  /** Takes a topic that no other will do for, before the other mishap chooses its own. */
  default void reserve(Scene scene) {}

  /** The first phase. A mishap that needs running brokers starts them. */
  default void whileRunning(Scene scene) throws Exception {}

  default boolean leavesPeerStopped() {
    return false;
  }

  /** The second phase: broker 1 is stopped, and broker 2 runs if there is one. */
  default void whileStopped(Scene scene) throws Exception {}

  /**
   * Goes by the runbook's entry for the symptom. Afterwards the operator in any case asks whether a
   * broker that is still stopped may be started.
   */
  default void respond(Scene scene, Operator operator) throws Exception {}

  /** Checks what the advice has promised besides the records. All brokers run. */
  default void verify(Scene scene) throws Exception {}
}
