package org.logdiff.analysis.evidence.witness.copy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SegmentPath;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * The offsets and files for which the copy of one replica cannot vouch, because the log cleaner may
 * have worked while the files were copied one by one. The cleaner replaces all files of a closed
 * segment, and merges segments ({@code UnifiedLog.replaceSegments}, Kafka 4.4.0).
 *
 * @param replacedBelow the segments that begin below this offset can have indexes of another pass
 *     than their log
 * @param skipped the gaps between segments. The cleaner can have merged a segment from there into
 *     one that was already copied
 * @param laterPass after such a pass, the segments need not be those of any one moment
 * @param merged the base offsets of the segments whose indexes are certainly of a later pass
 */
public record CopyLimits(
    long replacedBelow, List<OffsetRange> skipped, LaterPass laterPass, List<Long> merged) {
  /** Of a stopped broker, an idle partition, and files that logdiff has read from their broker. */
  public static final CopyLimits NONE = new CopyLimits(0, List.of(), LaterPass.NO_SIGN, List.of());

  /** A broker writes its high watermark checkpoint every five seconds. */
  private static final long STILL_WRITTEN_MS = 15_000;

  /** What speaks for a pass of the cleaner while the segments were copied. */
  public enum LaterPass {
    NO_SIGN,
    /** The segments are of one moment, but the checkpoints were read later. */
    AFTER_SEGMENTS,
    /** The log was being written, and had rolled less than one round of copying before. */
    POSSIBLE,
    /** The cleaner's checkpoint is beyond the copy, or a merged segment lies beside its parts. */
    SHOWN
  }

  /**
   * @param isCompacted by the settings, as far as they are known
   */
  public static CopyLimits of(Replica replica, boolean isCompacted, List<Replica> all)
      throws IOException {
    if (isCompacted || replica.cleanedTo().isPresent()) {
      return ofCompacted(replica);
    }
    if (all.stream().noneMatch(other -> other.cleanedTo().isPresent())) {
      return NONE;
    }
    // This replica has no checkpoint of the cleaner, but a first pass can have changed its files.
    CopyLimits own = ofCompacted(replica);
    return own.laterPass() == LaterPass.SHOWN
        ? own
        : new CopyLimits(own.replacedBelow(), List.of(), LaterPass.NO_SIGN, List.of());
  }

  private static CopyLimits ofCompacted(Replica replica) throws IOException {
    if (replica.copy().reason() == BrokerCopy.Reason.COLLECTED_RUNNING
        && replica.highWatermark().orElse(0) > replica.logEndOffset()) {
      return new CopyLimits(0, List.of(), LaterPass.AFTER_SEGMENTS, List.of());
    }
    if (!replica.copy().mayHaveRun() || replica.copy().wasSeenRunning()) {
      return NONE;
    }
    boolean isPassed = Copying.mayExplainCleanerOffset(replica) || hasCleanerRemovedLogEnd(replica);
    long idleMs =
        replica.highWatermark().orElse(0) > replica.logEndOffset() ? 0 : Copying.idleMs(replica);
    if (!isPassed && idleMs > BrokerCopy.ONE_COPYING_MS) {
      return NONE;
    }
    Segment last = replica.segments().get(replica.segments().size() - 1);
    long replacedBelow = isPassed ? Long.MAX_VALUE : last.baseOffset();
    List<Long> merged = new ArrayList<>();
    boolean overlaps = false;
    for (Segment segment : replica.segments()) {
      if (segment.baseOffset() < replacedBelow && hasTimeIndexOfMergedSegment(replica, segment)) {
        merged.add(segment.baseOffset());
      }
      overlaps |= LogEnd.of(segment) > segment.extent().nextBaseOffset();
    }
    return new CopyLimits(
        replacedBelow,
        replica.gapsBetweenSegments(),
        isPassed || !merged.isEmpty() || overlaps
            ? LaterPass.SHOWN
            : idleMs <= STILL_WRITTEN_MS
                    && hasRolledRecently(replica, last)
                    && (idleMs >= 0 || isLastSegmentCompacted(replica, 0))
                ? LaterPass.POSSIBLE
                : LaterPass.NO_SIGN,
        merged);
  }

  /** The log was read after the high watermark checkpoint, and yet ends below it. */
  private static boolean hasCleanerRemovedLogEnd(Replica replica) throws IOException {
    return replica.copy().wasRunning()
        && replica.highWatermark().orElse(0) > replica.logEndOffset()
        && Copying.ofCheckpointAhead(replica, OffsetCheckpoint.Kind.HIGH_WATERMARK)
            == Copying.RULED_OUT
        && isLastSegmentCompacted(replica, 0);
  }

  /**
   * Whether offsets are missing in the last segment. A cleaner leaves the active segment alone. So
   * that segment has rolled after the directory was listed, unless the broker has fetched it from a
   * compacted log. The offsets of a damaged batch do not count as missing.
   */
  private static boolean isLastSegmentCompacted(Replica replica, long fromOffset)
      throws IOException {
    long baseOffset = replica.segments().get(replica.segments().size() - 1).baseOffset();
    long next = Math.max(fromOffset, baseOffset);
    long nextPosition = next == baseOffset ? 0 : Long.MAX_VALUE;
    Batches batches = new Batches(replica, next);
    for (SegmentCursor batch = batches.next(); batch != null; batch = batches.next()) {
      if (batch.position() <= nextPosition && next + batch.recordsCount() <= batch.lastOffset()) {
        return true;
      }
      nextPosition = batch.position() + batch.length();
      next = batch.lastOffset() + 1;
    }
    return false;
  }

  private static boolean hasRolledRecently(Replica replica, Segment active) throws IOException {
    BatchLocator locator = new BatchLocator();
    Optional<BatchLocator.Located> first =
        locator.firstEndingAtOrAbove(replica, active.baseOffset());
    Optional<BatchLocator.Located> last = locator.holding(replica, replica.logEndOffset() - 1);
    return first.isEmpty()
        || last.isEmpty()
        || last.get().header().maxTimestamp() - first.get().header().maxTimestamp()
            < BrokerCopy.ONE_COPYING_MS;
  }

  /**
   * Damage does not give the last entry the offset and the timestamp of a later segment's batch.
   */
  private static boolean hasTimeIndexOfMergedSegment(Replica replica, Segment segment)
      throws IOException {
    Optional<TimeIndexEntry> last = lastTimeEntry(replica, segment);
    long offset = last.map(entry -> entry.offset(segment.baseOffset())).orElse(-1L);
    return offset >= segment.extent().nextBaseOffset()
        && new BatchLocator()
            .holding(replica, offset)
            .filter(batch -> batch.header().maxTimestamp() == last.orElseThrow().timestamp())
            .isPresent();
  }

  /** Empty too if the file is preallocated. */
  private static Optional<TimeIndexEntry> lastTimeEntry(Replica replica, Segment segment) {
    try {
      return TimeIndex.lastEntry(
          replica.view(), SegmentPath.of(segment, LogFileName.Kind.TIME_INDEX));
    } catch (IOException e) {
      return Optional.empty(); // the checks report a file that is missing or cannot be read
    }
  }

  /** Otherwise the checkpoint can be of a pass that came after the segments were copied. */
  public boolean vouchesForCleanerCheckpoint() {
    return laterPass == LaterPass.NO_SIGN;
  }

  /** Whether the files may show a pass beyond an offset that came after the log end was copied. */
  public boolean mayBeCleanedLater(Replica replica, long offset) throws IOException {
    return !vouchesForCleanerCheckpoint()
        && (replica.cleanedTo().orElse(0) > offset || isLastSegmentCompacted(replica, offset));
  }

  /** Whether the indexes of a segment can be of another pass than the logs that they describe. */
  public boolean mayBeReplaced(Replica replica, long baseOffset) throws IOException {
    return baseOffset < replacedBelow || hasCompactedEnd(replica);
  }

  /**
   * Whether a file is the offset index or the time index of a last segment that has rolled during
   * the copy, so that the cleaner can have replaced it. A running broker trims these two files only
   * when it rolls ({@code LogSegment.onBecomeInactiveSegment}).
   */
  public boolean hasRolledDuringCopy(Replica replica, Path index) throws IOException {
    Segment last = replica.segments().get(replica.segments().size() - 1);
    Path times = SegmentPath.of(last, LogFileName.Kind.TIME_INDEX);
    return !equals(NONE)
        && (index.equals(times)
            || index.equals(SegmentPath.of(last, LogFileName.Kind.OFFSET_INDEX)))
        && (last.index().filter(entries -> entries.preallocatedCount() == 0).isPresent()
            || lastTimeEntry(replica, last).isPresent()
            || isLastSegmentCompacted(replica, 0));
  }

  /** Whether the log was being written, and its last segment is compacted. */
  public boolean hasCompactedEnd(Replica replica) throws IOException {
    return laterPass == LaterPass.POSSIBLE && isLastSegmentCompacted(replica, 0);
  }

  /** Whether the copy can have skipped the segment with one of some offsets. */
  public boolean maySkip(OffsetRange offsets) {
    return skipped.stream()
        .anyMatch(gap -> gap.first() <= offsets.last() && offsets.first() <= gap.last());
  }
}
