package org.logdiff.analysis.advice.plan;

/**
 * A start, a stop or a wait that a step needs. Most have no command, because each site runs its
 * brokers in its own way.
 */
public record Operation(Type type, Nodes nodes) {
  /** A step has each type at most once. The names are public in the JSON, and never change. */
  public enum Type {
    /** Until a later operation starts the node. */
    KEEP_STOPPED,
    /** With a clean shutdown, if the node runs. */
    STOP,
    /** With {@code logdiff start}, whose plan comes first unless the start is safe. */
    SIMULATE_START,
    START,
    /** One node after the other, as they are listed. */
    START_IN_ORDER,
    /** When {@code logdiff start} ends with exit status 0, or else when its own plan says so. */
    START_WHEN_SAFE,
    /** Until at least one of the nodes runs. */
    WAIT_UNTIL_RUNNING,
    WAIT_UNTIL_IN_ISR,
    WAIT_UNTIL_OUT_OF_ISR_AND_ELR,
    /** Until the broker has deleted its directories of the step's partitions. */
    WAIT_UNTIL_DIRECTORY_DROPPED,
    /** Until the quorum has a leader, and lists the node as an observer without lag. */
    WAIT_UNTIL_OBSERVER;

    Operation of(Nodes nodes) {
      return new Operation(this, nodes);
    }
  }

  public boolean starts() {
    return type == Type.START || type == Type.START_IN_ORDER || type == Type.START_WHEN_SAFE;
  }
}
