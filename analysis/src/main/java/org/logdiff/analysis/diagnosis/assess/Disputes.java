package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;

/**
 * The keys on which the logs of a partition differ, which are the keys that a repair saves and
 * decides (docs/internals/semantics.md, 5.9). A key that is equal in all logs is not among them,
 * even if a stuck LSO hides it from consumers. Replicas are numbered as in the report.
 *
 * @param keys by the lowest offset of their values
 * @param highestOffset no record of the keys lies above it; MAX_VALUE if only the keys can tell
 * @param endOffset the records from this offset on were not yet written or not yet committed
 * @param stuck the replicas on which a transaction is open that has ended on another replica
 * @param silence about all the keys together
 * @param unexpired of an internal topic, the keys that Kafka is not known to have expired
 * @param assumedRetention the setting and its default, if only that makes the other keys expired
 * @param mayHaveLed whether a replica that differs may have been the leader since it has differed
 */
public record Disputes(
    List<Key> keys,
    long highestOffset,
    long endOffset,
    Set<Integer> stuck,
    Silence silence,
    List<Key> unexpired,
    Optional<String> assumedRetention,
    boolean mayHaveLed,
    Downstream downstream) {
  public static final Disputes NOT_COMPARED = of(List.of(), -1, Set.of());

  /** Before the expiry and the earlier leaders are known. */
  public static Disputes of(List<Key> keys, long endOffset, Set<Integer> stuck) {
    return of(
        keys,
        Long.MAX_VALUE,
        endOffset,
        stuck,
        keys.stream().map(Key::silence).reduce(Silence.NONE, Silence::and));
  }

  /** The same, for keys that may be too many to read them for their offsets. */
  public static Disputes of(
      List<Key> keys, long highestOffset, long endOffset, Set<Integer> stuck, Silence silence) {
    return new Disputes(
        keys,
        highestOffset,
        endOffset,
        stuck,
        silence,
        keys,
        Optional.empty(),
        true,
        Downstream.UNKNOWN);
  }

  /**
   * The last record of a key in one replica.
   *
   * @param offset -1 if there is no such record
   */
  public record Last(long offset, boolean isValue) {
    public static final Last NONE = new Last(-1, false);

    /** -1 also for a tombstone, which means the same as no record. */
    public long valueOffset() {
      return isValue ? offset : -1;
    }
  }

  /**
   * One disputed key.
   *
   * @param committed by replica, the last record that is neither aborted nor open there
   * @param open by replica, a later record of a transaction that has ended on another replica
   */
  public record Key(KeyEvidence key, List<Last> committed, List<Last> open, Silence silence) {
    public Bytes bytes() {
      return key.bytes();
    }

    public boolean hasValueOn(int replica) {
      return committed.get(replica).isValue() || open.get(replica).isValue();
    }

    /** Whether only the silence of a replica speaks for a tombstone. */
    boolean isDeletionInQuestion() {
      for (int r = 0; r < committed.size(); r++) {
        if (!committed.get(r).isValue() && !silence.isOf(r)) {
          return false;
        }
      }
      return silence.exists();
    }

    /** Whether some replicas have neither a committed value nor a tombstone. */
    public boolean isAbsentFrom(List<Integer> replicas) {
      return replicas.stream().allMatch(r -> committed.get(r).offset() < 0);
    }

    /** Of the key's last record in any replica. */
    public long lastOffset() {
      long last = -1;
      for (int r = 0; r < committed.size(); r++) {
        last = Math.max(last, Math.max(committed.get(r).offset(), open.get(r).offset()));
      }
      return last;
    }
  }

  /** Whether the keys were compared, and a transaction that is open everywhere hides none. */
  boolean areKnown() {
    return endOffset >= 0
        && (highestOffset < endOffset
            || keys.stream().allMatch(key -> key.lastOffset() < endOffset));
  }

  public Disputes without(List<Bytes> others) {
    return withKeys(
        KeyLists.without(keys, Key::bytes, others),
        KeyLists.without(unexpired, Key::bytes, others));
  }

  public Disputes withKeys(List<Key> all, List<Key> notExpired) {
    return new Disputes(
        all,
        Long.MAX_VALUE,
        endOffset,
        stuck,
        silence,
        notExpired,
        assumedRetention,
        mayHaveLed,
        downstream);
  }

  public Disputes withLeadership(boolean mayWrongReplicaHaveLed) {
    return new Disputes(
        keys,
        highestOffset,
        endOffset,
        stuck,
        silence,
        unexpired,
        assumedRetention,
        mayWrongReplicaHaveLed,
        downstream);
  }

  public Disputes withAssumedRetention(Optional<String> setting) {
    return new Disputes(
        keys, highestOffset, endOffset, stuck, silence, unexpired, setting, mayHaveLed, downstream);
  }

  public Disputes with(Downstream other) {
    return new Disputes(
        keys,
        highestOffset,
        endOffset,
        stuck,
        silence,
        unexpired,
        assumedRetention,
        mayHaveLed,
        other);
  }
}
