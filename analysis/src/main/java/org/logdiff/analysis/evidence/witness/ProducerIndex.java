package org.logdiff.analysis.evidence.witness;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;

/**
 * The producer ids that may have entries in a partition of {@code __transaction_state}. Its size
 * does not depend on how many entries they have.
 */
final class ProducerIndex {
  private final long[] ids;

  /** For each of the ids, the hash of its transactional id. */
  private final int[] hashes;

  private final Map<TopicPartition, long[]> idsByPartition = new HashMap<>();

  private ProducerIndex(Builder builder) {
    ids = sorted(builder.hashes.keySet());
    hashes = LongStream.of(ids).mapToInt(builder.hashes::get).toArray();
    builder.named.forEach((partition, own) -> idsByPartition.put(partition, sorted(own)));
  }

  private static long[] sorted(Set<Long> ids) {
    return ids.stream().mapToLong(id -> id).sorted().toArray();
  }

  int size() {
    return ids.length;
  }

  boolean has(long producerId) {
    return Arrays.binarySearch(ids, producerId) >= 0;
  }

  LongStream all() {
    return LongStream.of(ids);
  }

  /** Those whose transactions have added a partition. */
  LongStream in(TopicPartition partition) {
    return LongStream.of(idsByPartition.getOrDefault(partition, new long[0]));
  }

  /** Those of a transactional id, and of any other with the same hash. */
  LongStream perhapsOf(String transactionalId) {
    return IntStream.range(0, ids.length)
        .filter(i -> hashes[i] == transactionalId.hashCode())
        .mapToLong(i -> ids[i]);
  }

  /** Collects the producer ids in any order. */
  static final class Builder {
    private final Map<Long, Integer> hashes = new HashMap<>();
    private final Map<TopicPartition, Set<Long>> named = new HashMap<>();

    void add(Long producerId, TransactionLogRecord.State state) {
      hashes.put(producerId, state.transactionalId().hashCode());
      for (TopicPartition each : state.partitions()) {
        named.computeIfAbsent(each, any -> new HashSet<>()).add(producerId);
      }
    }

    ProducerIndex build() {
      return new ProducerIndex(this);
    }
  }
}
