package org.logdiff.analysis.command.key;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.format.internal.OffsetCommitRecord;

/** The steps between a group's commits for one partition that may have been a reset. */
public final class CommitTrail {
  private static final int MOST_KEPT = 3;

  /** Twice the default of auto.commit.interval.ms. */
  private static final long PAUSE_MS = 10_000;

  /**
   * Two commits in a row.
   *
   * @param tombstone the one between them, if there is any
   */
  public record Step(OffsetCommitRecord from, OffsetCommitRecord to, Optional<Write> tombstone) {
    private long offsets() {
      return to.offset() - from.offset();
    }

    private long pauseMs() {
      return to.commitTimestampMs() - from.commitTimestampMs();
    }
  }

  private final List<Step> breaks = new ArrayList<>();
  private Step widest;
  private Step slowest;
  private long nextWidestOffsets;
  private OffsetCommitRecord last;
  private Write tombstone;
  private long lastRecordOffset = -1;
  private long records;

  /** A transactional commit does not replace a commit with a later record. */
  void add(Write write) {
    if (write.offset() < lastRecordOffset) {
      return;
    }
    lastRecordOffset = write.offset();
    records++;
    if (write.isTombstone()) {
      tombstone = tombstone == null ? write : tombstone;
      return;
    }
    if (last != null) {
      note(new Step(last, write.commit(), Optional.ofNullable(tombstone)));
    }
    last = write.commit();
    tombstone = null;
  }

  private void note(Step step) {
    if (step.offsets() < 0 || (step.offsets() > 0 && step.tombstone().isPresent())) {
      breaks.add(step);
      if (breaks.size() > MOST_KEPT) {
        breaks.remove(0);
      }
    } else if (step.offsets() > 0) {
      nextWidestOffsets =
          Math.max(
              nextWidestOffsets, widest == null ? 0 : Math.min(widest.offsets(), step.offsets()));
      widest = widest == null || step.offsets() >= widest.offsets() ? step : widest;
      slowest = slowest == null || step.pauseMs() >= slowest.pauseMs() ? step : slowest;
    }
  }

  /** Of two replicas' trails, the later one, or else the one that is compacted less. */
  CommitTrail orFuller(CommitTrail other) {
    return other.lastRecordOffset > lastRecordOffset
            || (other.lastRecordOffset == lastRecordOffset && other.records > records)
        ? other
        : this;
  }

  /** Empty if compaction has left only a tombstone. */
  public Optional<OffsetCommitRecord> last() {
    return Optional.ofNullable(last);
  }

  /**
   * The latest first. Retention overtakes the old commits of every group, so a step across the log
   * start counts only if it is the widest, or ends the longest pause.
   */
  List<Step> resets(long logStartOffset) {
    return Stream.concat(
            breaks.stream(),
            Stream.of(widest, slowest)
                .filter(step ->
                    step != null
                        && (step.offsets() > nextWidestOffsets || step.pauseMs() >= PAUSE_MS)
                        && step.from().offset() < logStartOffset
                        && logStartOffset <= step.to().offset()))
        .distinct()
        .sorted(Comparator.comparingLong(step -> -step.to().commitTimestampMs()))
        .toList();
  }
}
