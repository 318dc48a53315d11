package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.diagnosis.transaction.ProducerReplay;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * The producer state that a broker has of a log once it has loaded it: the newest snapshot above
 * the log start and up to the log end, and every batch from there on. One entry for each producer
 * in it.
 *
 * <p>A broker that has been running may know more: a producer that a cleaner has since taken all
 * batches of. It keeps those for its periodic snapshots, so that they are in the newest snapshot
 * unless they came after it.
 *
 * <p>Source: {@code UnifiedLog.rebuildProducerState}, Kafka 4.4.0.
 */
public final class ProducerStates {
  private final ProducerReplay producers = new ProducerReplay();

  private ProducerStates() {}

  /**
   * Replays a log.
   *
   * @param loadedAtMs what is expired then is not taken from the snapshot
   * @throws IOException if the medium fails
   */
  static ProducerStates of(Replica replica, long expirationMs, long loadedAtMs) throws IOException {
    ProducerStates states = new ProducerStates();
    Optional<Replica.SnapshotAt> snapshot = replica.snapshotAtStart();
    snapshot.stream()
        .flatMap(loaded -> loaded.state().producerEntries().stream())
        .map(ProducerState::new)
        .filter(state -> !isExpired(state, loadedAtMs, expirationMs))
        .forEach(states.producers::load);
    states.replay(
        replica, snapshot.map(Replica.SnapshotAt::offset).orElse(replica.logStartOffset()));
    return states;
  }

  /**
   * An open transaction.
   *
   * @param lastTimestampMs of the producer's last batch
   */
  public record Open(long producerId, long firstOffset, long lastTimestampMs) {}

  /** The oldest open transaction; empty without one. */
  public Optional<Open> firstOpen() {
    return producers
        .open()
        .map(state -> new Open(state.producerId(), state.openFirstOffset(), state.timestampMs()))
        .min(Comparator.comparingLong(Open::firstOffset));
  }

  /**
   * Those that are not expired: with an open transaction, or with a timestamp late enough.
   *
   * @param expirationMs {@code producer.id.expiration.ms}
   */
  public Map<Long, ActiveProducer> active(long nowMs, long expirationMs) {
    Map<Long, ActiveProducer> active = new HashMap<>();
    for (ProducerState state : producers.all()) {
      if (!isExpired(state, nowMs, expirationMs)) {
        active.put(state.producerId(), new ActiveProducer(state.lastOffset(), state.epoch()));
      }
    }
    return active;
  }

  private static boolean isExpired(ProducerState state, long nowMs, long expirationMs) {
    return !state.isOpen() && nowMs - state.timestampMs() >= expirationMs;
  }

  private void replay(Replica replica, long fromOffset) throws IOException {
    if (fromOffset >= replica.logEndOffset()) {
      return;
    }
    SegmentCursor batches = SegmentCursor.ofHeaders();
    for (int s = replica.segmentOf(fromOffset); s < replica.segments().size(); s++) {
      Segment segment = replica.segments().get(s);
      batches.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
        if (kind == SpanKind.BATCH
            && batches.lastOffset() >= fromOffset
            && batches.producerId() >= 0) {
          // A broker makes an entry even for an empty control batch.
          producers.register(batches.producerId());
          producers.add(batches, ProducerEvents.kindOf(batches));
        }
      }
    }
  }
}
