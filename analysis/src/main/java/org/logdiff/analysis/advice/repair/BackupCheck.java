package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.privacy.Shown;

/**
 * Checks that a rebuild can lose no value that the saved file lacks. It reads the backup again, and
 * does not use the comparison's choice of records. If the replicas serve different values of a key
 * in the list of {@code --keys}, each of these values must be in the file.
 */
public final class BackupCheck implements AutoCloseable {
  private final SavedKeys saved;
  private final Function<Bytes, String> spelling;
  private final Copies backup;
  private final KeyIndex keys;
  private final Map<String, IntStream.Builder> keysByPartition = new LinkedHashMap<>();
  private final Digests savedValues = new Digests();

  private BackupCheck(
      SavedKeys saved, Copies backup, int mostKeys, Function<Bytes, String> spelling) {
    this.spelling = spelling;
    this.saved = saved;
    this.backup = backup;
    keys = new KeyIndex(PagePool.unlimited(), mostKeys);
  }

  /**
   * @param keyList has the lines {@code PARTITION KEY} of {@code --keys}
   * @param spelling gives a key as that list has it
   */
  public static void check(
      SavedKeys saved,
      Copies backup,
      Stream<String> keyList,
      int lineCount,
      Function<Bytes, String> spelling)
      throws IOException {
    try (BackupCheck check = new BackupCheck(saved, backup, lineCount, spelling)) {
      keyList.forEach(check::addKey);
      saved.forEach(check::noteValues);
      for (Map.Entry<String, IntStream.Builder> each : check.keysByPartition.entrySet()) {
        check.checkPartition(each.getKey(), each.getValue().build().toArray());
      }
    }
  }

  private void addKey(String line) {
    KeyHash hash = SavedIndex.hash(line);
    if (keys.add(hash)) {
      keysByPartition
          .computeIfAbsent(line.split("\t", 2)[0], any -> IntStream.builder())
          .add(keys.numberOf(hash));
    }
  }

  private int numberOf(String partition, Bytes key) {
    return keys.numberOf(SavedIndex.hash(partition + "\t" + spelling.apply(key)));
  }

  private void noteValues(SavedKey key) {
    int number = numberOf(key.partitionName(), key.key());
    key.values().forEach(each -> savedValues.add(number + " " + Copies.digest(each.value())));
  }

  /**
   * The copies of running brokers end at different offsets. So a key is left out if it has a record
   * that another copy has not reached, or one whose marker is not in this copy.
   */
  private void checkPartition(String partition, int[] numbers) throws IOException {
    List<long[]> digestsByReplica = new ArrayList<>();
    BitSet unsettled = new BitSet();
    OffsetRange common = backup.commonRange(partition).orElse(null);
    if (common == null) {
      return;
    }
    for (int broker : backup.brokersOf(partition)) {
      long[] digests = new long[numbers.length];
      digestsByReplica.add(digests);
      backup.read(
          partition,
          broker,
          (found, isCommitted) -> {
            Record record = found.record();
            int key = Arrays.binarySearch(numbers, numberOf(partition, record.key().orElseThrow()));
            if (key >= 0 && (!isCommitted || record.offset() > common.last())) {
              unsettled.set(key);
            } else if (key >= 0 && record.offset() >= common.first()) {
              digests[key] = Copies.digest(record.value());
            }
          });
    }
    long lacking =
        IntStream.range(0, numbers.length)
            .filter(key -> !unsettled.get(key))
            .filter(key ->
                isLacking(
                    numbers[key], digestsByReplica.stream().mapToLong(each -> each[key]).toArray()))
            .count();
    if (lacking > 0) {
      throw new BadInput(
          "%s lacks a value that the backup has, for %s of %s."
              .formatted(
                  Shown.path(saved.path()), BadInput.keys(lacking), Shown.partition(partition)));
    }
  }

  private boolean isLacking(int number, long[] digests) {
    return LongStream.of(digests).anyMatch(each -> each != digests[0])
        && LongStream.of(digests)
            .anyMatch(each -> each != 0 && savedValues.indexOf(number + " " + each) < 0);
  }

  @Override
  public void close() {
    keys.close();
  }
}
