package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.OffsetRange;

/** The ranges of offsets in which one replica has no batch, and lacks values that others have. */
public final class EmptyRanges {

  private static final int MOST_RANGES = 16;

  /** One such range. It reaches down to the replica's previous batch. */
  public static final class Range {
    private final long goesOnAt;

    /** The base offset of the segment with that offset. */
    private final long nextSegmentOffset;

    /** The lowest offset at which a value was found to be missing. */
    private long firstOffset;

    private KeyRecord last;
    private long keys;

    /** Whether a value is missing here that no cleaner can have removed. */
    boolean hasProvenLoss;

    private boolean hasPlainValue;

    private Range(long firstOffset, long goesOnAt, long nextSegmentOffset) {
      this.firstOffset = firstOffset;
      this.goesOnAt = goesOnAt;
      this.nextSegmentOffset = nextSegmentOffset;
    }

    /** The next offset that the replica has. */
    public long goesOnAt() {
      return goesOnAt;
    }

    /** The latest of the missing values. What rules a cause out for it does so for the range. */
    public KeyRecord last() {
      return last;
    }

    public long keys() {
      return keys;
    }

    /**
     * Whether the range can be a whole file, or the end of one, that the cleaner has not merged.
     */
    public boolean endsWithSegment() {
      return nextSegmentOffset > firstOffset;
    }
  }

  private final Replica replica;
  private final LongPredicate isInRun;
  private final BatchLocator locator = new BatchLocator();
  private final NavigableMap<Long, Range> byEnd = new TreeMap<>();

  /** Null until they are asked for. */
  private List<OffsetRange> gapsBetweenSegments;

  /** Whether a value is missing from a batch that the replica has. */
  private boolean lacksPlainValueInBatch;

  private boolean hasProvenLoss;
  private long allKeys;

  /**
   * @param isInRun whether an offset is in one of the replica's {@code LackedRuns}
   */
  EmptyRanges(Replica replica, LongPredicate isInRun) {
    this.replica = replica;
    this.isInRun = isInRun;
  }

  /** Notes that the replica lacks a value, which stands for so many keys. */
  void add(KeyRecord value, long keys, boolean isProvenLoss) throws IOException {
    allKeys += keys;
    if (isScattered() && !isProvenLoss && !isInRun.test(value.offset())) {
      return;
    }
    hasProvenLoss |= isProvenLoss;
    Optional<Range> around = around(value.offset());
    lacksPlainValueInBatch |= around.isEmpty() && !value.isTransactional();
    around.ifPresent(range -> {
      byEnd.put(range.goesOnAt, range);
      range.firstOffset = Math.min(range.firstOffset, value.offset());
      range.last = range.last == null || range.last.offset() < value.offset() ? value : range.last;
      range.keys += keys;
      range.hasProvenLoss |= isProvenLoss;
      range.hasPlainValue |= !value.isTransactional();
    });
  }

  /**
   * The range whose loss would explain a missing value. Outside a run of values, one lost file must
   * explain all that the replica lacks, unless each range still ends with a segment, or the loss is
   * proven.
   */
  Optional<Range> explaining(KeyRecord value) throws IOException {
    if (isInRun.test(value.offset())) {
      return around(value.offset()).filter(range -> range.last != null);
    }
    if (isScattered() && !hasProvenLoss) {
      return Optional.empty();
    }
    Optional<Range> own = around(value.offset());
    if (own.filter(range -> range.hasProvenLoss).isPresent()) {
      return own;
    }
    List<Range> counted = isScattered() ? List.of() : counted();
    if (counted.isEmpty()) {
      return Optional.empty();
    }
    if (counted.size() > 1) {
      return own.filter(
          range -> range.last != null && counted.stream().allMatch(Range::endsWithSegment));
    }
    Range only = counted.get(0);
    return Optional.of(only)
        .filter(any ->
            own.equals(Optional.of(only))
                || (value.isTransactional() && value.offset() > only.firstOffset));
  }

  /** Whether this replica has a range with the same last value and end as another replica's. */
  boolean hasRangeLike(Range other) {
    Range own = byEnd.get(other.goesOnAt);
    return own != null && own.last.offset() == other.last.offset();
  }

  /**
   * Whether deletions would rarely leave such a range. Applications often delete their oldest keys
   * first, and a short run among many scattered values is a coincidence.
   */
  boolean standsOut(Range range) throws IOException {
    return !isAtLogStart(range) && (!isScattered() || 2 * range.keys > allKeys);
  }

  /** Whether no loss of a few files explains the missing values. The log is then not read again. */
  private boolean isScattered() {
    return lacksPlainValueInBatch || byEnd.size() > MOST_RANGES;
  }

  /**
   * If an ABORT marker is lost and its entry in the transaction index is not, the cleaner takes the
   * producer's later batches for aborted too ({@code CleanedTransactionMetadata.onBatchRead}, Kafka
   * 4.4.0). So transactional values can be missing above a lost range.
   */
  private List<Range> counted() {

    List<Range> plain = byEnd.values().stream().filter(each -> each.hasPlainValue).toList();
    return plain.isEmpty() ? List.copyOf(byEnd.values()) : plain;
  }

  /** Whether the replica can have lost so many records above an offset without a restart. */
  boolean hasGapBetweenSegments(long above, long records) throws IOException {
    if (gapsBetweenSegments == null) {
      gapsBetweenSegments = replica.gapsBetweenSegments();
    }
    return gapsBetweenSegments.stream()
        .anyMatch(gap -> gap.last() > above && gap.count() >= records);
  }

  /** Whether the replica has no batch below the range, in a segment that begins below it. */
  boolean isAtLogStart(Range range) throws IOException {
    return !range.endsWithSegment()
        && locator
            .firstEndingAtOrAbove(replica, replica.logStartOffset())
            .filter(first -> first.header().baseOffset() < range.firstOffset)
            .isEmpty();
  }

  /** Empty if a batch covers the offset. */
  private Optional<Range> around(long offset) throws IOException {
    Map.Entry<Long, Range> known = byEnd.higherEntry(offset);
    if (known != null && known.getValue().firstOffset <= offset) {
      return Optional.of(known.getValue());
    }
    if (locator.holding(replica, offset).isPresent()) {
      return Optional.empty();
    }
    Optional<BatchLocator.Located> next = locator.firstAbove(replica, offset);
    long goesOnAt = next.map(batch -> batch.header().baseOffset()).orElse(replica.logEndOffset());
    long segmentOffset =
        replica.inventory().has(EvidenceKind.SEGMENT_BORDERS)
            ? replica.segments().get(replica.segmentOf(goesOnAt)).baseOffset()
            : -1;
    return Optional.of(byEnd.getOrDefault(goesOnAt, new Range(offset, goesOnAt, segmentOffset)));
  }
}
