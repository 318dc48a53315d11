package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.command.export.GivenReplica;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.IntactBatch;
import org.logdiff.analysis.command.export.LogOutcomes;
import org.logdiff.analysis.command.export.LogWalk;
import org.logdiff.analysis.command.export.LostMarkers;
import org.logdiff.analysis.command.export.OtherReplica;
import org.logdiff.analysis.command.export.Piece;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/** What a salvaged log would be with some replicas to fill its holes; nothing is written yet. */
final class Draft {
  final GivenReplica given;
  final List<OtherReplica> donors;
  final LogOutcomes outcomes;
  final LostMarkers markers;
  final EpochRepairs epochs;
  final List<Hole> holes = new ArrayList<>();
  final OffsetRanges lost = OffsetRanges.firstOf(Integer.MAX_VALUE);
  final List<NotExamined> doubts;
  final List<OffsetRange> innerGaps;

  /** The offset after the last batch or hole. */
  long endOffset;

  /** Whether a donor has changed anything. */
  boolean isFilled;

  Draft(GivenReplica given, List<OtherReplica> donors, LostMarkers markers, boolean mustEndAll)
      throws IOException {
    this.given = given;
    this.donors = List.copyOf(donors);
    this.markers = markers;
    epochs = new EpochRepairs(given.replica().leaderEpochs());
    LogWalk own = new LogWalk(given, true);
    Piece.Source log = filled(own).notingLosses(lost);
    outcomes = LogOutcomes.of(given, () -> noted(log.next()), markers, mustEndAll);
    epochs.end();
    innerGaps = own.innerGaps();
    doubts = own.doubts(!given.segments().isBeyondAllCommitted(endOffset));
  }

  private Piece noted(Piece piece) {
    if (piece instanceof IntactBatch batch) {
      epochs.take(batch.header);
      isFilled |= batch.filledFrom != null;
    } else if (piece instanceof Hole hole) {
      holes.add(hole);
      isFilled |= hole.kind() == Hole.Kind.COMPACTED;
    }
    endOffset = piece == null ? endOffset : Math.max(endOffset, piece.lastOffset() + 1);
    return piece;
  }

  boolean hasUnknownEnd() {
    return holes.stream().anyMatch(hole -> !hole.isEndKnown());
  }

  Piece.Source walk() {
    return filled(new LogWalk(given, true));
  }

  private Piece.Source filled(Piece.Source own) {
    Piece.Source log = own;
    for (OtherReplica donor : donors) {
      log = new FilledWalk(log, donor);
    }
    return log;
  }

  /** Whether it would have a record at an offset, but for compaction. */
  boolean covers(long offset) {
    return offset >= given.replica().logStartOffset()
        && offset < endOffset
        && !lost.intersects(offset, offset);
  }
}
