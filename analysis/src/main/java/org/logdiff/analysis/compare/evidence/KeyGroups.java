package org.logdiff.analysis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.compare.scan.DeletedSegments;
import org.logdiff.analysis.compare.scan.KeyHistories;
import org.logdiff.analysis.compare.scan.KeyHistory;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.replica.key.LongTable;

/**
 * The suspicious keys, in groups for which the same evidence applies: their records have the same
 * {@link RecordTraits}. The keys of a group differ only in how much of the log lies above them.
 */
public final class KeyGroups implements AutoCloseable {
  /** The rules that weigh several keys count up to three. */
  private static final int FEWEST_SAMPLES = 3;

  /** A finding about a marker shows what consumers see of its first ten keys. */
  private static final int FIRST_SAMPLES = 10;

  private static final int MOST_SAMPLES = 32;

  /** Many groups have fewer samples each, down to {@link #FEWEST_SAMPLES}. */
  private static final int SAMPLES_OF_ALL_GROUPS = 512;

  private final KeyHistories histories;
  private final RecordTraits traits;
  private final DeletedSegments deleted;
  private final int fewKeys;

  /** The keys' numbers, group by group. Each row has the group in its upper half. */
  private final LongTable order;

  private final List<Range> groups = new ArrayList<>();
  private final Set<Long> producerIds = new HashSet<>();
  private int leftOut;
  private int blamedByLeftOut;

  /** Positions in the order of {@link #keyAt}, both inclusive. */
  public record Range(int first, int last) {
    public int size() {
      return last - first + 1;
    }
  }

  /** A key that stands for so many keys of its group, itself included. */
  record Sample(KeyHistory history, int weight) {}

  KeyGroups(
      KeyHistories histories, RecordTraits traits, DeletedSegments deleted, ScanRequest request) {
    this.histories = histories;
    this.traits = traits;
    this.deleted = deleted;
    fewKeys = request.listing().options().fewKeys();
    order = new LongTable(request.memory(), 1);
  }

  /**
   * @param mostGroups for which the heap has room. The keys of further groups are left out
   */
  void form(int mostGroups, KeyProgress progress) throws IOException {
    Map<Object, Integer> numbers = new HashMap<>();
    for (int key = 0; key < histories.suspects().size(); key++) {
      Integer group =
          numbers.computeIfAbsent(
              areFew() ? key : evidenceOf(key),
              any -> areFew() || numbers.size() < mostGroups ? numbers.size() : null);
      if (group == null) {
        leftOut++;
        blamedByLeftOut |= histories.suspects().blamedBy(key);
      } else {
        order.addRow((long) group << Integer.SIZE | key);
      }
      progress.advance(1);
    }
    order.sort();
    for (long group = 0; group < numbers.size(); group++) {
      groups.add(
          new Range(
              order.firstAtOrAbove(group << Integer.SIZE),
              order.firstAtOrAbove((group + 1) << Integer.SIZE) - 1));
    }
  }

  private List<Object> evidenceOf(int key) throws IOException {
    List<Object> evidence = new ArrayList<>(2);
    long inDeletedSegment = deleted.tombstoneOffset(key);
    for (KeyRecord record : relevantRecords(key)) {
      evidence.add(traits.of(record));
      if (inDeletedSegment > record.offset()) {
        evidence.add(traits.zoneOf(inDeletedSegment));
      }
      if (record.producerId() >= 0) {
        producerIds.add(record.producerId());
      }
    }
    return evidence;
  }

  /** Whether the keys are so few that each is a group by itself. */
  public boolean areFew() {
    return histories.suspects().size() <= fewKeys;
  }

  /** The first keys of each group, its last, and some in between; in the order of the keys. */
  List<Sample> samples() {
    int most =
        Math.max(
            FEWEST_SAMPLES,
            Math.min(MOST_SAMPLES, SAMPLES_OF_ALL_GROUPS / Math.max(1, groups.size())));
    List<Sample> samples = new ArrayList<>();
    for (Range group : groups) {
      int count = Math.min(most, group.size());
      for (int i = 0, position = group.first(); i < count; i++) {
        int following = count - 1 - i;
        int weight =
            following == 0 || (following > 1 && i < FIRST_SAMPLES)
                ? 1
                : (group.last() - position) / following;
        samples.add(new Sample(histories.of(keyAt(position)), weight));
        position += weight;
      }
    }
    samples.sort(Comparator.comparingInt(sample -> sample.history().number));
    return samples;
  }

  public List<Range> all() {
    return groups;
  }

  /** The number of a key. Within a group, the keys are in the order of their offsets. */
  public int keyAt(int position) {
    return order.getInt(position, 0);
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
    List<KeyRecord> records = histories.recordsOf(key);
    return Math.max(deleted.tombstoneOffset(key), records.get(records.size() - 1).offset());
  }

  /** The producers of the keys' records; empty if the keys {@link #areFew}. */
  public Set<Long> producerIds() {
    return producerIds;
  }

  /** How many keys are in no group, because the heap had no room for theirs. */
  public int leftOut() {
    return leftOut;
  }

  public boolean isBlamedByOneLeftOut(int replica) {
    return (blamedByLeftOut & 1 << replica) != 0;
  }

  @Override
  public void close() {
    order.close();
  }
}
