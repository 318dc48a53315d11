package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.TailCase;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.privacy.Shown;

/**
 * Damage in a compacted log. The cleaner verifies no checksum, and computes a new one for each
 * batch that it rewrites. Source: {@code MemoryRecords.filterTo}, Kafka 4.4.0.
 */
public final class LogDamage {
  /** What the cleaner does with damage, as whole sentences. */
  public static final String OUTLOOK =
      "A pass either fails there, or can rewrite the batch with a new checksum, which hides the damage from consumers. Pause compaction until the replica is repaired.";

  private LogDamage() {}

  /**
   * Verifies every batch, also in the clean part, which each pass rewrites too.
   *
   * @return the first damage, as a sentence
   */
  static Optional<String> firstIn(Replica replica) throws IOException {
    SegmentCursor batches = new SegmentCursor();
    int active = replica.segments().size() - 1;
    for (int s = replica.segmentOf(replica.logStartOffset()); s <= active; s++) {
      Segment segment = replica.segments().get(s);
      batches.open(segment.log(), segment.baseOffset());
      long offset = segment.baseOffset();
      for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
        if (kind == SpanKind.DAMAGED
            && !batches.hasOffsetOverflow()
            && !(s == active && isBeingWritten(batches, offset, replica))) {
          return Optional.of(
              "The log is damaged from offset %d, in %s (%s)."
                  .formatted(offset, Shown.fileName(segment.log().path()), batches.damage()));
        }
        offset = batches.expectedOffset();
      }
    }
    return Optional.empty();
  }

  /** The last batch of a running or killed broker may be incomplete. */
  private static boolean isBeingWritten(SegmentCursor span, long offset, Replica replica) {
    return offset >= replica.logEndOffset()
        && TailCase.of(replica.lastStop(), offset, span.damage().kind()).isTorn();
  }
}
