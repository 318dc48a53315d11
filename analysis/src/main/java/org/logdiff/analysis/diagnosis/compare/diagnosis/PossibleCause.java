package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Optional;

/**
 * A cause that the evidence does not rule out for one difference.
 *
 * @param replica the replica that is wrong if this cause is the true one
 */
public record PossibleCause(int replica, Support support, ReplicaEvent event) {
  /** Whether the cause is likely enough to dispute a cause that blames the other side. */
  boolean isLikely() {
    return support != Support.POSSIBLE;
  }

  public boolean isLoss() {
    return event instanceof ReplicaEvent.Loss;
  }

  /** See {@link ReplicaEvent#sharedFinding}. */
  public Optional<Object> sharedFinding() {
    return event.sharedFinding(replica);
  }
}
