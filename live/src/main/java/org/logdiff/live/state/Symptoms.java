package org.logdiff.live.state;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * How a loss shows in a log that is read by itself. Replicas that were copied from a wrong one
 * agree with it, so a later comparison cannot tell a repair from a loss that has spread. It looks
 * for these symptoms instead.
 *
 * @param keys on which the wrong replica differed from the others
 * @param stuck the transactions that the wrong replica did not serve for lack of a marker
 * @param newFromOffset a record from this offset on was written after the loss, and mends its key
 * @param isComplete whether these are all symptoms, and not a sample of them
 */
public record Symptoms(
    List<Key> keys, List<Transaction> stuck, long newFromOffset, boolean isComplete) {
  static final long NO_OFFSET = -1;

  /** Of a finding that an earlier release has stored, or that no key or transaction shows. */
  public static final Symptoms NONE = new Symptoms(List.of(), List.of(), Long.MAX_VALUE, false);

  /** The file is rewritten every minute. The lowest hashes are a random sample of the keys. */
  private static final int MOST_KEYS = 500;

  /**
   * One key. Each offset is that of the value that consumers end with, or {@link #NO_OFFSET} if
   * they end without a value.
   */
  public record Key(long hash, long correctOffset, long wrongOffset) {}

  /** A cleaner can remove any of a transaction's records, so each of them counts. */
  public record Transaction(long producerId, long firstOffset, long lastOffset) {
    boolean overlaps(Transaction other) {
      return producerId == other.producerId
          && firstOffset <= other.lastOffset
          && other.firstOffset <= lastOffset;
    }
  }

  public Symptoms {
    keys = List.copyOf(keys);
    stuck = List.copyOf(stuck);
  }

  /** Only the key's hash is stored. */
  static long hashOf(byte[] bytes, int at, int length) {
    return KeyHash.of(bytes, at, length).low();
  }

  /**
   * @param highWatermark which the lost marker lies below; negative if it is unknown
   */
  static Symptoms ofStuckTransaction(long producerId, long firstOffset, long highWatermark) {
    return new Symptoms(
        List.of(),
        List.of(new Transaction(producerId, firstOffset, firstOffset)),
        highWatermark > firstOffset ? highWatermark : Long.MAX_VALUE,
        false);
  }

  /** Of a group of the report's findings. */
  static Symptoms of(FindingGroup group, PartitionReport report) {
    List<ReplicaSummary> replicas = report.replicas();
    int wrong =
        replicas.stream().map(ReplicaSummary::name).toList().indexOf(group.first().replica());
    if (wrong < 0 || !KindTable.of(group.first()).isLoss()) {
      return NONE;
    }
    Set<String> blamed =
        report.findings().stream()
            .filter(each -> KindTable.of(each).isLoss())
            .map(Finding::replica)
            .collect(Collectors.toSet());
    List<Integer> others =
        IntStream.range(0, replicas.size())
            .filter(i -> !blamed.contains(replicas.get(i).name()))
            .boxed()
            .toList();
    DifferingKeys differing = report.background().differingKeys();
    boolean areDeleted = KindTable.of(group.first()).lack() == Lack.TOMBSTONE;
    List<Key> keys = areDeleted ? deletedKeys(group) : differingKeys(differing, wrong, others);
    boolean isBlocked = isBlocked(group, replicas.get(wrong));
    List<Transaction> stuck =
        EachMarker.in(group.findings()).stream()
            .filter(each -> isBlocked && each.fault() != null)
            .flatMap(each -> stuck(each.fault(), replicas.get(wrong).lastStableOffset()).stream())
            .toList();
    if (keys.isEmpty() && stuck.isEmpty()) {
      return NONE;
    }
    long newFromOffset = Objects.requireNonNullElse(replicas.get(wrong).logEndOffset(), 0L);
    for (int other : others) {
      // A transaction that is still open on a correct replica can yet give a key another value.
      ReplicaSummary replica = replicas.get(other);
      if (replica.beyondStable() != null && replica.lastStableOffset() != null) {
        newFromOffset = Math.min(newFromOffset, replica.lastStableOffset());
      }
    }
    return new Symptoms(
        withLowestHashes(keys),
        stuck.stream().limit(MOST_KEYS).toList(),
        newFromOffset,
        Math.max(keys.size(), stuck.size()) <= MOST_KEYS
            && (!stuck.isEmpty() || !isBlocked)
            && report.findingsNotListed() == 0
            && (areDeleted ? keys.size() == group.count() : differing.notListed() == 0));
  }

  private static List<Key> withLowestHashes(List<Key> keys) {
    TreeMap<Long, Key> lowest = new TreeMap<>();
    for (Key key : keys) {
      if (lowest.size() < MOST_KEYS || key.hash() < lowest.lastKey()) {
        lowest.put(key.hash(), key);
      }
      if (lowest.size() > MOST_KEYS) {
        lowest.pollLastEntry();
      }
    }
    return List.copyOf(lowest.values());
  }

  private static List<Key> deletedKeys(FindingGroup group) {
    return FurtherKeys.each(
        group.findings().stream()
            .filter(each -> each.key() != null && each.fault() != null)
            .filter(each -> !each.fault().records().isEmpty())
            .toList(),
        each -> new Key(hashOf(each.key()), NO_OFFSET, each.fault().records().get(0).first()),
        (example, member) ->
            new Key(hashOf(new KeyEvidence(member.key())), NO_OFFSET, member.valueOffset()));
  }

  /**
   * @param others the indexes of the replicas that no loss is blamed on
   */
  private static List<Key> differingKeys(DifferingKeys differing, int wrong, List<Integer> others) {
    List<DifferingKeys.Key> wrongThere =
        LazyList.filter(
            differing.listed(),
            key -> {
              List<Long> correct = others.stream().map(key.valueOffsets()::get).distinct().toList();
              return key.isReadCommitted()
                  && correct.size() == 1
                  && !correct.get(0).equals(key.valueOffsets().get(wrong));
            });
    return LazyList.map(
        wrongThere,
        key ->
            new Key(
                hashOf(key.key()),
                key.valueOffsets().get(others.get(0)),
                key.valueOffsets().get(wrong)));
  }

  private static long hashOf(KeyEvidence key) {
    return hashOf(key.bytes().toArray(), 0, key.bytes().length());
  }

  /** Whether read_committed consumers of the wrong replica stop early for lack of a marker. */
  private static boolean isBlocked(FindingGroup group, ReplicaSummary wrong) {
    return wrong.beyondStable() != null
        && wrong.lastStableOffset() != null
        && KindTable.of(group.first()).lack().isMarker();
  }

  /** An earlier transaction, even one below the log start, can hold the last stable offset. */
  private static Optional<Transaction> stuck(Fault fault, long lastStableOffset) {
    List<OffsetRange> ranges =
        fault.records().stream().filter(each -> each.last() >= lastStableOffset).toList();
    if (ranges.isEmpty() || fault.producerId() == null) {
      return Optional.empty();
    }
    long first = ranges.stream().mapToLong(OffsetRange::first).min().orElseThrow();
    long last = ranges.stream().mapToLong(OffsetRange::last).max().orElseThrow();
    return Optional.of(
        new Transaction(fault.producerId(), Math.max(first, lastStableOffset), last));
  }

  boolean isEmpty() {
    return keys.isEmpty() && stuck.isEmpty();
  }

  /** Whether the wrong replica had a stuck transaction that begins below an offset. */
  boolean isStuckBelow(long offset) {
    return stuck.stream().anyMatch(each -> each.firstOffset() < offset);
  }

  /** Whether these symptoms show the loss wherever some others do. */
  boolean includes(Symptoms others) {
    return Set.copyOf(keys).containsAll(others.keys) && Set.copyOf(stuck).containsAll(others.stuck);
  }

  /** Whether the others have stuck transactions, and all of them are stuck here too. */
  boolean hasTransactionsOf(Symptoms others) {
    return !others.stuck.isEmpty()
        && others.stuck.stream().allMatch(each -> stuck.stream().anyMatch(each::overlaps));
  }

  /** Only a comparison with a correct replica could learn which keys the loss affects. */
  Symptoms withKeysOf(Symptoms earlier) {
    return keys.isEmpty() && !earlier.keys.isEmpty()
        ? new Symptoms(
            earlier.keys,
            stuck,
            Math.min(newFromOffset, earlier.newFromOffset),
            isComplete && earlier.isComplete)
        : this;
  }

  Symptoms withOnly(Set<Key> some) {
    return new Symptoms(
        keys.stream().filter(some::contains).toList(), stuck, newFromOffset, isComplete);
  }

  /** The offsets of the values that consumers should not end with, in order. */
  public List<Long> wrongOffsets() {
    return keys.stream().map(Key::wrongOffset).filter(at -> at != NO_OFFSET).sorted().toList();
  }
}
