package org.logdiff.analysis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.check.start.BrokerBatches.Batch;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.snapshot.ProducerEntry;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * The open transactions while a broker loads a log: of the producers' state, only they can make it
 * fail. Source: {@code ProducerAppendInfo.appendDataBatch}, {@code
 * ProducerStateManager.completeTxn}, Kafka 4.0.2.
 */
final class BrokerProducers {
  private final Map<Long, Long> firstOffsets = new HashMap<>();

  /** Kafka keeps them by first offset, so of two that claim the same one it forgets one. */
  private final Set<Long> ongoing = new HashSet<>();

  /** The snapshot that says that a producer's transaction is open, where the log has not. */
  private final Map<Long, Path> claimedBy = new HashMap<>();

  static BrokerProducers of(ProducerSnapshot snapshot, Path file) {
    BrokerProducers producers = new BrokerProducers();
    for (ProducerEntry entry : snapshot.producerEntries()) {
      if (entry.hasOpenTransaction()) {
        producers.begin(entry.producerId(), entry.currentTxnFirstOffset());
        producers.claimedBy.put(entry.producerId(), file);
      }
    }
    return producers;
  }

  /** As it is after a snapshot was taken and read again. */
  BrokerProducers copy() {
    BrokerProducers copy = new BrokerProducers();
    firstOffsets.forEach(copy::begin);
    copy.claimedBy.putAll(claimedBy);
    return copy;
  }

  /**
   * @return false for Kafka's InvalidRecordException, at which recovery stops
   */
  boolean append(Batch batch, BrokerBatches batches) throws IOException, LoadFailure {
    RecordBatchHeader header = batch.header();
    if (batch.isLegacy() || !header.hasProducerId()) {
      return true;
    }
    long producerId = header.producerId();
    Long first = firstOffsets.get(producerId);
    if (header.isControl()) {
      if (header.recordsCount() == 0) {
        return true;
      }
      if (!batches.isEndMarker(batch)) {
        return false;
      }
      if (first != null && !ongoing.remove(first)) {
        throw failure(
            batch,
            batches,
            first,
            "ends it after another producer's transaction that began at the same offset");
      }
      firstOffsets.remove(producerId);
      claimedBy.remove(producerId);
    } else if (first != null && !header.isTransactional()) {
      throw failure(batch, batches, first, "writes outside that transaction");
    } else if (first == null && header.isTransactional()) {
      begin(producerId, header.baseOffset());
    }
    return true;
  }

  private void begin(long producerId, long firstOffset) {
    firstOffsets.put(producerId, firstOffset);
    ongoing.add(firstOffset);
  }

  private LoadFailure failure(Batch batch, BrokerBatches batches, long first, String does) {
    Path snapshot = claimedBy.get(batch.header().producerId());
    return new LoadFailure(
        snapshot == null ? Hazard.Cause.UNREADABLE_BATCH : Hazard.Cause.FATAL_PRODUCER_SNAPSHOT,
        snapshot == null ? batches.path() : snapshot,
        "according to it, producer %d has a transaction open since offset %d, but at offset %d %s"
            .formatted(batch.header().producerId(), first, batch.header().baseOffset(), does));
  }
}
