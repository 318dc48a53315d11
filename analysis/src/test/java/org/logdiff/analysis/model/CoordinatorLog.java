package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.model.CoordinatorNote.State;

/**
 * Takes down what the transaction coordinator writes while a history goes on. Source: {@code
 * TransactionCoordinator} and {@code TransactionMetadata}, Kafka 4.0.2.
 */
final class CoordinatorLog {

  private final List<CoordinatorNote> notes = new ArrayList<>();
  private final Map<String, CoordinatorNote> latest = new HashMap<>();
  private long nextOffset;

  List<CoordinatorNote> notes() {
    return List.copyOf(notes);
  }

  /** InitProducerId, which keeps the clientTransactionVersion of the record before it. */
  void init(String name, ModelProducer producer, long nowMs) {
    int version = latest.containsKey(name) ? latest.get(name).clientTransactionVersion() : 0;
    note(name, producer.producerId, producer.epoch(), State.EMPTY, "", -1, version, nowMs);
  }

  /** The transaction is about to write to a topic. A new instance of a producer comes first. */
  void add(String name, ModelProducer producer, String topic, long nowMs) {
    CoordinatorNote last = latest.get(name);
    if (last != null && last.state() == State.ONGOING) {
      return;
    }
    if (last == null || last.producerEpoch() < producer.epoch()) {
      init(name, producer, nowMs);
    }
    int version = producer.kind.transactionVersion();
    note(name, producer.producerId, producer.epoch(), State.ONGOING, topic, nowMs, version, nowMs);
  }

  /**
   * The end is decided.
   *
   * @param version that of the client's request; the cluster's transaction.version if the
   *     coordinator aborts by itself, whatever the client speaks
   */
  void prepare(String name, short markerEpoch, Outcome outcome, int version, long nowMs) {
    CoordinatorNote last = latest.get(name);
    State state = outcome == Outcome.COMMIT ? State.PREPARE_COMMIT : State.PREPARE_ABORT;
    note(name, last.producerId(), markerEpoch, state, last.topic(), last.startMs(), version, nowMs);
  }

  /** All markers are written. */
  void complete(String name, long nowMs) {
    CoordinatorNote last = latest.get(name);
    note(
        name,
        last.producerId(),
        last.producerEpoch(),
        last.state() == State.PREPARE_COMMIT ? State.COMPLETE_COMMIT : State.COMPLETE_ABORT,
        "",
        last.startMs(),
        last.clientTransactionVersion(),
        nowMs);
  }

  /** Of the open transactions, the one that times out first. */
  Optional<CoordinatorNote> oldestOngoing() {
    return latest.values().stream()
        .filter(note -> note.state() == State.ONGOING)
        .min(Comparator.comparingLong(CoordinatorNote::offset));
  }

  Optional<CoordinatorNote> ongoing(String name) {
    return Optional.ofNullable(latest.get(name)).filter(note -> note.state() == State.ONGOING);
  }

  /** The last record of each transactional id stays. */
  void compact() {
    notes.removeIf(note -> !note.equals(latest.get(note.transactionalId())));
  }

  /** The id's tombstone is written, and is compacted away with all before it. */
  void expire(String name) {
    latest.remove(name);
    nextOffset++;
    compact();
  }

  private void note(
      String name,
      long producerId,
      short epoch,
      State state,
      String topic,
      long startMs,
      int version,
      long nowMs) {
    CoordinatorNote note =
        new CoordinatorNote(
            nextOffset++, nowMs, name, producerId, epoch, state, topic, startMs, version);
    notes.add(note);
    latest.put(name, note);
  }
}
