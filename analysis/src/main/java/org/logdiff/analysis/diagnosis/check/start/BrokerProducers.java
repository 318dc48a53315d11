package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.BrokerBatches.Batch;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerReplay;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.snapshot.ProducerEntry;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * Finds the batches at which a broker's replay of producer state fails while it loads a log. Only
 * open transactions can make it fail. Source: {@code ProducerAppendInfo.appendDataBatch}, {@code
 * ProducerStateManager.completeTxn}, Kafka 4.0.2.
 */
final class BrokerProducers {
  private final ProducerReplay replay = new ProducerReplay();

  /** The snapshot that says that a producer's transaction is open, where the log has not. */
  private final Map<Long, Path> claimedBy = new HashMap<>();

  static BrokerProducers of(ProducerSnapshot snapshot, Path file) {
    BrokerProducers producers = new BrokerProducers();
    for (ProducerEntry entry : snapshot.producerEntries()) {
      if (entry.hasOpenTransaction()) {
        producers.replay.load(new ProducerState(entry));
        producers.claimedBy.put(entry.producerId(), file);
      }
    }
    return producers;
  }

  /** As it is after a snapshot was taken and read again. */
  BrokerProducers copy() {
    BrokerProducers copy = new BrokerProducers();
    replay.open().map(ProducerState::copyOfTransaction).forEach(copy.replay::load);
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
    ProducerState state = replay.of(producerId);
    boolean isOpen = state != null && state.isOpen();
    if (header.isControl()) {
      if (header.recordsCount() == 0) {
        return true;
      }
      if (!batches.isEndMarker(batch)) {
        return false;
      }
      if (isOpen && !replay.openByFirstOffset().containsKey(state.openFirstOffset())) {
        throw failure(
            batch,
            batches,
            state.openFirstOffset(),
            "ends it after another producer's transaction that began at the same offset");
      }
      replay.forget(producerId);
      claimedBy.remove(producerId);
    } else if (header.isTransactional()) {
      replay.add(header, ProducerEvent.Kind.DATA, -1);
    } else if (isOpen) {
      throw failure(batch, batches, state.openFirstOffset(), "writes outside that transaction");
    }
    return true;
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
