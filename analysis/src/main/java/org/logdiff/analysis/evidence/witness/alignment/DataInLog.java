package org.logdiff.analysis.evidence.witness.alignment;

import java.util.List;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Some data of one producer epoch, and all that is known of its place in the partition.
 *
 * @param markerBeforeMs the time of a COMMIT of the data's epoch below the data; -1 for none
 * @param batches the producer's batches around the data, and the data itself
 */
public record DataInLog(
    ProducerBatch data, long markerBeforeMs, List<ProducerBatch> batches, LeaderChanges changes) {
  /** Data whose neighbours are not looked at. A timestamp is -1 if unknown. */
  public static DataInLog alone(long markerBeforeMs, short epoch, long firstMs, long lastMs) {
    ProducerBatch data = ProducerBatch.alone(epoch, new OffsetRange(0, 0), firstMs, lastMs);
    return new DataInLog(data, markerBeforeMs, List.of(data), LeaderChanges.UNKNOWN);
  }
}
