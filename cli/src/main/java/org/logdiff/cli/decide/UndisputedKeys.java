package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/**
 * The keys that a true list must have: they are not disputed, had a value at the comparison, and
 * were not written since. Of a large topic it keeps a sample, which is chosen by the keys' hashes.
 */
final class UndisputedKeys {
  private static final long MOST_HEAP_BYTES = 32 << 20;
  private static final int ENTRY_BYTES = 250;

  private final Map<KeyHash, KnownKey> sample = new LinkedHashMap<>();
  private long heapBytes;

  /** A key is in the sample if its hash has none of these bits. */
  private long mask;

  private UndisputedKeys() {}

  static List<KnownKey> of(String topic, Decisions decisions, Copies copies, RecordDecoder decoder)
      throws IOException {
    UndisputedKeys keys = new UndisputedKeys();
    Digests disputed = new Digests();
    decisions
        .saved()
        .forEachOf(topic, key -> disputed.add(SavedIndex.name(key.partitionName(), key.key())));
    for (ScopedPartition partition : decisions.scope().values()) {
      if (partition.topic().equals(topic)) {
        List<Integer> brokers = copies.brokersOf(partition.name());
        copies.read(
            partition.name(),
            brokers.contains(partition.leader()) ? partition.leader() : brokers.get(0),
            (record, isCommitted) -> {
              if (disputed.indexOf(SavedIndex.name(partition.name(), record.key().orElseThrow()))
                  < 0) {
                keys.note(partition, record, isCommitted, decoder);
              }
            });
      }
    }
    return List.copyOf(keys.sample.values());
  }

  private void note(
      ScopedPartition partition, Record record, boolean isCommitted, RecordDecoder decoder) {
    Bytes key = record.key().orElseThrow();
    KeyHash hash = KeyHash.of(key);
    if (!isCommitted || record.value().isEmpty() || record.offset() >= partition.comparedOffset()) {
      heapBytes -= sample.remove(hash) == null ? 0 : heapBytes(key);
    } else if ((hash.high() & mask) == 0 && !sample.containsKey(hash)) {
      sample.put(hash, KnownKey.of(decoder, partition.topic(), key, record.headers()));
      heapBytes += heapBytes(key);
    }
    if (heapBytes > MOST_HEAP_BYTES) {
      mask = mask << 1 | 1;
      sample.keySet().removeIf(each -> (each.high() & mask) != 0);
      heapBytes = sample.values().stream().mapToLong(each -> heapBytes(each.bytes())).sum();
    }
  }

  private static long heapBytes(Bytes key) {
    return ENTRY_BYTES + 2L * key.length();
  }
}
