package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.inspect.Item;

/** What fresh copies show of the saved keys. It ties a change to the logs as they are today. */
public final class PresentLogs {
  private final long[] sinceOffsets;
  private final long[] newestValueOffsets;
  private final long[] servedDigests;
  private final long[] lastProducerIds;
  private final Digests savedValues = new Digests();
  private final BitSet onSomeReplica = new BitSet();
  private final BitSet withNewestValue = new BitSet();
  private final BitSet writtenSomewhere = new BitSet();
  private final BitSet newer = new BitSet();
  private final BitSet changedTwice = new BitSet();
  private final BitSet likeOurs = new BitSet();
  private final BitSet onceForeign = new BitSet();
  private final Map<String, Long> readOffsets = new HashMap<>();
  private final Set<String> compacted = new HashSet<>();
  private final Map<String, Long> logStartOffsets = new HashMap<>();

  /** Whether all that a producer has written could be the work of a script's writer. */
  private final Map<Long, Boolean> mayBeWriter = new HashMap<>();

  public PresentLogs(Decisions decisions, Copies copies) throws IOException {
    sinceOffsets = new long[decisions.saved().size()];
    newestValueOffsets = new long[sinceOffsets.length];
    servedDigests = new long[sinceOffsets.length];
    lastProducerIds = new long[sinceOffsets.length];
    Map<String, Long> endOffsets = new LinkedHashMap<>();
    decisions.forEach(key -> {
      sinceOffsets[key.number()] = key.sinceOffset();
      newestValueOffsets[key.number()] = key.newestValueOffset();
      key.values()
          .forEach(each -> savedValues.add(key.number() + " " + Copies.digest(each.value())));
      // The files of early releases have no end offset.
      endOffsets.merge(
          key.partitionName(),
          key.endOffset() == Long.MAX_VALUE ? key.sinceOffset() : key.endOffset(),
          Math::max);
    });
    try (SavedIndex index = SavedIndex.byBytes(decisions.saved())) {
      for (Map.Entry<String, Long> each : endOffsets.entrySet()) {
        read(copies, decisions.scope().get(each.getKey()), each.getValue(), index);
      }
    }
  }

  private void read(Copies copies, ScopedPartition partition, long endOffset, SavedIndex index)
      throws IOException {
    String name = partition.name();
    int leader = copies.leaderOf(partition);
    logStartOffsets.put(name, copies.logStartOffset(name, leader));
    readOffsets.put(name, endOffset);
    for (int broker : copies.brokersOf(name)) {
      readOffsets.merge(name, copies.wholeUpTo(name, broker), Math::min);
      Copies.Records notes =
          (found, isCommitted) -> {
            int key = index.numberOf(name, found.record().key().orElseThrow());
            if (key < 0) {
              if (found.record().offset() >= endOffset) {
                mayBeWriter.put(found.batch().producerId(), false);
              }
              return;
            }
            // A follower that has not cleaned yet can have the value and the tombstone behind it.
            if (found.record().offset() < sinceOffsets[key]) {
              onSomeReplica.set(key);
              if (found.record().offset() == newestValueOffsets[key]) {
                withNewestValue.set(key);
              }
            } else {
              readOffsets.merge(name, found.record().offset(), Math::min);
              if (isCommitted) {
                writtenSomewhere.set(key);
              }
            }
            if (broker == leader && isCommitted) {
              serve(key, found);
            }
          };
      if (copies.readAndFindGap(name, broker, endOffset, notes)) {
        compacted.add(name);
      }
    }
  }

  private void serve(int key, Item.LogRecord found) {
    long digest = Copies.digest(found.record().value());
    if (found.record().offset() >= sinceOffsets[key]) {
      if (newer.get(key) && servedDigests[key] != digest) {
        changedTwice.set(key);
      }
      newer.set(key);
      likeOurs.set(
          key,
          !found.batch().isTransactional()
              && (digest == 0 || savedValues.indexOf(key + " " + digest) >= 0));
      if (!likeOurs.get(key)) {
        onceForeign.set(key);
      }
      lastProducerIds[key] = found.batch().producerId();
      mayBeWriter.putIfAbsent(lastProducerIds[key], likeOurs.get(key));
    }
    servedDigests[key] = digest;
  }

  /**
   * The offset from which the writer must look for newer records of a key. Below it, no copy has a
   * newer record of any saved key, not even in an open transaction.
   */
  long unseenOffset(SavedKey key) {
    return readOffsets.get(key.partitionName());
  }

  /** Whether records are gone that were written after the keys were saved. */
  boolean isCompacted(String partition) {
    return compacted.contains(partition);
  }

  /**
   * Whether the log start has passed the decided value. If it has passed all saved records of the
   * key, the writer skips the key anyway.
   */
  boolean wouldRestorePurgedValue(SavedKey key, Decision decision) {
    long logStartOffset = logStartOffsets.get(key.partitionName());
    return logStartOffset < key.sinceOffset()
        && decision.kept(key).filter(each -> each.offset() < logStartOffset).isPresent();
  }

  /** Whether no replica has the newest of the key's saved values any more. */
  boolean lacksNewestValue(SavedKey key) {
    return !withNewestValue.get(key.number());
  }

  public boolean hasNewerRecord(SavedKey key) {
    return newer.get(key.number());
  }

  /** Empty if the leader serves a value that is not saved. */
  Optional<Decision> served(SavedKey key) {
    return serves(key, Decision.DELETE)
        ? Optional.of(Decision.DELETE)
        : Decision.allFor(key).stream().filter(each -> serves(key, each)).findFirst();
  }

  boolean serves(SavedKey key, Decision decision) {
    return servedDigests[key.number()] == decision.digest(key);
  }

  /** A cleaner removes a tombstone only after the records that it deletes. */
  boolean mayBeDeletedSince(SavedKey key) {
    return isCompacted(key.partitionName())
        && !hasNewerRecord(key)
        && (!onSomeReplica.get(key.number()) || writtenSomewhere.get(key.number()));
  }

  /**
   * Whether the key's last record is a tombstone or a saved value, of a producer that wrote only
   * saved keys.
   */
  boolean mayBeOfWriter(SavedKey key) {
    long producerId = lastProducerIds[key.number()];
    return likeOurs.get(key.number()) && (producerId < 0 || mayBeWriter.get(producerId));
  }

  /** Whether any newer record of the key is certainly not the writer's. */
  boolean hasRecordOfProducer(SavedKey key) {
    return onceForeign.get(key.number());
  }

  /** Whether the key's last record has replaced another that is newer than the saved file. */
  boolean hidesNewerRecord(SavedKey key) {
    return changedTwice.get(key.number());
  }
}
