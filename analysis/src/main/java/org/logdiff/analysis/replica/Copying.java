package org.logdiff.analysis.replica;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;

/**
 * Whether the copying explains that two files of a replica disagree. Each file of a running broker
 * is copied at its own moment.
 */
public enum Copying {
  EXPLAINS,
  /** The files fit both a running broker and a crash. */
  MAY_EXPLAIN,
  RULED_OUT;

  /** An archive keeps only whole seconds. */
  private static final long SAME_TIME_MS = 1_000;

  /** For a checkpoint of the log dir that names an offset beyond the log end. */
  public static Copying ofCheckpointAhead(Replica replica, OffsetCheckpoint.Kind kind)
      throws IOException {
    // logdiff itself reads the checkpoints before the logs.
    return replica.copy().reason() == BrokerCopy.Reason.READ_IN_PLACE
        ? RULED_OUT
        : ofFileAhead(replica, replica.directory().resolveSibling(kind.fileName()));
  }

  /**
   * For any file that names such an offset. A log that was written after that file cannot have been
   * copied before it.
   */
  public static Copying ofFileAhead(Replica replica, Path file) throws IOException {
    if (replica.copy().hasFileTimes() || replica.inventory().has(EvidenceKind.FILE_TIMES)) {
      DirectoryEntry log =
          replica
              .view()
              .describe(replica.segments().get(replica.segments().size() - 1).log().path());
      DirectoryEntry other = replica.view().describe(file);
      if (!replica.copy().wasSeenRunning()
          && log != null
          && other != null
          && log.lastModifiedMs() > other.lastModifiedMs() + SAME_TIME_MS) {
        return RULED_OUT;
      }
    }
    return of(replica.copy());
  }

  /** For a difference that any running broker can cause. */
  public static Copying of(BrokerCopy copy) {
    return copy.wasRunning() ? EXPLAINS : copy.mayHaveRun() ? MAY_EXPLAIN : RULED_OUT;
  }
}
