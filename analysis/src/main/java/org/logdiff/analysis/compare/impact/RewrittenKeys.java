package org.logdiff.analysis.compare.impact;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.Disputes;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyIndex;
import org.logdiff.analysis.replica.key.PagePool;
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
 */
final class RewrittenKeys {
  /** The search is only a hint and runs on one thread, so it must not delay a large comparison. */
  private static final long LARGEST_LOG_BYTES = 256 << 20;

  private static final int MOST_SEARCHED = 1_000_000;
  private static final int MOST_NAMED = 1000;

  private final Replica witness;
  private final long firstDirtyOffset;
  private final KeyIndex index;
  private int room;

  private RewrittenKeys(Replica witness, KeyIndex index, int room) {
    this.witness = witness;
    this.index = index;
    this.room = room;
    firstDirtyOffset = witness.cleanedTo().orElseThrow();
  }

  static List<KeyEvidence> in(List<Replica> replicas, List<Disputes.Key> disputed)
      throws IOException {
    BitSet holders = new BitSet();
    for (Disputes.Key key : disputed.subList(0, Math.min(disputed.size(), MOST_NAMED))) {
      if (key.committed().contains(Disputes.Last.NONE)) {
        IntStream.range(0, replicas.size()).filter(key::hasValueOn).forEach(holders::set);
      }
    }
    Replica witness =
        IntStream.range(0, replicas.size())
            .filter(r -> !holders.get(r))
            .mapToObj(replicas::get)
            .filter(each -> each.cleanedTo().stream().anyMatch(each::covers))
            .min(Comparator.comparingLong(each -> each.cleanedTo().orElseThrow()))
            .orElse(null);
    if (witness == null
        || replicas.stream().anyMatch(each -> each.originalBytes() > LARGEST_LOG_BYTES)) {
      return List.of();
    }
    int room =
        (int) Math.min(MOST_SEARCHED, witness.logEndOffset() - witness.cleanedTo().orElseThrow());
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), room)) {
      return new RewrittenKeys(witness, index, room)
          .keptBy(holders.stream().mapToObj(replicas::get).toList());
    }
  }

  private List<KeyEvidence> keptBy(List<Replica> holders) throws IOException {
    boolean isWhole =
        LogRecords.read(
            witness,
            firstDirtyOffset,
            witness.logEndOffset(),
            (batch, record) -> {
              if (room > 0 && index.add(hashOf(record))) {
                room--;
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
    }
    if (found.isEmpty()) {
      return List.of();
    }
    Committed fresh = new Committed();
    isWhole &= LogRecords.read(witness, firstDirtyOffset, witness.logEndOffset(), fresh);
    found.and(fresh.endingWithValue);
    found.andNot(fresh.withTombstone);
    Naming naming = new Naming(found, fresh.endingWithValue);
    isWhole &= LogRecords.read(witness, witness.logStartOffset(), witness.logEndOffset(), naming);
    return isWhole ? naming.keys : List.of();
  }

  /**
   * A running cleaner can be ahead of its checkpoint, so the log itself must show that it has not
   * seen the new record: that record is in the active segment, or follows one whose key still has
   * an older record.
   */
  private final class Naming implements LogRecords.Visitor {
    final List<KeyEvidence> keys = new ArrayList<>();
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
      } else if (candidates.get(key)
          && record.offset() >= unseenOffset
          && keys.size() < MOST_NAMED) {
        keys.add(new KeyEvidence(record.key().orElseThrow()));
      }
      candidates.clear(key);
    }
  }

  private static KeyHash hashOf(RecordCursor record) {
    return KeyHash.of(record.array(), record.keyAt(), record.keyLength());
  }

  /** The committed records of the indexed keys. */
  private final class Committed implements LogRecords.Visitor {
    final BitSet endingWithValue = new BitSet();
    final BitSet withTombstone = new BitSet();

    /** By producer id and key, whether the open transaction's last record is a value. */
    private final Map<Long, Map<Integer, Boolean>> open = new HashMap<>();

    @Override
    public void record(SegmentCursor batch, RecordCursor record) {
      int key = index.numberOf(hashOf(record));
      if (key < 0) {
        return;
      }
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
