package org.logdiff.live;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.message.InternalTopic;

/**
 * Finds the partitions of {@code __transaction_state} that own some producer ids, from a small
 * fetch at each end of each partition. That needs only the Read permission. A producer at work is
 * near the end, and compaction leaves an old one near the beginning. The samples are never
 * evidence.
 */
final class OwnerSearch {
  private static final int RESPONSE_BYTES = 128 << 10;
  private static final int LAST_OFFSETS = 500;

  private final Brokers brokers;
  private final ReplicaCopies copies;
  private final List<ListedPartition> topic;
  private final Set<Long> producerIds;
  private final Set<Long> found = ConcurrentHashMap.newKeySet();
  private final Set<TopicPartition> owners = ConcurrentHashMap.newKeySet();
  private volatile boolean isInDoubt;

  /**
   * @param topic all its partitions
   */
  OwnerSearch(
      Brokers brokers, ReplicaCopies copies, List<ListedPartition> topic, Set<Long> producerIds) {
    this.brokers = brokers;
    this.copies = copies;
    this.topic = topic;
    this.producerIds = producerIds;
  }

  /**
   * Returns nothing unless all owners are found, and fetching only them saves half of the topic.
   *
   * @param repeatedBytes what else must be fetched again if the owners turn out not to be enough
   */
  List<ListedPartition> run(long repeatedBytes) throws IOException {
    long allowedBytes = bytesOf(topic) / 2 - repeatedBytes - 2L * RESPONSE_BYTES * topic.size();
    if (producerIds.isEmpty() || allowedBytes <= 0) {
      return List.of();
    }
    Parallel.forEach(topic, ClusterFetch.PARTITIONS_AT_ONCE, this::sample);
    List<ListedPartition> own =
        topic.stream().filter(each -> owners.contains(each.name())).toList();
    return !isInDoubt && found.equals(producerIds) && bytesOf(own) <= allowedBytes
        ? own
        : List.of();
  }

  private static long bytesOf(List<ListedPartition> partitions) {
    return partitions.stream().mapToLong(FetchEstimate::bytesOf).sum();
  }

  private void sample(ListedPartition listed) throws IOException {
    if (isInDoubt) {
      return;
    }
    try {
      Optional<Brokers.Partition> led =
          copies.describe(listed.name()).filter(each -> each.leader() >= 0);
      if (led.isEmpty()) {
        isInDoubt = true;
        return;
      }
      Brokers.Partition partition = led.get();
      long next = read(partition, brokers.localStartOffset(partition.leader(), partition));
      long end = brokers.logEndOffset(partition.leader(), partition);
      if (next < end) {
        read(partition, Math.max(next, end - LAST_OFFSETS));
      }
    } catch (Refusal e) {
      isInDoubt = true; // the fetch of the whole topic reports it
    }
  }

  /** Returns the offset after the sample. */
  private long read(Brokers.Partition partition, long offset) throws IOException, Refusal {
    Brokers.Records response =
        brokers.fetch(partition.leader(), partition, offset, false, RESPONSE_BYTES);
    ByteBuffer bytes = response.batches();
    copies.count(bytes.limit(), false);
    WholeBatches batches = new WholeBatches(bytes, offset, true, response.highWatermark());
    RecordCursor records = new RecordCursor();
    while (batches.next()) {
      boolean isOpen = records.open(bytes.array(), bytes.arrayOffset() + batches.at());
      while (isOpen && records.next()) {
        if (TransactionLogRecord.decode(records.record().key(), records.record().value())
                    .value()
                    .orElse(null)
                instanceof TransactionLogRecord.State state
            && producerIds.contains(state.producerId())) {
          add(state, partition.name());
        }
      }
    }
    return batches.lastOffset() + 1;
  }

  private void add(TransactionLogRecord.State state, TopicPartition owner) {
    found.add(state.producerId());
    owners.add(owner);
    if (InternalTopic.partitionFor(state.transactionalId(), topic.size()) != owner.partition()) {
      isInDoubt = true; // partitions were added, and only the whole topic shows that
    }
  }
}
