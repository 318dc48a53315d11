package org.logdiff.analysis.command.key;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.walk.BatchWalk;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the keys of a topic that have a value in another partition, or under other bytes, than one
 * of their tombstones. One pass notes the tombstones, and a second one the values. If the
 * tombstones are too many, both passes are repeated for each share of their hashes.
 */
final class MisdirectedAliases {
  /** About 100 MB of heap. */
  static final int MOST_TOMBSTONES = 1 << 20;

  /** In place of a stored key's hash, if the tombstones of an alias have several. */
  private static final long SEVERAL = 0;

  /** The hashes whose lowest bits have this value. */
  private record Share(int bits, long value) {
    boolean has(long hash) {
      return (hash & ((1L << bits) - 1)) == value;
    }
  }

  private final String topic;
  private final KeyForm.Reader reader;
  private final int mostTombstones;
  private final Deque<Share> waiting = new ArrayDeque<>(List.of(new Share(0, 0)));

  /** The hash of a tombstone's partition and bytes, by the hash of its alias. */
  private final Map<Long, Long> tombstones = new HashMap<>();

  private final Set<Bytes> found = new HashSet<>();
  private Share share;

  MisdirectedAliases(String topic, KeyForm.Reader reader, int mostTombstones) {
    this.topic = topic;
    this.reader = reader;
    this.mostTombstones = mostTombstones;
  }

  Set<Bytes> find(TopicSearch search, List<ReplicaSource> replicas) {
    while (!waiting.isEmpty()) {
      share = waiting.pop();
      tombstones.clear();
      replicas.forEach(replica -> search.walk(replica, new Pass(replica, true)));
      if (!tombstones.isEmpty()) {
        replicas.forEach(replica -> search.walk(replica, new Pass(replica, false)));
      }
    }
    return found;
  }

  private void addTombstone(long alias, long storedKey) {
    if (share.has(alias)) {
      tombstones.merge(alias, storedKey, (one, other) -> one.equals(other) ? one : SEVERAL);
    }
    if (tombstones.size() > mostTombstones) {
      waiting.push(new Share(share.bits() + 1, share.value() | 1L << share.bits()));
      share = new Share(share.bits() + 1, share.value());
      tombstones.keySet().removeIf(hash -> !share.has(hash));
    }
  }

  private static long hash(Bytes bytes) {
    return KeyHash.of(bytes.toArray(), 0, bytes.length()).low();
  }

  private final class Pass implements BatchWalk.Visitor {
    private final int partition;
    private final boolean isForTombstones;

    Pass(ReplicaSource replica, boolean isForTombstones) {
      this.partition = replica.partition().partition();
      this.isForTombstones = isForTombstones;
    }

    @Override
    public boolean batch(SegmentCursor batch) {
      return true;
    }

    @Override
    public void record(SegmentCursor batch, RecordCursor record) {
      if (!record.hasKey() || record.hasValue() == isForTombstones) {
        return;
      }
      KeyForm key = ReplicaScan.keyOf(reader, topic, record);
      long storedKey = hash(key.bytes()) + partition;
      for (Bytes alias : key.aliases()) {
        if (isForTombstones) {
          addTombstone(hash(alias), storedKey);
        } else if (tombstones.getOrDefault(hash(alias), storedKey) != storedKey) {
          found.addAll(key.aliases());
        }
      }
    }
  }
}
