package org.logdiff.analysis.check;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.ReplacedSegmentDoubt;
import org.logdiff.analysis.replica.Copying;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.replica.walk.BatchLocator;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * Revises the findings about a segment's indexes if the log cleaner may have replaced that segment
 * while its files were copied. The copy then has the log of one version and indexes of the other.
 */
final class ReplacedSegments {
  static final ReplacedSegments NONE = new ReplacedSegments(Map.of());

  private final Map<Long, Copying> byBaseOffset;

  private ReplacedSegments(Map<Long, Copying> byBaseOffset) {
    this.byBaseOffset = byBaseOffset;
  }

  /**
   * @param isCompacted by the settings, as far as they are known
   */
  static ReplacedSegments of(Replica replica, boolean isCompacted) throws IOException {
    Map<Long, Copying> byBaseOffset = new HashMap<>();
    for (Segment segment : replica.segments()) {
      if (Copying.mayHaveOverlappedCleaning(replica, segment, isCompacted)) {
        byBaseOffset.put(
            segment.baseOffset(),
            hasTimeIndexOfMergedSegment(replica, segment) ? Copying.EXPLAINS : Copying.MAY_EXPLAIN);
      }
    }
    return new ReplacedSegments(byBaseOffset);
  }

  /**
   * Damage does not give the last entry the offset and the timestamp of a later segment's batch.
   */
  private static boolean hasTimeIndexOfMergedSegment(Replica replica, Segment segment)
      throws IOException {
    Optional<TimeIndexEntry> last;
    try {
      last =
          TimeIndex.lastEntry(replica.view(), SegmentPath.of(segment, LogFileName.Kind.TIME_INDEX));
    } catch (IOException e) {
      return false; // the checks report a file that is missing or cannot be read
    }
    long offset = last.map(entry -> entry.offset(segment.baseOffset())).orElse(-1L);
    return offset >= segment.extent().nextBaseOffset()
        && new BatchLocator()
            .holding(replica, offset)
            .filter(batch -> batch.header().maxTimestamp() == last.orElseThrow().timestamp())
            .isPresent();
  }

  /** Empty if the copying explains the finding. */
  Optional<Finding> revised(Finding finding) {
    if (!KindTable.comparesIndexWithLog(finding)) {
      return Optional.of(finding);
    }
    String file = finding.exhibits().get(0).file().getFileName().toString();
    long baseOffset = LogFileName.parse(file).offset().orElseThrow();
    return switch (byBaseOffset.getOrDefault(baseOffset, Copying.RULED_OUT)) {
      case EXPLAINS -> Optional.empty();
      case MAY_EXPLAIN -> Optional.of(ReplacedSegmentDoubt.addedTo(finding));
      case RULED_OUT -> Optional.of(finding);
    };
  }

  /** If the broker was down, its own files do not belong together, so that must be asked. */
  List<NotExamined> notesOn(Replica replica) {
    boolean wasRunning = replica.copy().wasRunning();
    return replica.segments().stream()
        .filter(segment -> byBaseOffset.get(segment.baseOffset()) == Copying.EXPLAINS)
        .map(
            segment ->
                new NotExamined(
                    replica.name(),
                    "the indexes of the segment at " + segment.baseOffset(),
                    wasRunning
                        ? "the log cleaner replaced that segment while its files were copied"
                        : "they are of a later pass of the log cleaner than its log, as in a copy of a running broker. Give --brokers-were running, or --brokers-were down",
                    !wasRunning))
        .toList();
  }
}
