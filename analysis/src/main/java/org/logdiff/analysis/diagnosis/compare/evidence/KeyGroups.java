package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.scan.DeletedSegments;
import org.logdiff.analysis.diagnosis.compare.scan.KeyHistories;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.compare.scan.SuspectKeyHistory;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/**
 * The suspicious keys, in groups for which the same evidence applies: they have the same {@link
 * KeySignature}. The keys of a group differ only in how much of the log lies above them.
 */
public final class KeyGroups implements AutoCloseable {
  /** The rules that weigh several keys count up to three. */
  private static final int FEWEST_SAMPLES = 3;

  /** A finding about a marker shows what consumers see of its first ten keys. */
  private static final int FIRST_SAMPLES = 10;

  private static final int MOST_SAMPLES = 32;

  /** Many groups have fewer samples each, down to {@link #FEWEST_SAMPLES}. */
  private static final int SAMPLES_OF_ALL_GROUPS = 512;

  /** The signatures of so many groups are kept on the heap, and further ones as hashes. */
  private static final int GROUPS_ON_HEAP = 1024;

  private final KeyHistories histories;
  private final RecordTraits traits;
  private final DeletedSegments deleted;
  private final int fewKeys;

  /** The keys' numbers, group by group. A row's upper half is the group's first key. */
  private final LongTable order;

  /** The position at which each group starts, and then the number of keys. */
  private final LongTable starts;

  /** The number and the weight of each sample. */
  private final LongTable samples;

  private final PagePool memory;

  /** Positions in the order of {@link #keyAt}, both inclusive. */
  public record Range(int first, int last) {
    public int size() {
      return last - first + 1;
    }
  }

  /** A key that stands for so many keys of its group, itself included. */
  record Sample(SuspectKeyHistory history, int weight) {}

  KeyGroups(
      KeyHistories histories, RecordTraits traits, DeletedSegments deleted, ScanRequest request) {
    this.histories = histories;
    this.traits = traits;
    this.deleted = deleted;
    fewKeys = request.listing().options().fewKeys();
    memory = request.memory();
    order = new LongTable(memory, 1);
    starts = new LongTable(memory, 1);
    samples = new LongTable(memory, 2);
  }

  /**
   * @param weighsKeys whether keys are counted for and against the outcome of a transaction
   */
  void form(KeyProgress progress, boolean weighsKeys) throws IOException {
    if (areFew()) {
      for (int key = 0; key < histories.suspects().size(); key++) {
        order.addRow(rowOf(key, key));
        progress.advance(1);
      }
    } else {
      orderBySignature(progress);
    }
    for (int position = 0; position < order.size(); position++) {
      if (order.get(position, 0) >>> Integer.SIZE == keyAt(position)) {
        starts.addRow(position);
      }
    }
    starts.addRow(order.size());
    chooseSamples(weighsKeys ? MOST_SAMPLES : FEWEST_SAMPLES);
  }

  /** The keys of one transaction follow each other, so only the first of each run is sorted. */
  private void orderBySignature(KeyProgress progress) throws IOException {
    BitSet isLikePrevious = new BitSet();
    try (LongTable runs = new LongTable(memory, 1)) {
      try (LongTable byHash = new LongTable(memory, 3)) {
        Map<KeySignature, Integer> firstKeys = new HashMap<>();
        KeySignature previous = null;
        for (int key = 0; key < histories.suspects().size(); key++) {
          KeySignature signature = signatureOf(key);
          if (signature.equals(previous)) {
            isLikePrevious.set(key);
          } else {
            place(key, signature, firstKeys, runs, byHash);
          }
          previous = signature;
          progress.advance(1);
        }
        addAll(byHash, runs);
      }
      runs.sort();
      for (int run = 0; run < runs.size(); run++) {
        long row = runs.get(run, 0);
        do {
          order.addRow(row++);
        } while (isLikePrevious.get((int) row));
      }
    }
  }

