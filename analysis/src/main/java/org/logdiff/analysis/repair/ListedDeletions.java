package org.logdiff.analysis.repair;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyIndex;
import org.logdiff.analysis.replica.key.PagePool;
import org.logdiff.format.Bytes;

/**
 * The gate of the scripts that carry their own tombstones. Running such a script accepts them, so
 * it only finds in the backup each value that they delete, and fails if that backup cannot be read.
 */
public final class ListedDeletions {
  /** Takes the keys of one partition, each once. */
  public interface Listener {
    /**
     * @param value the newest that a replica serves; empty if none serves one
     * @param brokers those that serve a value
     */
    void accept(Bytes key, Optional<Bytes> value, List<Integer> brokers);
  }

  private ListedDeletions() {}

  public static void find(Copies backup, String partition, List<Bytes> keys, Listener listener)
      throws BadInput {
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), keys.size())) {
      keys.forEach(key -> index.add(KeyHash.of(key)));
      Map<Integer, long[]> valueOffsets = new TreeMap<>();
      for (int broker : backup.brokersOf(partition)) {
        long[] offsets = new long[keys.size()];
        Arrays.fill(offsets, SavedKey.NONE);
        valueOffsets.put(broker, offsets);
        backup.read(
            partition,
            broker,
            (found, isCommitted) -> {
              int key = index.numberOf(KeyHash.of(found.record().key().orElseThrow()));
              if (key >= 0 && isCommitted) {
                offsets[key] =
                    found.record().isTombstone() ? SavedKey.NONE : found.record().offset();
              }
            });
      }
      BitSet done = new BitSet();
      for (int broker : valueOffsets.keySet()) {
        backup.read(
            partition,
            broker,
            (found, isCommitted) -> {
              Bytes bytes = found.record().key().orElseThrow();
              int key = index.numberOf(KeyHash.of(bytes));
              if (key >= 0
                  && !done.get(key)
                  && found.record().offset()
                      == valueOffsets.values().stream()
                          .mapToLong(each -> each[key])
                          .max()
                          .orElseThrow()) {
                done.set(key);
                listener.accept(
                    bytes,
                    found.record().value(),
                    valueOffsets.keySet().stream()
                        .filter(id -> valueOffsets.get(id)[key] >= 0)
                        .toList());
              }
            });
      }
      keys.stream()
          .filter(key -> !done.get(index.numberOf(KeyHash.of(key))))
          .forEach(key -> listener.accept(key, Optional.empty(), List.of()));
    }
  }
}
