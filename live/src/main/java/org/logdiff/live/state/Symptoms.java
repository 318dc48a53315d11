package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * How a loss shows in a log that is read by itself. Replicas that were copied from a wrong one
 * agree with it, so a later comparison cannot tell a repair from a loss that has spread. It looks
 * for these symptoms instead.
 *
 * @param keys on which the wrong replica differed from the others
 * @param stuckOffset the first offset of the transaction that was open only on the wrong replica,
 *     or {@link #NO_OFFSET}
 * @param newFromOffset a record from this offset on was written after the loss, and mends its key
 * @param isComplete whether these are all symptoms, and not a sample of them
 */
public record Symptoms(List<Key> keys, long stuckOffset, long newFromOffset, boolean isComplete) {
  static final long NO_OFFSET = -1;

  /** Of a finding that an earlier release has stored, or that no key or transaction shows. */
  public static final Symptoms NONE = new Symptoms(List.of(), NO_OFFSET, Long.MAX_VALUE, false);

  /** The file is rewritten every minute. The lowest hashes are a random sample of the keys. */
  private static final int MOST_KEYS = 500;

  /**
   * One key. Each offset is that of the value that consumers end with, or {@link #NO_OFFSET} if
   * they end without a value.
   */
  public record Key(long hash, long correctOffset, long wrongOffset) {}

  public Symptoms {
    keys = List.copyOf(keys);
  }

  /** Only the key's hash is stored. */
  static long hashOf(byte[] bytes, int at, int length) {
    return KeyHash.of(bytes, at, length).low();
  }

  /**
   * @param highWatermark which the lost marker lies below; negative if it is unknown
   */
  static Symptoms ofStuckTransaction(long firstOffset, long highWatermark) {
    return new Symptoms(
        List.of(),
        firstOffset,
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
    long stuckOffset = stuckOffset(group, replicas.get(wrong));
    if (keys.isEmpty() && stuckOffset == NO_OFFSET) {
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
        keys.stream().sorted(Comparator.comparingLong(Key::hash)).limit(MOST_KEYS).toList(),
        stuckOffset,
        newFromOffset,
        keys.size() <= MOST_KEYS
            && (stuckOffset != NO_OFFSET || !isBlocked(group, replicas.get(wrong)))
            && report.findingsNotListed() == 0
            && (areDeleted ? keys.size() == group.findings().size() : differing.notListed() == 0));
  }

  private static List<Key> deletedKeys(FindingGroup group) {
    return group.findings().stream()
        .filter(each -> each.key() != null && each.fault() != null)
        .filter(each -> !each.fault().records().isEmpty())
        .map(each -> new Key(hashOf(each.key()), NO_OFFSET, each.fault().records().get(0).first()))
        .toList();
  }

  /**
   * @param others the indexes of the replicas that no loss is blamed on
   */
  private static List<Key> differingKeys(DifferingKeys differing, int wrong, List<Integer> others) {
    List<Key> keys = new ArrayList<>();
    for (DifferingKeys.Key key : differing.listed()) {
      long wrongOffset = key.valueOffsets().get(wrong);
      List<Long> correct = others.stream().map(key.valueOffsets()::get).distinct().toList();
      if (key.isReadCommitted() && correct.size() == 1 && correct.get(0) != wrongOffset) {
        keys.add(new Key(hashOf(key.key()), correct.get(0), wrongOffset));
      }
    }
    return keys;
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
  private static long stuckOffset(FindingGroup group, ReplicaSummary wrong) {
    return group.findings().stream()
        .filter(each -> isBlocked(group, wrong) && each.fault() != null)
        .flatMap(each -> each.fault().records().stream())
        .filter(records -> records.last() >= wrong.lastStableOffset())
        .mapToLong(records -> Math.max(records.first(), wrong.lastStableOffset()))
        .min()
        .orElse(NO_OFFSET);
  }

  boolean isEmpty() {
    return keys.isEmpty() && stuckOffset == NO_OFFSET;
  }

  Symptoms withOnly(Set<Key> some) {
    return new Symptoms(
        keys.stream().filter(some::contains).toList(), stuckOffset, newFromOffset, isComplete);
  }

  /** The offsets of the values that consumers should not end with, in order. */
  public List<Long> wrongOffsets() {
    return keys.stream().map(Key::wrongOffset).filter(at -> at != NO_OFFSET).sorted().toList();
  }
}
