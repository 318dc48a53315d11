package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.Objects;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupStanding.Standing;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A group that had not reached a lost tombstone when the leader compacted it away. It keeps the
 * deleted values that it has read before, whichever replica served them.
 *
 * @param position the commit that shows it
 */
record UnreadTombstone(GroupPosition position, String why) {
  /**
   * @param beforeReturn the group's last commit before {@link WrongRecords#returnedMs}; null if
   *     none is left
   */
  static Optional<UnreadTombstone> of(
      WrongRecords records, GroupPosition beforeReturn, GroupPosition last) {
    Finding finding = records.finding();
    if (KindTable.of(finding).lack() != Lack.TOMBSTONE) {
      return Optional.empty();
    }
    OffsetRange possible =
        LossDetail.Offsets.possibleFor(finding)
            .map(LossDetail.Offsets::span)
            .orElse(new OffsetRange(records.firstOffset(), Long.MAX_VALUE - 1));
    long likeliest = Objects.requireNonNullElse(finding.offset(), possible.first());
    // On a busy topic the possible offsets reach nearly to the log end, where every group is.
    boolean keepsUp =
        beforeReturn != null
            && beforeReturn.offset() > likeliest
            && last.offset() - beforeReturn.offset() > possible.last() - last.offset();
    if (last.offset() <= possible.last() && !keepsUp) {
      // Only a tombstone that some replica still has is observed.
      String fate =
          finding.confidence() == Confidence.OBSERVED
              ? "only some replicas still have"
              : "no replica has any more. A rebuild does not help this group, but a new tombstone does";
      return Optional.of(
          new UnreadTombstone(
              last,
              (last.offset() <= likeliest ? "it has not" : "it may not have")
                  + " reached the tombstone, which "
                  + fate));
    }
    // The possible offsets can reach beyond the outage, so they alone do not count against a group
    // that was reading when the replica returned.
    return Optional.ofNullable(beforeReturn)
        .filter(position ->
            position.offset() <= likeliest
                || (position.offset() <= possible.last()
                    && position.atMs() < records.returnedMs() - Passage.FETCHED_AHEAD_MS))
        .map(position ->
            new UnreadTombstone(
                position,
                "no commit shows that it reached the tombstone before the leader compacted that away"));
  }

  /** Whether the group had passed the value at an offset by then. */
  boolean isAfter(long valueOffset) {
    return position.offset() > valueOffset;
  }

  Passage passage() {
    return new Passage(Standing.MAY_MISS_TOMBSTONE, null, position, why);
  }
}
