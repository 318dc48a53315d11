package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.Downstream.Rewritten;
import org.logdiff.analysis.diagnosis.topic.LogRecords;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Impact.Leadership;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds keys that were deleted and then written again, while a replica kept the deleted value. The
 * replicas agree on such a key, but its producer may have computed the new value from the deleted
 * one.
 *
 * <p>The files show that only until the new record is compacted: a witness has no record of the key
 * below its first dirty offset, and its cleaner has not yet seen the new record. So another record
 * must have removed the old value there, and has then gone itself.
 *
 * <p>A leader misses no tombstone, so the producer can have loaded the deleted value only if its
 * replica was elected between the leader epochs of the two records.
 */
final class RewrittenKeys {
  private static final long LARGEST_LOG_BYTES = (long) Rewritten.LARGEST_LOG_MIB << 20;

  private static final int MOST_SEARCHED = 1_000_000;
  private static final int KEYS_THAT_SHOW_HOLDERS = 1000;

  private final Replica witness;
  private final long firstDirtyOffset;
  private final KeyIndex index;
  private final NavigableMap<Integer, Integer> leadersByEpoch = new TreeMap<>();
  private final Map<Replica, Committed> oldValues = new HashMap<>();
  private final int capacity;
  private int indexed;

  private RewrittenKeys(
      Replica witness, KeyIndex index, int capacity, List<PartitionEvent> events) {
    this.witness = witness;
    this.index = index;
    this.capacity = capacity;
    events.forEach(event -> leadersByEpoch.put(event.leaderEpoch(), event.leader()));
    firstDirtyOffset = witness.cleanedTo().orElseThrow();
  }

