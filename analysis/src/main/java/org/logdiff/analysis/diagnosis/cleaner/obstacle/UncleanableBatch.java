package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.privacy.Shown;

/**
 * What a cleaner cannot get past between its first dirty offset and the active segment.
 *
 * <p>Damage makes a broker take the partition for uncleanable. A batch larger than {@code
 * max.message.bytes} did up to 1.1 (KAFKA-6834); from 2.0 on the cleaner lets its buffer grow:
 * {@code Cleaner.growBuffersOrFail}.
 *
 * @param isDamaged else it is too large
 * @param observation what is there
 */
public record UncleanableBatch(boolean isDamaged, String observation) {
  /** The buffer also grew up to the broker's {@code message.max.bytes}, by default this. */
  private static final long OLD_BROKERS_LIMIT_BYTES = 1_000_012;

  /**
   * The first damage, or else the first batch that is too large.
   *
   * @param batches of headers only, or one that verifies checksums
   * @throws IOException if the medium fails
   */
  public static Optional<UncleanableBatch> of(
      Replica replica, ReplicaConfig config, SegmentCursor batches) throws IOException {
    ConfigValue limit = config.value(ConfigKey.MAX_MESSAGE_BYTES);
    boolean isBrokers = limit.setAs().equals("message.max.bytes");
    long largestBytes =
        Math.max(
            Math.max(limit.asLong(), isBrokers ? 0 : OLD_BROKERS_LIMIT_BYTES),
            config.longValue(ConfigKey.LOG_CLEANER_IO_BUFFER_SIZE)
                / Math.max(1, config.longValue(ConfigKey.LOG_CLEANER_THREADS))
                / 2);
    Optional<UncleanableBatch> tooLarge = Optional.empty();
    int active = replica.segments().size() - 1;
    for (int s = FirstDirty.segment(replica); s < active; s++) {
      Segment segment = replica.segments().get(s);
      batches.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
        if (kind == SpanKind.DAMAGED) {
          return Optional.of(damaged(replica, segment, batches));
        }
        boolean isBatch = kind == SpanKind.BATCH || kind == SpanKind.OVERSIZED;
        if (isBatch && tooLarge.isEmpty() && batches.length() > largestBytes) {
          tooLarge = Optional.of(tooLarge(batches.baseOffset(), batches.length(), largestBytes));
        }
      }
    }
    return tooLarge;
  }

  private static UncleanableBatch damaged(Replica replica, Segment segment, SegmentCursor span) {
    return new UncleanableBatch(
        true,
        Shown.fileName(segment.log().path())
            + " is damaged at position "
            + replica.originalPosition(segment.log().path(), span.position())
            + ": the cleaner marks a damaged partition as uncleanable");
  }

  private static UncleanableBatch tooLarge(long offset, long sizeBytes, long largestBytes) {
    return new UncleanableBatch(
        false,
        "the batch at "
            + offset
            + " has "
            + sizeBytes
            + " bytes, more than the "
            + largestBytes
            + " that a cleaner's buffer had up to Kafka 1.1: it stopped there (KAFKA-6834)");
  }
}
