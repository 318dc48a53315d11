package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Broker;

/**
 * The nodes that a part of a step is for.
 *
 * @param brokers empty unless the scope is {@link Scope#LISTED}
 */
public record Nodes(Scope scope, List<Broker> brokers) {
  public static final Nodes ALL = new Nodes(Scope.ALL, List.of());
  public static final Nodes REPLICAS = new Nodes(Scope.REPLICAS, List.of());
  public static final Nodes RUNNING = new Nodes(Scope.RUNNING, List.of());
  public static final Nodes STOPPED = new Nodes(Scope.STOPPED, List.of());
  public static final Nodes STOPPED_AND_NOT_KEPT = new Nodes(Scope.STOPPED_AND_NOT_KEPT, List.of());

  /** The evidence does not always show which nodes there are, or which of them run. */
  public enum Scope {
    LISTED,
    /** Every broker and controller. */
    ALL,
    /** Every broker that has a replica of the step's partitions or topic. */
    REPLICAS,
    /** The brokers that are not running at the time. */
    STOPPED,
    /** The same, without the brokers that the plan keeps stopped. */
    STOPPED_AND_NOT_KEPT,
    /** The brokers that are running at the time. */
    RUNNING
  }

  public Nodes {
    brokers = List.copyOf(brokers);
  }

  /** Whether the other nodes are surely among these. */
  boolean include(Nodes other) {
    return switch (scope) {
      case ALL -> true;
      case REPLICAS -> other.scope == Scope.REPLICAS || other.scope == Scope.LISTED;
      case LISTED -> other.scope == Scope.LISTED && brokers.containsAll(other.brokers);
      case STOPPED, STOPPED_AND_NOT_KEPT, RUNNING -> equals(other);
    };
  }

  public static Nodes of(Broker broker) {
    return of(List.of(broker));
  }

  public static Nodes of(List<Broker> brokers) {
    return new Nodes(Scope.LISTED, brokers);
  }
}
