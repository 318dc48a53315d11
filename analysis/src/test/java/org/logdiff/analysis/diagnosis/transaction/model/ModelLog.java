package org.logdiff.analysis.diagnosis.transaction.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;

/**
 * A partition of the model. Every running replica has all of it at once, and a stopped one has what
 * it had when it stopped. Each batch has one record.
 */
final class ModelLog {
  enum Kind {
    PLAIN,
    DATA,
    COMMIT,
    ABORT,
    STATE
  }

  /** The truth about a transaction of a coordinator. */
  static final class Transaction {
    final long beganAt;

    /** Null until the coordinator decides. */
    Boolean isCommit;

    Transaction(long beganAt) {
      this.beganAt = beganAt;
    }
  }

  /**
   * @param at the true time of the append
   * @param transaction of data; null for a late write, which belongs to none
   * @param state of a record of __transaction_state
   */
  record Batch(
      long offset,
      int leaderEpoch,
      long at,
      long timestampMs,
      Kind kind,
      long producerId,
      int epoch,
      int coordinatorEpoch,
      Transaction transaction,
      TransactionLogRecord state) {

    boolean isMarker() {
      return kind == Kind.COMMIT || kind == Kind.ABORT;
    }
  }

  /** What a replica has. */
  record View(
      List<Batch> batches,
      long startOffset,
      long endOffset,
      List<Long> segmentBases,
      Map<Integer, Long> leaderEpochs) {

    /** The data without a marker below an offset, by producer id. Deletion ends no transaction. */
    Map<Long, List<Batch>> openBelow(long offset) {
      Map<Long, List<Batch>> open = new TreeMap<>();
      for (Batch batch : batches) {
        if (batch.offset() < offset && batch.kind() == Kind.DATA) {
          open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).add(batch);
        } else if (batch.offset() < offset && batch.isMarker()) {
          open.remove(batch.producerId());
        }
      }
      return open;
    }

    Map<Long, List<Batch>> open() {
      return openBelow(endOffset);
    }
  }

  final TopicPartition name;
  final List<Integer> replicas;
  final List<Batch> batches = new ArrayList<>();
  final TreeSet<Long> segmentBases = new TreeSet<>(List.of(0L));
  final Map<Integer, Long> leaderEpochs = new TreeMap<>(Map.of(0, 0L));

  /** What the stopped replicas have. */
  final Map<Integer, View> stopped = new HashMap<>();

  int leader;
  int leaderEpoch;
  long startOffset;
  long endOffset;

  ModelLog(TopicPartition name, List<Integer> replicas) {
    this.name = name;
    this.replicas = replicas;
    leader = replicas.get(0);
  }

  boolean isOnline() {
    return leader >= 0;
  }

  List<Integer> running() {
    return replicas.stream().filter(node -> !stopped.containsKey(node)).toList();
  }

  View view() {
    return new View(
        List.copyOf(batches),
        startOffset,
        endOffset,
        List.copyOf(segmentBases),
        new TreeMap<>(leaderEpochs));
  }

  View viewOf(int node) {
    return stopped.containsKey(node) ? stopped.get(node) : view();
  }

  void append(
      long at,
      long timestampMs,
      Kind kind,
      long producerId,
      int epoch,
      Transaction transaction,
      TransactionLogRecord state) {
    batches.add(
        new Batch(
            endOffset++,
            leaderEpoch,
            at,
            timestampMs,
            kind,
            producerId,
            epoch,
            -1,
            transaction,
            state));
  }

  void appendMarker(
      long at, long timestampMs, Kind kind, long producerId, int epoch, int coordinatorEpoch) {
    batches.add(
        new Batch(
            endOffset++,
            leaderEpoch,
            at,
            timestampMs,
            kind,
            producerId,
            epoch,
            coordinatorEpoch,
            null,
            null));
  }

  /** A leader refuses a batch of a lower epoch than the producer's last one. */
  boolean accepts(long producerId, int epoch) {
    return isOnline()
        && batches.stream()
            .noneMatch(each -> each.producerId() == producerId && each.epoch() > epoch);
  }

  /** The marker that ends a batch for consumers; null if there is none yet. */
  Batch markerOf(Batch data) {
    return batches.stream()
        .filter(each -> each.offset() > data.offset() && each.isMarker())
        .filter(each -> each.producerId() == data.producerId())
        .findFirst()
        .orElse(null);
  }
}