  static Rewritten in(
      List<Replica> replicas, List<Disputes.Key> disputed, List<PartitionEvent> events)
      throws IOException {
    BitSet holders = new BitSet();
    for (Disputes.Key key :
        disputed.subList(0, Math.min(disputed.size(), KEYS_THAT_SHOW_HOLDERS))) {
      if (key.committed().contains(Disputes.Last.NONE)) {
        IntStream.range(0, replicas.size()).filter(key::hasValueOn).forEach(holders::set);
      }
    }
    Replica witness =
        IntStream.range(0, replicas.size())
            .filter(r -> !holders.get(r))
            .mapToObj(replicas::get)
            .filter(each ->
                each.cleanedTo().stream()
                    .anyMatch(offset -> each.covers(offset) || offset == each.logEndOffset()))
            .min(Comparator.comparingLong(each -> each.cleanedTo().orElseThrow()))
            .orElse(null);
    if (witness == null
        || replicas.stream().anyMatch(each -> each.originalBytes() > LARGEST_LOG_BYTES)) {
      return Rewritten.NOT_SEARCHED;
    }
    int room =
        (int) Math.min(MOST_SEARCHED, witness.logEndOffset() - witness.cleanedTo().orElseThrow());
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), room)) {
      return new RewrittenKeys(witness, index, room, events)
          .keptBy(holders.stream().mapToObj(replicas::get).toList());
    }
  }

  private Rewritten keptBy(List<Replica> holders) throws IOException {
    boolean isWhole =
        LogRecords.read(
            witness,
            firstDirtyOffset,
            witness.logEndOffset(),
            (batch, record) -> {
              if (indexed < capacity && index.add(hashOf(record))) {
                indexed++;
              }
            });
    BitSet found = new BitSet();
    for (Replica holder : holders) {
      Committed old = new Committed();
      isWhole &=
          LogRecords.read(
              holder,
              Math.max(holder.logStartOffset(), witness.logStartOffset()),
              firstDirtyOffset,
              old);
      found.or(old.endingWithValue);
      oldValues.put(holder, old);
    }
    if (found.isEmpty()) {
      return isWhole && indexed < MOST_SEARCHED ? Rewritten.NONE : Rewritten.NOT_SEARCHED;
    }
    Committed fresh = new Committed();
    isWhole &= LogRecords.read(witness, firstDirtyOffset, witness.logEndOffset(), fresh);
    found.and(fresh.endingWithValue);
    found.andNot(fresh.withTombstone);
    Naming naming = new Naming(found, fresh.endingWithValue);
    isWhole &= LogRecords.read(witness, witness.logStartOffset(), witness.logEndOffset(), naming);
    return isWhole
        ? new Rewritten(
            naming.afterLeading, naming.unsure, indexed < MOST_SEARCHED && !naming.isFull())
        : Rewritten.NOT_SEARCHED;
  }

  /**
   * A running cleaner can be ahead of its checkpoint, so the log itself must show that it has not
   * seen the new record: that record is in the active segment, or follows one whose key still has
   * an older record.
   */
  private final class Naming implements LogRecords.Visitor {
    final List<KeyEvidence> afterLeading = new ArrayList<>();
    final List<KeyEvidence> unsure = new ArrayList<>();
    private final BitSet candidates;
    private final BitSet committed;
    private final BitSet withOlderRecord = new BitSet();
    private long unseenOffset = witness.segments().get(witness.segments().size() - 1).baseOffset();

    Naming(BitSet candidates, BitSet committed) {
      this.candidates = candidates;
      this.committed = committed;
    }

    @Override
    public void record(SegmentCursor batch, RecordCursor record) {
      int key = index.numberOf(hashOf(record));
      if (key < 0) {
        return;
      }
      if (record.offset() < firstDirtyOffset) {
        withOlderRecord.set(key);
      } else if (withOlderRecord.get(key) && committed.get(key)) {
        unseenOffset = Math.min(unseenOffset, record.offset());
      } else if (candidates.get(key) && record.offset() >= unseenOffset && !isFull()) {
        Leadership past = leadership(key, batch.partitionLeaderEpoch());
        if (past != Leadership.HAS_NOT_LED) {
          (past == Leadership.HAS_LED ? afterLeading : unsure)
              .add(new KeyEvidence(record.key().orElseThrow()));
        }
      }
      candidates.clear(key);
    }

    boolean isFull() {
      return afterLeading.size() + unsure.size() == Rewritten.MOST_NAMED;
    }
  }

  /** The gravest of the replicas that have an old value of the key. */
  private Leadership leadership(int key, int newEpoch) {
    return oldValues.entrySet().stream()
        .filter(old -> old.getValue().endingWithValue.get(key))
        .map(old ->
            PastLeadership.between(
                old.getKey().nodeId(), old.getValue().lastEpochs[key], newEpoch, leadersByEpoch))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static KeyHash hashOf(RecordCursor record) {
    return KeyHash.of(record.array(), record.keyAt(), record.keyLength());
  }

  /** The committed records of the indexed keys. */
  private final class Committed implements LogRecords.Visitor {
    final BitSet endingWithValue = new BitSet();
    final BitSet withTombstone = new BitSet();
    final int[] lastEpochs = new int[indexed];

    /** By producer id and key, whether the open transaction's last record is a value. */
    private final Map<Long, Map<Integer, Boolean>> open = new HashMap<>();

    @Override
    public void record(SegmentCursor batch, RecordCursor record) {
      int key = index.numberOf(hashOf(record));
      if (key < 0) {
        return;
      }
      lastEpochs[key] = batch.partitionLeaderEpoch();
      if (!record.hasValue()) {
        withTombstone.set(key);
      }
      if (batch.isTransactional()) {
        open.computeIfAbsent(batch.producerId(), any -> new HashMap<>())
            .put(key, record.hasValue());
      } else {
        endingWithValue.set(key, record.hasValue());
      }
    }

    @Override
    public void marker(long producerId, boolean isCommit) {
      Map<Integer, Boolean> ended = open.remove(producerId);
      if (ended != null && isCommit) {
        ended.forEach(endingWithValue::set);
      }
    }
  }
}
