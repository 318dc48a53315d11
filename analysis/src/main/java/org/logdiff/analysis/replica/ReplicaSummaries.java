package org.logdiff.analysis.replica;

import java.util.OptionalLong;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.ReplicaSummary;

/** Creates the summary of a replica, for the reports of all commands. */
public final class ReplicaSummaries {
  private ReplicaSummaries() {}

  /**
   * Combines what the replica's files state with what a pass over its log has found.
   *
   * @param beyondStable null if the last stable offset is the log end offset, or nothing was
   *     counted
   */
  public static ReplicaSummary of(
      Replica replica, long lastStableOffset, long damagedBytes, BeyondStable beyondStable) {
    return new ReplicaSummary(
        replica.name(),
        replica.directory(),
        replica.nodeId().orElse(null),
        replica.logStartOffset(),
        replica.logEndOffset(),
        orNull(replica.highWatermark()),
        lastStableOffset,
        orNull(replica.cleanedTo()),
        replica.segments().size(),
        replica.originalBytes(),
        damagedBytes,
        beyondStable,
        orNull(replica.remoteStartOffset()));
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
