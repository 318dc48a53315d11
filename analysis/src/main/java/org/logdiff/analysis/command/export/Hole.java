package org.logdiff.analysis.command.export;

import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Offsets at which a log should have batches and has none that can be read. In a compacted log some
 * of them may have had no record any more.
 *
 * @param lastOffset inclusive; below the first if only bytes are in the way
 * @param isEndKnown false at the end of the log, if nothing says how far it went
 * @param mayHoldMarker false if it is proven that no COMMIT or ABORT was there
 * @param position where the damage begins in the file
 * @param lengthBytes of the damage; 0 if batches are missing altogether
 */
public record Hole(
    Kind kind,
    long firstOffset,
    long lastOffset,
    boolean isEndKnown,
    boolean mayHoldMarker,
    Path file,
    long position,
    long lengthBytes,
    String why)
    implements Piece {

  /** Why nothing can be read. */
  public enum Kind {
    DAMAGED,
    MISSING,
    /** Intact, but too large or of a later Kafka. */
    NOT_READ,
    /** The replica that fills the hole has compacted these offsets away. */
    COMPACTED
  }

  public long offsetCount() {
    return Math.max(0, lastOffset - firstOffset + 1);
  }

  /** Whether records may be gone by it. */
  public boolean isLoss() {
    return kind != Kind.COMPACTED && (offsetCount() > 0 || !isEndKnown);
  }

  /** Its line in a balance; empty if only bytes are in the way. */
  Optional<Entry> entry(Path directory) {
    return offsetCount() == 0
        ? Optional.empty()
        : Optional.of(
            new Entry(
                new OffsetRange(firstOffset, lastOffset),
                Location.NOWHERE,
                directory,
                kind == Kind.COMPACTED ? Reason.COMPACTED : Reason.UNREADABLE,
                why));
  }

  public Hole part(Kind partKind, long first, long last) {
    return new Hole(partKind, first, last, true, mayHoldMarker, file, position, lengthBytes, why);
  }
}
