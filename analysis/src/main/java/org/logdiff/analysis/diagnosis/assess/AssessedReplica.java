package org.logdiff.analysis.diagnosis.assess;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;

/**
 * One replica, with the states that the assessment has given it.
 *
 * @param directory where it was read, which may be a copy; null if it was not
 * @param logEndOffset null if unknown
 * @param states at least one
 */
public record AssessedReplica(
    Broker broker, Path directory, Long logEndOffset, Set<ReplicaState> states) {
  public String name() {
    return broker.name();
  }

  /** The gravest of its states. */
  public ReplicaState state() {
    return Collections.min(states);
  }

  public boolean is(ReplicaState state) {
    return states.contains(state);
  }

  /** Strimzi's brokers have their log dirs at /var/lib/kafka/data[-N]/kafka-logNODE_ID. */
  boolean isInStrimziVolume(SlimCopies copies) {
    return directory != null
        && copies
            .originalOf(directory)
            .toAbsolutePath()
            .normalize()
            .toString()
            .matches(".*/data(-\\d+)?/kafka-log" + broker.nodeId() + "/[^/]+");
  }

  /** Whether it lacks something, at least by the most likely cause. */
  public boolean lacksSomething() {
    return is(ReplicaState.WRONG) || is(ReplicaState.PROBABLY_WRONG);
  }
}