  /** Adds the run that begins with a key to its group, or leaves that to {@link #addAll}. */
  private static void place(
      int key,
      KeySignature signature,
      Map<KeySignature, Integer> firstKeys,
      LongTable runs,
      LongTable byHash) {
    Integer firstKey = firstKeys.get(signature);
    if (firstKey != null) {
      runs.addRow(rowOf(firstKey, key));
    } else if (firstKeys.size() < GROUPS_ON_HEAP) {
      firstKeys.put(signature, key);
      runs.addRow(rowOf(key, key));
    } else {
      KeyHash hash = signature.hash();
      byHash.addRow(hash.high(), hash.low(), key);
    }
  }

  private static void addAll(LongTable byHash, LongTable runs) {
    byHash.sort();
    for (int row = 0, first = 0; row < byHash.size(); row++) {
      first = byHash.beginAlike(first, row, 2) ? first : row;
      runs.addRow(rowOf(byHash.getInt(first, 2), byHash.getInt(row, 2)));
    }
  }

  private static long rowOf(int firstKey, int key) {
    return (long) firstKey << Integer.SIZE | key;
  }

  private KeySignature signatureOf(int key) throws IOException {
    return traits.signatureOf(relevantRecords(key), deleted.tombstoneOffset(key));
  }

  /** Whether the keys are so few that each is a group by itself. */
  public boolean areFew() {
    return histories.suspects().size() <= fewKeys;
  }

  /** In the order of the keys. */
  List<Sample> samples() {
    return LazyList.of(
        samples.size(),
        row -> new Sample(histories.of(samples.getInt(row, 0)), samples.getInt(row, 1)));
  }

  /** The first keys of each group, its last, and some in between. */
  private void chooseSamples(int wanted) {
    List<Range> groups = all();
    int most =
        Math.max(
            FEWEST_SAMPLES, Math.min(wanted, SAMPLES_OF_ALL_GROUPS / Math.max(1, groups.size())));

    for (Range group : groups) {
      int count = Math.min(most, group.size());
      for (int i = 0, position = group.first(); i < count; i++) {
        int following = count - 1 - i;
        int weight =
            following == 0 || (following > 1 && i < FIRST_SAMPLES)
                ? 1
                : (group.last() - position) / following;
        samples.addRow(keyAt(position), weight);
        position += weight;
      }
    }
    samples.sort();
  }

  public List<Range> all() {
    return LazyList.of(
        starts.size() - 1,
        group -> new Range(starts.getInt(group, 0), starts.getInt(group + 1, 0) - 1));
  }

  /** The number of a key. Within a group, the keys are in the order of their numbers. */
  public int keyAt(int position) {
    return order.getInt(position, 0);
  }

  /** The numbers of a group's keys. */
  public IntStream keysOf(Range group) {
    return IntStream.rangeClosed(group.first(), group.last()).map(this::keyAt);
  }

  public KeyHistories histories() {
    return histories;
  }

  /** The latest first. The keys of a group have as many, and those of one index correspond. */
  public List<KeyRecord> relevantRecords(int key) {
    return traits.relevant(histories.recordsOf(key));
  }

  /** The offset of a key's last record, even if only a deleted segment has that record. */
  public long highestOffset(int key) {
    return Math.max(deleted.tombstoneOffset(key), histories.lastOffsetOf(key));
  }

  /** All offsets that a rule can ask about; those of one index correspond within a group. */
  public long[] offsetsOf(int key) {
    List<KeyRecord> relevant = relevantRecords(key);
    long inDeletedSegment = deleted.tombstoneOffset(key);
    long[] offsets = new long[relevant.size() + (inDeletedSegment < 0 ? 0 : 1)];
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = i < relevant.size() ? relevant.get(i).offset() : inDeletedSegment;
    }
    return offsets;
  }

  @Override
  public void close() {
    order.close();
    starts.close();
    samples.close();
  }
}
