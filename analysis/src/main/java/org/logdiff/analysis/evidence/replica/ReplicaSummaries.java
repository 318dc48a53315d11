package org.logdiff.analysis.evidence.replica;

import java.nio.file.Path;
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

  /** The summary of a replica whose log was not read. */
  public static ReplicaSummary withoutOffsets(String name, Path directory, Integer nodeId) {
    return new ReplicaSummary(
        name, directory, nodeId, null, null, null, null, null, 0, 0, 0, null, null);
  }

  /**
   * Returns the same summary under another name and directory. This is not a method of the record,
   * because the compiler lets a class call its own deprecated constructors without a warning.
   */
  public static ReplicaSummary renamed(ReplicaSummary replica, String name, Path directory) {
    return new ReplicaSummary(
        name,
        directory,
        replica.nodeId(),
        replica.logStartOffset(),
        replica.logEndOffset(),
        replica.highWatermark(),
        replica.lastStableOffset(),
        replica.cleanedTo(),
        replica.segments(),
        replica.bytes(),
        replica.damagedBytes(),
        replica.beyondStable(),
        replica.remoteStartOffset());
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
