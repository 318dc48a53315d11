package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A transactional data batch, on all replicas together.
 *
 * @param mask replicas that have it, even emptied
 * @param reducedMask of these, those on which some of its records are gone
 * @param lastTimestamp milliseconds
 */
public record DataRange(
    long firstOffset, long lastOffset, int mask, int reducedMask, long lastTimestamp) {

  /** Replicas that have any of some batches. */
  static int holders(List<DataRange> data) {
    int holders = 0;
    for (int i = 0; i < data.size(); i++) {
      holders |= data.get(i).mask;
    }
    return holders;
  }

  /** Some batches of one producer epoch, in order, as an alignment is asked about them. */
  public static ProducerBatch asOneBatch(short epoch, List<DataRange> data) {
    DataRange first = data.get(0);
    DataRange last = data.get(data.size() - 1);
    return ProducerBatch.alone(
        epoch,
        new OffsetRange(first.firstOffset, last.lastOffset),
        first.lastTimestamp,
        last.lastTimestamp);
  }
}
