package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.List;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Offsets at which no replica has a record: the places where a removed one can have been. Offsets
 * of empty control batches are not among them, since a marker was there.
 */
public final class RecordGaps {
  private static final int KEPT = 1 << 20;
  private static final int LISTED_OF_ALL_KEYS = 100_000;
  private static final int MOST_PER_KEY = 1000;
  private static final int FEWEST_PER_KEY = 8;

  private final int listedPerKey;

  private final OffsetRanges gaps = OffsetRanges.coveringAll(KEPT);

  private final long lowestOffset;
  private final MarkerPlaces markers = new MarkerPlaces();
  private long next = Long.MIN_VALUE;

  /**
   * @param lowestOffset gaps below do not matter
   */
  public RecordGaps(long lowestOffset, int keys) {
    listedPerKey =
        Math.max(FEWEST_PER_KEY, Math.min(MOST_PER_KEY, LISTED_OF_ALL_KEYS / Math.max(1, keys)));
    this.lowestOffset = lowestOffset;
  }

  /** Takes the next chunk's gaps. */
  public void take(DetailScan scan) {
    markers.addAll(scan.markersBefore);
    if (scan.firstPresent() != Long.MIN_VALUE) {
      addUpTo(scan.firstPresent());
      gaps.addAll(scan.recordGaps);
      next = scan.nextOffset();
    }
    markers.addAll(scan.markersAfter);
  }

  /**
   * To be called after the last chunk.
   *
   * @param end the highest log end offset; a log may end beyond its last record
   */
  public void finish(long end) {
    addUpTo(end);
  }

  private void addUpTo(long end) {
    long from = Math.max(next, lowestOffset);
    if (next != Long.MIN_VALUE && from < end) {
      markers.addGap(from, end - 1, gaps);
    } else {
      markers.takeBelow(end);
    }
  }

  /** Whether it is known that there is no gap from one offset to another, both inclusive. */
  public boolean areAbsent(long from, long to) {
    return from >= lowestOffset && within(from, to, 1).isEmpty();
  }

  /** The gaps from one offset to another, both inclusive, of which so many are told apart. */
  public CandidateOffsets within(long from, long to, int most) {
    return from > to ? CandidateOffsets.NONE : gaps.candidates(from, to, most);
  }

  /**
   * How many gaps to tell apart for a tombstone: fewer with many keys, so that a report grows with
   * the keys alone.
   */
  public int listedPerKey() {
    return listedPerKey;
  }

  /** Beyond a million gaps, the last range also covers the records between the remaining ones. */
  public OffsetRanges all() {
    return gaps;
  }

  /** The last so many gaps below an offset. */
  public List<OffsetRange> lastBelow(long offset, int most) {
    return gaps.lastBelow(offset, most);
  }
}
