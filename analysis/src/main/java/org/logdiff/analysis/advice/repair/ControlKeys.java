package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordHeader;

/**
 * The keys of a topic whose fate is known: they are not disputed, and have been live, or deleted,
 * all the time since the comparison. Of a large topic it keeps a sample, which is chosen by the
 * keys' hashes.
 */
public final class ControlKeys {
  private static final long MOST_HEAP_BYTES = 32 << 20;
  private static final int ENTRY_BYTES = 350;
  private static final Bytes NO_BYTES = Bytes.ofUtf8("");

  /**
   * @param value empty for a deleted key, and without bytes if values were not asked for
   * @param isRewritten whether the log has several records of the key
   */
  public record Control(
      int partition,
      Bytes key,
      List<RecordHeader> headers,
      Optional<Bytes> value,
      boolean isRewritten) {
    public boolean isLive() {
      return value.isPresent();
    }
  }

  private final Map<KeyHash, Control> sample = new LinkedHashMap<>();
  private final Set<KeyHash> unsteady = new HashSet<>();
  private final boolean keepsValues;
  private long heapBytes;
  private long disputedCount;
  private double shareOfTopic;

  /** A key is in the sample if its hash has none of these bits. */
  private long mask;

  private ControlKeys(boolean keepsValues) {
    this.keepsValues = keepsValues;
  }

  public static ControlKeys of(
      String topic,
      Decisions decisions,
      Copies copies,
      Predicate<Bytes> isWanted,
      boolean keepsValues)
      throws IOException {
    ControlKeys keys = new ControlKeys(keepsValues);
    Digests disputed = new Digests();
    decisions
        .saved()
        .forEachOf(
            topic,
            key -> {
              disputed.add(SavedIndex.name(topic, key.key()));
              keys.disputedCount += decisions.partitionOf(key) == null ? 0 : 1;
            });
    List<ScopedPartition> partitions =
        decisions.scope().values().stream().filter(each -> each.topic().equals(topic)).toList();
    int partitionCount = 1;
    for (ScopedPartition partition : partitions) {
      partitionCount =
          Math.max(partitionCount, Math.max(partition.partitionCount(), partition.partition() + 1));
      copies.read(
          partition.name(),
          copies.leaderOf(partition),
          (found, isCommitted) -> {
            Bytes key = found.record().key().orElseThrow();
            if (isWanted.test(key) && disputed.indexOf(SavedIndex.name(topic, key)) < 0) {
              keys.note(partition, found.record(), isCommitted);
            }
          });
    }
    keys.shareOfTopic = (double) partitions.size() / partitionCount;
    return keys;
  }

  /** The keys that are no controls, because they were created or deleted since the comparison. */
  List<Bytes> changed() {
    return unsteady.stream().map(hash -> sample.get(hash).key()).toList();
  }

  /** In the order of the logs. */
  public List<Control> all() {
    return sample.entrySet().stream()
        .filter(each -> !unsteady.contains(each.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * An export that is cut short or old lacks the keys at its ends, so those come before the random
   * ones.
   */
  public Set<Control> inOrderOfChoice(String topic) {
    List<Control> all = all();
    List<Control> live = all.stream().filter(Control::isLive).toList();
    Comparator<Control> asText =
        Comparator.comparing(each -> each.key().toArray(), Arrays::compareUnsigned);
    Comparator<Control> asNumber =
        Comparator.<Control>comparingInt(each -> each.key().length()).thenComparing(asText);
    Set<Control> chosen = new LinkedHashSet<>();
    Stream.of(
            live.stream().max(asNumber),
            live.stream().max(asText),
            live.stream().min(asNumber),
            live.stream().reduce((earlier, later) -> later))
        .flatMap(Optional::stream)
        .forEach(chosen::add);
    Map<Integer, Control> byHash = new TreeMap<>();
    all.forEach(each -> byHash.put(ControlId.hashOf(topic, each.key()), each));
    chosen.addAll(byHash.values());
    return chosen;
  }

  /** How many keys may exist in the whole topic, if the other partitions are as large as these. */
  public long estimatedKeysOfTopic() {
    long live = sample.values().stream().filter(Control::isLive).count();
    return Math.round((double) (live * (mask + 1) + disputedCount) / shareOfTopic);
  }

  private void note(ScopedPartition partition, Record record, boolean isCommitted) {
    Bytes key = record.key().orElseThrow();
    KeyHash hash = KeyHash.of(key);
    if ((hash.high() & mask) != 0) {
      return;
    }
    Control now =
        new Control(
            partition.partition(),
            key,
            record.headers(),
            record.value().map(value -> keepsValues ? value : NO_BYTES),
            sample.containsKey(hash));
    Control earlier = sample.put(hash, now);
    heapBytes += heapBytes(now) - (earlier == null ? 0 : heapBytes(earlier));
    boolean isRecent = !isCommitted || record.offset() >= partition.comparedOffset();
    boolean changesFate = earlier == null || earlier.isLive() != now.isLive();
    if (changesFate && (isRecent || (earlier != null && earlier.partition() != now.partition()))) {
      unsteady.add(hash);
    }
    if (heapBytes > MOST_HEAP_BYTES) {
      mask = mask << 1 | 1;
      sample.keySet().removeIf(each -> (each.high() & mask) != 0);
      unsteady.retainAll(sample.keySet());
      heapBytes = sample.values().stream().mapToLong(ControlKeys::heapBytes).sum();
    }
  }

  private static long heapBytes(Control control) {
    return ENTRY_BYTES * (1L + control.headers().size())
        + 2L * control.key().length()
        + control.value().map(Bytes::length).orElse(0);
  }
}
