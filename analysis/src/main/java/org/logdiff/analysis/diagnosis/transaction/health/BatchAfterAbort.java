package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;

/**
 * A producer's first open batch, if its timestamp suggests that it was on its way when the producer
 * aborted. A producer commits only when all batches are written. Kafka Streams and Flink pass on
 * the timestamps of their input, so this class only ever adds doubt.
 */
public final class BatchAfterAbort {
  private final List<ProducerBatch> batches;

  /** The index of the first open batch. */
  private final int first;

  private BatchAfterAbort(List<ProducerBatch> batches, int first) {
    this.batches = batches;
    this.first = first;
  }

  /**
   * @param batches the producer's last ones
   */
  public static Optional<BatchAfterAbort> among(List<ProducerBatch> batches, long firstOffset) {
    return IntStream.range(1, batches.size())
        .filter(index -> batches.get(index).firstOffset() == firstOffset)
        .filter(index ->
            batches.get(index - 1).type() == ProducerBatch.Type.ABORT
                && batches.get(index - 1).epoch() == batches.get(index).epoch())
        .mapToObj(index -> new BatchAfterAbort(batches, index))
        .findFirst()
        .filter(each -> each.isStampedBeforeAbort() && !each.mayBeRepeated());
  }

  /** Whether the batch is older than a transaction, even if the clocks differ a little. */
  boolean isOlderThan(long startMs) {
    return sentMs() < startMs - ClockSkew.ASSUMED_MS;
  }

  /**
   * Whether the batch precedes the ABORT by far more than any earlier batch precedes the marker
   * below it.
   *
   * @param laterLagMs the same lag of a later batch
   */
  boolean isUnusuallyEarly(long laterLagMs) {
    long usualMs =
        earlierData()
            .filter(index -> index > 0 && !batches.get(index - 1).isData())
            .mapToLong(index -> batches.get(index - 1).lastMs() - batches.get(index).firstMs())
            .reduce(laterLagMs, Math::max);
    return abortMs() - sentMs() > ClockSkew.CLOSE_MS + 2 * usualMs;
  }

  long abortMs() {
    return batches.get(first - 1).lastMs();
  }

  long sentMs() {
    return batches.get(first).firstMs();
  }

  /**
   * The longest time by which an earlier batch was older than its transaction.
   *
   * @param startMsOf the start of the transaction of the batch at an index
   */
  long usualLagMs(IntFunction<Optional<Long>> startMsOf) {
    return earlierData()
        .mapToLong(index ->
            startMsOf.apply(index).orElse(batches.get(index + 1).lastMs())
                - batches.get(index).firstMs())
        .reduce(0, Math::max);
  }

  private boolean isStampedBeforeAbort() {
    long beforeMs = abortMs() - sentMs();
    return 0 < beforeMs && beforeMs < InheritedLosses.LONGEST_TRANSACTION_MS;
  }

  /**
   * A job that repeats aborted records also repeats their timestamps. Compaction removes those
   * records.
   */
  private boolean mayBeRepeated() {
    return batches.get(first - 1).followsGap()
        || earlierData().anyMatch(index -> batches.get(index).lastMs() >= sentMs());
  }

  private IntStream earlierData() {
    return IntStream.range(0, first).filter(index -> batches.get(index).isData());
  }
}
