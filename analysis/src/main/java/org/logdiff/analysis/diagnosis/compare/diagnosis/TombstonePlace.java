package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.CommonAssumptions;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsence;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.privacy.Shown;

/**
 * Where a tombstone was that nobody holds any more (docs/internals/semantics.md, section 6).
 *
 * <p>Candidates are the gaps above every record of the key and above the value's batch, up to the
 * end of the witness. They are narrowed, in this order:
 *
 * <ol>
 *   <li>A {@code .log.deleted} segment that still has it: observed. Not if its producer's next end,
 *       there or in a log, is no COMMIT that fits.
 *   <li>The first snapshot of P off a segment boundary, above the value and below the log end:
 *       there P's log ended when it was cut off; what it never received lies there or above. Used
 *       only if candidates remain and that stop seems to be the outage's, for a broker keeps only
 *       the last such snapshot. A last stop that all replicas share does not count.
 *   <li>The offsets that P can have fetched in the outages that the brokers' text logs show.
 * </ol>
 *
 * <p>The last two are assumptions. One is made only if the simulation shows it right at least 19
 * times in 20 ({@code HintsTest}).
 *
 * <p>One candidate left: that is the offset. Else the set is given; at most 1,000 ranges, of which
 * the last covers all others if there are more. Then the finding says so, and no offset is taken
 * for exact ({@code CandidateOffsets}).
 *
 * <p>The offsets of the value's own batch are no candidates, because a batch is replicated whole.
 * They remain if the log has no other gap, so that this rule never rules out a cause. The last stop
 * counts only if the ISR's history has one absence that fits. The text logs do not count if a gap
 * in them can hide another outage, or a copy from a replica with the same loss.
 *
 * @param possible all candidates, before an assumption narrows them
 * @param within candidates within the log of the replica that lost it
 * @param beyond candidates at or past its log end
 * @param offset the only one, or the only one under the assumptions; empty if several remain
 * @param assumptions that narrowed the candidates or chose among them
 */
