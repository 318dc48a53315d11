package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.privacy.Shown;

/**
 * A segment whose intact batches go on beyond the base offset of the next segment. A damaged base
 * offset of a batch looks similar, but does not continue the batch before it.
 *
 * @param offsets that both segments cover
 */
public record SegmentOverlap(Segment earlier, Segment later, OffsetRange offsets) {

  /** Reads a whole segment only if its last batch lies beyond the next segment's base offset. */
  public static List<SegmentOverlap> allIn(Replica replica) throws IOException {
    List<SegmentOverlap> all = new ArrayList<>();
    for (int i = 0; i + 1 < replica.segments().size(); i++) {
      after(replica, i).ifPresent(all::add);
    }
    return all;
  }

  /** The overlap that explains damage of a segment, if the scan has found batches out of order. */
  public static Optional<SegmentOverlap> behind(Replica replica, Path log, Damage damage)
      throws IOException {
    for (int i = 0; damage.kind() == DamageKind.ORDER && i < replica.segments().size(); i++) {
      if (replica.segments().get(i).log().path().equals(log)) {
        boolean isLast = i + 1 == replica.segments().size();
        Optional<SegmentOverlap> own = isLast ? Optional.empty() : after(replica, i);
        return own.isPresent() || i == 0 ? own : after(replica, i - 1);
      }
    }
    return Optional.empty();
  }

  private static Optional<SegmentOverlap> after(Replica replica, int number) throws IOException {
    Segment earlier = replica.segments().get(number);
    Segment later = replica.segments().get(number + 1);
    long end = LogEnd.of(earlier);
    if (end <= later.baseOffset()) {
      return Optional.empty();
    }
    Optional<RecordBatchHeader> repeated = new BatchLocator().headerAt(later, 0);
    SegmentCursor spans = new SegmentCursor();
    spans.open(earlier.log(), earlier.baseOffset());
    long expected = earlier.baseOffset();
    while (spans.next() == SpanKind.BATCH) {
      if (spans.nextOffset() > later.baseOffset()) {
        return spans.baseOffset() == expected
                || repeated.equals(Optional.of(spans.header()))
                || spans.next() == SpanKind.BATCH
            ? Optional.of(
                new SegmentOverlap(earlier, later, new OffsetRange(later.baseOffset(), end - 1)))
            : Optional.empty();
      }
      expected = spans.nextOffset();
    }
    return Optional.empty();
  }

  /** Whether the later segment is a file without any bytes. */
  public boolean isLaterEmpty() {
    return later.sizeBytes() == 0;
  }

  public static final String EFFECT =
      "a fetch can skip records or return them twice, and followers reject offsets that go backwards";

  public String inWords() {
    return "the segments %s and %s overlap at offsets %d to %d%s"
        .formatted(
            Shown.fileName(earlier.log().path()),
            Shown.fileName(later.log().path()),
            offsets.first(),
            offsets.last(),
            isLaterEmpty() ? ", and the second is empty" : "");
  }
}
