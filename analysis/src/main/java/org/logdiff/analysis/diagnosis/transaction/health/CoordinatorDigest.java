package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.logdiff.format.internal.TransactionLogRecord;

/**
 * The transactional id of every producer, and the cause of every abort, from one pass through
 * {@code __transaction_state}.
 *
 * <p>A coordinator raises the producer epoch when it aborts by itself: once start + timeout lies in
 * the past ({@code TransactionStateManager.timedOutTransactions}), or on InitProducerId, which the
 * client then repeats, so that an Empty entry follows ({@code
 * TransactionCoordinator.handleInitProducerId}). Source: Kafka 3.9.1; tried on 4.4.0.
 */
public final class CoordinatorDigest implements Consumer<TransactionLogRecord.State> {
  /** How far the clock of the broker that wrote a marker may lag behind the coordinator's. */
  private static final long CLOCK_TOLERANCE_MS = 5_000;

  private final Map<Long, Producer> producers = new HashMap<>();

  private record Decision(short epoch, boolean isProtocol2, AbortCause cause) {}

  private static final class Producer {
    final String transactionalId;

    /** By the start of the transaction. */
    final NavigableMap<Long, Decision> aborts = new TreeMap<>();

    /** The abort that the previous entry spoke of, or null. */
    Decision previous;

    int protocol2From = Integer.MAX_VALUE;

    Producer(String transactionalId) {
      this.transactionalId = transactionalId;
    }

    Producer with(Producer other) {
      other.aborts.forEach(
          (startMs, abort) -> aborts.merge(startMs, abort, CoordinatorDigest::earlier));
      protocol2From = Math.min(protocol2From, other.protocol2From);
      return this;
    }
  }

  @Override
  public void accept(TransactionLogRecord.State state) {
    Producer producer = producers.get(state.producerId());
    if (producer == null) {
      producer = new Producer(state.transactionalId());
      producers.put(state.producerId(), producer);
    }
    Decision previous = producer.previous;
    producer.previous = null;
    switch (state.status()) {
      case PREPARE_ABORT, COMPLETE_ABORT ->
          // CompleteAbort can be written much later, by the next coordinator.
          producer.previous =
              producer.aborts.merge(
                  state.startTimestampMs(), decision(state), CoordinatorDigest::earlier);
      case EMPTY -> {
        if (previous != null
            && previous.isProtocol2()
            && state.producerEpoch() > previous.epoch()
            && previous.cause().kind() == AbortCause.Kind.PRODUCER) {
          producer.aborts.put(
              previous.cause().startMs(),
              new Decision(
                  previous.epoch(), true, previous.cause().as(AbortCause.Kind.PRODUCER_OR_FENCED)));
        }
      }
      case ONGOING -> {
        if (state.clientTransactionVersion() >= 2) {
          producer.protocol2From = Math.min(producer.protocol2From, state.producerEpoch());
        }
      }
      default -> {}
    }
  }

  /**
   * Takes over the digest of a further partition. A producer has entries in two partitions if the
   * topic's number of partitions was changed.
   */
  public void add(CoordinatorDigest other) {
    other.producers.forEach((id, producer) -> producers.merge(id, producer, Producer::with));
  }

  private static Decision earlier(Decision one, Decision other) {
    return one.cause().decidedMs() <= other.cause().decidedMs() ? one : other;
  }

  private static Decision decision(TransactionLogRecord.State state) {
    boolean isLate =
        state.startTimestampMs() >= 0
            && state.startTimestampMs() + state.timeoutMs() < state.lastUpdateTimestampMs();
    return new Decision(
        state.producerEpoch(),
        state.clientTransactionVersion() >= 2,
        new AbortCause(
            isLate ? AbortCause.Kind.TIMEOUT : AbortCause.Kind.PRODUCER,
            state.transactionalId(),
            state.timeoutMs(),
            state.startTimestampMs(),
            state.lastUpdateTimestampMs()));
  }

  /** Null if no entry of the producer is left. */
  public String transactionalId(long producerId) {
    Producer producer = producers.get(producerId);
    return producer == null ? null : producer.transactionalId;
  }

  /**
   * The first epoch at which a producer is seen to use transaction protocol 2; else the largest
   * int.
   */
  public int protocol2From(long producerId) {
    Producer producer = producers.get(producerId);
    return producer == null ? Integer.MAX_VALUE : producer.protocol2From;
  }

  /** Empty if the entries of that transaction are not in the log. */
  public Optional<AbortCause> causeOf(AbortedData data) {
    short epoch = data.marker().epoch();
    return causeOf(data.producerId(), data.epoch(), epoch, epoch, data.marker().timestampMs());
  }

  /** For a caller that does not know the marker's epoch. Kafka 4.0.0 raised it by two. */
  public Optional<AbortCause> causeOf(long producerId, int dataEpoch, long markerMs) {
    return causeOf(producerId, dataEpoch, dataEpoch, dataEpoch + 2, markerMs);
  }

  private Optional<AbortCause> causeOf(
      long producerId, int dataEpoch, int lowestEpoch, int highestEpoch, long markerMs) {
    Producer producer = producers.get(producerId);
    if (producer == null) {
      return Optional.empty();
    }
    Decision nearest = null;
    for (Decision each :
        producer.aborts.headMap(markerMs + CLOCK_TOLERANCE_MS, true).descendingMap().values()) {
      long afterMarkerMs = each.cause().decidedMs() - markerMs;
      boolean fits =
          each.epoch() >= lowestEpoch
              && each.epoch() <= highestEpoch
              && afterMarkerMs <= CLOCK_TOLERANCE_MS;
      if (fits && (nearest == null || -afterMarkerMs <= nearest.cause().decidedMs() - markerMs)) {
        nearest = each;
      }
      if (afterMarkerMs <= 0 && (fits || each.epoch() < lowestEpoch)) {
        break;
      }
    }
    return Optional.ofNullable(nearest).map(each -> cause(each, dataEpoch));
  }

  private static AbortCause cause(Decision decision, int dataEpoch) {
    if (decision.epoch() == dataEpoch) {
      return decision.cause().as(AbortCause.Kind.PRODUCER);
    }
    return !decision.isProtocol2() && decision.cause().kind() == AbortCause.Kind.PRODUCER
        ? decision.cause().as(AbortCause.Kind.FENCED)
        : decision.cause();
  }
}
