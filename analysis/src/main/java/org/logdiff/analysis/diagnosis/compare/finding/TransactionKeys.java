package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.KeyListDigest;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.SharedKeys;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.replica.walk.QuietScan;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/** Counts the distinct keys that any replica still has of some transactions, in one pass. */
final class TransactionKeys implements AutoCloseable {
  /**
   * @param offsets from the transaction's first record to its last
   */
  record Data(long producerId, OffsetRange offsets) {}

  private final List<Data> transactions;
  private final Map<Long, List<Integer>> byProducer;

  private final boolean makesDigests;

  /** For each record: 16 bytes of its key's hash, and its transaction's index. */
  private final LongTable hashes;

  /**
   * Each row has a transaction's index in its upper half, and the number of one of its {@link
   * SharedKeys}.
   */
  private final LongTable shared;

  private final Map<Integer, List<Bytes>> examples = new HashMap<>();

  TransactionKeys(List<Data> transactions, boolean makesDigests, PagePool memory) {
    this.makesDigests = makesDigests;
    this.transactions = transactions;
    byProducer =
        IntStream.range(0, transactions.size())
            .boxed()
            .collect(Collectors.groupingBy(i -> transactions.get(i).producerId));
    hashes = new LongTable(memory, 3);
    shared = new LongTable(memory, 1);
  }

  Map<Data, LossDetail.Keys> read(
      ParallelWalk walk, List<ReplicaRange> ranges, LongConsumer progress) throws IOException {
    OffsetRanges wanted = OffsetRanges.of(transactions.stream().map(Data::offsets).toList());
    walk.walkOnly(
        (replica, first, last) -> wanted.intersects(first, last),
        Scan::new,
        scan ->
            scan.first.forEach(
                (index, keys) -> keys.forEach(key -> addExample(examples, index, key))),
        progress);
    hashes.sort();
    findShared();
    long[] counts = new long[transactions.size()];
    List<KeyListDigest> digests = transactions.stream().map(any -> new KeyListDigest()).toList();
    for (int row = 0; row < hashes.size(); row++) {
      if (isFirstInTransaction(row)) {
        counts[hashes.getInt(row, 2)]++;
        digests.get(hashes.getInt(row, 2)).add(hashes.get(row, 0), hashes.get(row, 1));
      }
    }
    Map<Data, LossDetail.Keys> keys = new HashMap<>();
    for (int i = 0; i < counts.length; i++) {
      OffsetRange offsets = transactions.get(i).offsets;
      boolean areAll =
          ranges.stream().noneMatch(range -> range.mayHide(offsets.first(), offsets.last()));
      keys.put(
          transactions.get(i),
          new LossDetail.Keys(
              examples.getOrDefault(i, List.of()).stream().map(KeyEvidence::new).toList(),
              counts[i],
              areAll,
              areAll && makesDigests ? digests.get(i).toString() : null,
              sharedBy(i),
              List.of()));
    }
    return keys;
  }

  /** The transactions that wrote any of some keys. After {@link #read}. */
  Set<Data> havingAnyOf(Stream<Bytes> keys) {
    MessageDigest sha256 = Fingerprint.digest("SHA-256");
    Set<Data> found = new HashSet<>();
    keys.forEach(key -> {
      KeyHash hash = hashOf(key.toArray(), 0, key.length(), sha256);
      for (int row = hashes.firstAtOrAbove(hash.high());
          row < hashes.size() && hashes.get(row, 0) == hash.high();
          row++) {
        if (hashes.get(row, 1) == hash.low()) {
          found.add(transactions.get(hashes.getInt(row, 2)));
        }
      }
    });
    return found;
  }

  /** Numbers the keys of several transactions, after the hashes were sorted. */
  private void findShared() {
    for (int first = 0, row = 1, number = 0; row <= hashes.size(); row++) {
      if (row < hashes.size() && hashes.beginAlike(first, row, 2)) {
        continue;
      }
      if (!hashes.beginAlike(first, row - 1, 3)) {
        for (int each = first; each < row; each++) {
          if (isFirstInTransaction(each)) {
            shared.addRow(hashes.get(each, 2) << Integer.SIZE | number);
          }
        }
        number++;
      }
      first = row;
    }
    shared.sort();
  }

  private boolean isFirstInTransaction(int row) {
    return row == 0 || !hashes.beginAlike(row - 1, row, 3);
  }

  private SharedKeys sharedBy(long transaction) {
    int from = shared.firstAtOrAbove(transaction << Integer.SIZE);
    int until = shared.firstAtOrAbove((transaction + 1) << Integer.SIZE);
    return from == until
        ? SharedKeys.NONE
        : SharedKeys.of(IntStream.range(from, until).map(row -> shared.getInt(row, 0)));
  }

  private static void addExample(Map<Integer, List<Bytes>> into, int transaction, Bytes key) {
    List<Bytes> own =
        into.computeIfAbsent(transaction, any -> new ArrayList<>(LossDetail.Keys.MOST_EXAMPLES));
    if (own.size() < LossDetail.Keys.MOST_EXAMPLES && !own.contains(key)) {
      own.add(key);
    }
  }

  private final class Scan extends QuietScan {
    private final Map<Integer, List<Bytes>> first = new HashMap<>();
    private final MessageDigest sha256 = Fingerprint.digest("SHA-256");

    /** The transactions of the producer that was asked for last. */
    private List<Integer> ofProducer;

    private long producerId;

    @Override
    public boolean wantsRecordsOf(int mask, ReplicaCursor cursor, Alignment alignment) {
      SegmentCursor batch = cursor.span();
      return batch.recordsCount() > 0
          && candidates(batch).stream()
              .map(transactions::get)
              .anyMatch(each ->
                  each.offsets.first() <= batch.lastOffset()
                      && batch.baseOffset() <= each.offsets.last());
    }

    private List<Integer> candidates(SegmentCursor batch) {
      if (ofProducer == null || producerId != batch.producerId()) {
        producerId = batch.producerId();
        ofProducer = byProducer.getOrDefault(producerId, List.of());
      }
      return batch.isControl() ? List.of() : ofProducer;
    }

    @Override
    public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
      ReplicaCursor cursor = alignment.cursor(Alignment.lowestOf(mask));
      RecordCursor record = cursor.records();
      for (Integer index : candidates(cursor.span())) {
        if (record.hasKey() && transactions.get(index).offsets.contains(offset)) {
          if (first.getOrDefault(index, List.of()).size() < LossDetail.Keys.MOST_EXAMPLES) {
            addExample(first, index, record.key().orElseThrow());
          }
          KeyHash hash = hashOf(record.array(), record.keyAt(), record.keyLength(), sha256);
          synchronized (hashes) {
            hashes.addRow(hash.high(), hash.low(), index);
          }
        }
      }
    }
  }

  private KeyHash hashOf(byte[] bytes, int at, int length, MessageDigest sha256) {
    if (!makesDigests) {
      return KeyHash.of(bytes, at, length);
    }
    sha256.update(bytes, at, length);
    ByteBuffer hash = ByteBuffer.wrap(sha256.digest());
    return new KeyHash(hash.getLong(), hash.getLong());
  }

  @Override
  public void close() {
    hashes.close();
    shared.close();
  }
}
