package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * A pass over one chunk that counts the records that some replicas serve and others lack.
 * Transaction markers do not count, because no consumer gets them.
 */
public final class LackedRecords extends QuietScan {
  /** Which replicas have some records, and which lack them. Bit r stands for replica r. */
  public record Split(int holders, int lacking) {}

  /** A number of records, with the lowest and the highest of their offsets. */
  public record Count(long records, long firstOffset, long lastOffset) {
    public Count plus(Count other) {
      return new Count(
          records + other.records,
          Math.min(firstOffset, other.firstOffset),
          Math.max(lastOffset, other.lastOffset));
    }
  }

  private final List<ReplicaRange> ranges;
  private final int judged;
  private final boolean isOnlyKeyless;
  private final Predicate<SegmentCursor> isCommitted;
  private final Map<Split, Count> counts = new HashMap<>();
  private long askedOffset = -1;
  private boolean answer;

  /**
   * @param judged the replicas whose gaps count
   * @param isOnlyKeyless whether to count only the records without a key
   * @param isCommitted asked about transactional batches
   */
  public LackedRecords(
      List<ReplicaRange> ranges,
      int judged,
      boolean isOnlyKeyless,
      Predicate<SegmentCursor> isCommitted) {
    this.ranges = ranges;
    this.judged = judged;
    this.isOnlyKeyless = isOnlyKeyless;
    this.isCommitted = isCommitted;
  }

  public Map<Split, Count> counts() {
    return counts;
  }

  @Override
  public boolean takesSameContentAsEqual() {
    return true;
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    return DifferenceScan.isLackedBySome(mask, first, alignment);
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    int lacking = covering(alignment.lacking(mask, offset) & judged, offset);
    int holders = lacking == 0 ? 0 : covering(mask, offset);
    ReplicaCursor first = alignment.cursor(Alignment.lowestOf(mask));
    if (holders != 0 && !(isOnlyKeyless && first.records().hasKey()) && isServed(first.span())) {
      counts.merge(new Split(holders, lacking), new Count(1, offset, offset), Count::plus);
    }
  }

  private int covering(int mask, long offset) {
    int covering = 0;
    for (int rest = mask; rest != 0; rest &= rest - 1) {
      ReplicaRange range = ranges.get(Alignment.lowestOf(rest));
      if (range.covers(offset) && !range.mayHide(offset, offset)) {
        covering |= Integer.lowestOneBit(rest);
      }
    }
    return covering;
  }

  private boolean isServed(SegmentCursor batch) {
    if (batch.baseOffset() != askedOffset) {
      askedOffset = batch.baseOffset();
      answer = !batch.isControl() && (!batch.isTransactional() || isCommitted.test(batch));
    }
    return answer;
  }
}