public record TombstonePlace(
    CandidateOffsets possible,
    CandidateOffsets within,
    CandidateOffsets beyond,
    OptionalLong offset,
    List<String> assumptions,
    List<Step> steps,
    Replica.SnapshotAt cutOff) {

  /** Whether some candidates are not told apart. */
  public boolean isCut() {
    return within.isCut() || beyond.isCut();
  }

  /** All candidates, smallest first. */
  public List<OffsetRange> candidates() {
    List<OffsetRange> all = new ArrayList<>(within.ranges());
    all.addAll(beyond.ranges());
    return all;
  }

  /**
   * Finds the candidates.
   *
   * @param replica that still has the value
   * @param orphan the value's record
   * @param above the highest offset at which any replica has a record of the key that counts, or
   *     the last offset of the value's batch if that is higher
   * @param undecided offsets of tombstones of the key in transactions without a proven outcome
   * @param isCutOffUnclear whether the replica's last stop may be another than that of the outage
   * @param end offset up to which the witness, which lacks the key, holds the log; exclusive
   */
  static TombstonePlace find(
      Replica replica,
      KeyRecord orphan,
      long above,
      long replicaEnd,
      long end,
      List<Long> undecided,
      TombstoneGaps gaps,
      boolean isCutOffUnclear,
      List<LoggedAbsence> logged) {
    List<Step> steps = new ArrayList<>();
    List<String> assumptions = new ArrayList<>();
    long from = above + 1;
    CandidateOffsets all = gaps.within(from, end - 1);
    CandidateOffsets possible = all;
    if (!all.isEmpty()) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "no replica has a record at "
                  + Offsets.text(all)
                  + "; the tombstone was at one of these offsets",
              "section 6"));
    }
    Replica.SnapshotAt cutOff =
        isCutOffUnclear ? null : cutOff(replica, orphan.offset(), replicaEnd);
    if (cutOff != null) {
      CandidateOffsets narrowed = gaps.within(Math.max(above + 1, cutOff.offset()), end - 1);
      if (!narrowed.isEmpty() && !narrowed.equals(all)) {
        all = narrowed;
        from = Math.max(from, cutOff.offset());
        steps.add(
            new Step(
                Confidence.INFERRED,
                replica.name()
                    + " went offline with log end offset "
                    + cutOff.offset()
                    + ", so what it missed is at or above that offset",
                "section 6"));
        assumptions.add(
            replica.name()
                + CommonAssumptions.WENT_OFFLINE_AT
                + cutOff.offset()
                + " ("
                + Shown.fileName(cutOff.file())
                + ")");
      }
    }
    long below = Math.min(replicaEnd, end);
    if (!logged.isEmpty()
        && logged.stream().noneMatch(LoggedAbsence::isMadeAnew)
        && replicaEnd >= end) {
      long firstOffset = logged.stream().mapToLong(LoggedAbsence::firstOffset).min().orElseThrow();
      long endOffset = logged.stream().mapToLong(LoggedAbsence::endOffset).max().orElseThrow();
      CandidateOffsets narrowed =
          gaps.within(Math.max(from, firstOffset), Math.min(end, endOffset) - 1);
      if (!narrowed.isEmpty() && !narrowed.equals(all)) {
        all = narrowed;
        from = Math.max(from, firstOffset);
        below = Math.min(below, endOffset);
        steps.add(
            new Step(
                Confidence.INFERRED,
                "by the brokers' logs"
                    + logged.get(0).places()
                    + ", "
                    + replica.name()
                    + " can have fetched only "
                    + Offsets.text(all)
                    + " of these while it was out of the ISR",
                "5.8"));
        assumptions.add(replica.name() + CommonAssumptions.MISSED_IN_LOGGED_OUTAGE);
      }
    }
    CandidateOffsets within = gaps.within(from, below - 1);
    CandidateOffsets beyond = gaps.within(Math.max(from, replicaEnd), end - 1);
    OptionalLong offset = all.only();
    if (undecided.isEmpty()) {
      return new TombstonePlace(possible, within, beyond, offset, assumptions, steps, cutOff);
    }
    steps.add(
        new Step(
            Confidence.OBSERVED,
            "the key has a tombstone at offset "
                + undecided.stream().map(Object::toString).collect(Collectors.joining(", "))
                + ", in a transaction whose outcome is not proven; if that was committed, this is the"
                + " missed tombstone",
            "5.1 f, section 6"));
    return new TombstonePlace(
        withEach(possible, undecided),
        withEach(within, undecided.stream().filter(u -> u < replicaEnd).toList()),
        withEach(beyond, undecided.stream().filter(u -> u >= replicaEnd).toList()),
        offset.isPresent() || !all.isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(undecided.get(undecided.size() - 1)),
        assumptions,
        steps,
        cutOff);
  }

  private static CandidateOffsets withEach(CandidateOffsets candidates, List<Long> offsets) {
    List<OffsetRange> all = new ArrayList<>(candidates.ranges());
    offsets.forEach(offset -> all.add(new OffsetRange(offset, offset)));
    all.sort(Comparator.comparingLong(OffsetRange::first));
    return new CandidateOffsets(OffsetRanges.of(all).toList(), candidates.isCut());
  }

  /**
   * The first snapshot above an offset that does not lie on a segment's boundary: a broker writes
   * one where the log ends when it stops, or when it starts again after a crash. The one at the log
   * end is the last stop, after which nothing was missed.
   */
  private static Replica.SnapshotAt cutOff(Replica replica, long above, long end) {
    for (Replica.SnapshotAt snapshot : replica.snapshots()) {
      boolean isBoundary = replica.isSegmentBase(snapshot.offset());
      if (!isBoundary && snapshot.offset() > above && snapshot.offset() < end) {
        return snapshot;
      }
    }
    return null;
  }
}
