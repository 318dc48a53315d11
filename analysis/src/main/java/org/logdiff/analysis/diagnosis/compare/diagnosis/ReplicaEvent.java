package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;

/** What happened to a replica according to a {@link Cause}, with the offsets and producers. */
public interface ReplicaEvent {
  /**
   * @param replica the name of the replica that the event happened to
   */
  CauseWords words(String replica, Difference difference, PartitionContext context);

  /** Keys whose events have equal forms are reported as one loss, so a form has no offsets. */
  default Object form() {
    return getClass();
  }

  /** Keys with equal results share one finding. Empty if each key gets a finding of its own. */
  default Optional<Object> sharedFinding(int replica) {
    return Optional.empty();
  }

  /** Whether the topic's settings speak against the event, so that a dispute lists it last. */
  default boolean isAgainstSettings() {
    return false;
  }

  /** The key was deleted, so a replica that has the value is wrong. */
  interface Deletion extends ReplicaEvent {}

  /** The key was not deleted, so a replica that lacks the value is wrong. */
  interface Loss extends ReplicaEvent {

    /** Whether the event explains the loss even if the logs have no gap for a removed record. */
    default boolean explainsLossWithoutGap() {
      return true;
    }
  }

  /** The difference exists only under the outcome that is assumed for some transaction. */
  interface WrongAssumption extends ReplicaEvent {}
}
