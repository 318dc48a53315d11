package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.format.layout.PartitionDirectory;

/** Shows how far a search through the replicas has come, and lets the user interrupt it. */
final class SearchProgress implements AutoCloseable {
  /** Most steps read less than this, and so never list the segments to learn their size. */
  private static final long BYTES_BETWEEN_UPDATES = 4L << 20;

  private final ShellSession session;
  private final boolean isBackward;
  private final ProgressLine line;

  SearchProgress(ShellSession session, boolean isBackward) {
    this.session = session;
    this.isBackward = isBackward;
    this.line = session.console().progress();
  }

  /**
   * The steps through one replica.
   *
   * @param found the offset of a match on another replica, beyond which nothing need be read
   */
  LogSteps steps(HeldReplica replica, Optional<Long> found) {
    return steps(replica, session.place(replica), found);
  }

  /** The steps through all segments of a replica, also if the user has entered one file. */
  LogSteps wholeLog(HeldReplica replica) {
    return steps(replica, replica.directory(), Optional.empty());
  }

  private LogSteps steps(HeldReplica replica, Path place, Optional<Long> found) {
    Reading reading = new Reading(replica, found);
    return new LogSteps(
        session.view(),
        place,
        () -> !reading.isBeyond && session.console().wantsResults(),
        reading);
  }

  @Override
  public void close() {
    line.close();
  }

  private final class Reading implements LogSteps.Reading {
    private final HeldReplica replica;
    private final Optional<Long> found;
    private boolean isBeyond;
    private long bytesRead;
    private long bytesShown;
    private long bytesTotal = -1;

    Reading(HeldReplica replica, Optional<Long> found) {
      this.replica = replica;
      this.found = found;
    }

    @Override
    public void passed(long offset, long bytes) {
      isBeyond = found.isPresent() && (isBackward ? offset <= found.get() : offset >= found.get());
      bytesRead += bytes;
      if (bytesRead - bytesShown >= BYTES_BETWEEN_UPDATES) {
        bytesTotal = bytesTotal < 0 ? bytesRead + bytesBeyond(offset) : bytesTotal;
        bytesShown = bytesRead;
        line.advanced(replica.broker(), bytesRead, Math.max(bytesRead, bytesTotal));
      }
    }

    /** An estimate, because it takes all offsets to need the same space. */
    private long bytesBeyond(long offset) {
      try {
        Optional<LogExtent> extent =
            LogExtent.of(session.view(), replica.directory(), OptionalLong.empty());
        long size =
            PartitionDirectory.list(session.view(), replica.directory()).stream()
                .flatMap(directory -> directory.segments().stream())
                .mapToLong(segment -> segment.log().sizeBytes())
                .sum();
        return extent.map(log -> (long) (size * shareBeyond(offset, log))).orElse(size);
      } catch (IOException e) {
        return 0; // the search reports what it cannot read
      }
    }

    private double shareBeyond(long offset, LogExtent log) {
      long end = found.orElse(isBackward ? log.startOffset() : log.endOffset());
      return Math.abs((double) end - offset) / Math.max(1, log.endOffset() - log.startOffset());
    }
  }
}
