package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.CleanedPastHighWatermark;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.DivergedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.LostRange;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedAbort;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedCommit;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.OtherOutcome;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.RestoredReplica;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.SkippedMarker;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.SkippedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TombstoneMissedByAll;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TruncatedAbort;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TruncatedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.UncleanElection;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.UncommittedRecordKept;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.ValueRemovedAsAborted;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;

/**
 * What happened to a replica according to a {@link Cause}, with the offsets and producers. The
 * events are sealed, so the compiler names each place that must say what a new one means.
 */
public sealed interface ReplicaEvent
    permits Doubt, ReplicaEvent.Deletion, ReplicaEvent.Loss, ReplicaEvent.WrongAssumption {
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
  sealed interface Deletion extends ReplicaEvent
      permits MissedCommit.WithRecords,
          MissedCommit.WithoutRecords,
          MissedCommit.WithoutTrace,
          MissedTombstone.AtRisk,
          MissedTombstone.Existing,
          MissedTombstone.Removed,
          RestoredReplica.Event,
          SkippedTombstone.Event,
          TombstoneMissedByAll.Event,
          TruncatedTombstone.Event {}

  /** The key was not deleted, so a replica that lacks the value is wrong. */
  sealed interface Loss extends ReplicaEvent
      permits CleanedPastHighWatermark.Event,
          DivergedTombstone.Event,
          LostRange.Event,
          LostRange.Unexplained,
          MissedAbort.Event,
          SkippedMarker.Event,
          UncleanElection.Event,
          UncommittedRecordKept.Event,
          ValueRemovedAsAborted.Event {

    /** Whether the event explains the loss even if the logs have no gap for a removed record. */
    default boolean explainsLossWithoutGap() {
      return true;
    }
  }

  /** The difference exists only under the outcome that is assumed for some transaction. */
  sealed interface WrongAssumption extends ReplicaEvent
      permits OtherOutcome.Event, TruncatedAbort.Event {}
}
