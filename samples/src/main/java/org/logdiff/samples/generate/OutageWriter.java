package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.ControlRecordType;

/** Writes what one broker holds of a partition after broker 2 has returned from a long outage. */
final class OutageWriter implements RecordContents {
  /** Of so many keys, one is deleted or updated during the outage. */
  private static final int CHANGED_ONE_OF = 5;

  private static final int BATCHES_PER_TRANSACTION = 4;
  private static final long PRIME = 1_000_000_007;

  private final ReplicaOptions options;
  private final boolean wasDown;
  private final long keys;
  private final long changes;
  private final boolean isTransactional;
  private final History history;
  private final BatchEncoder encoder;
  private final List<Producer> producers;
  private SegmentWriter segments;
  private long offset;
  private long record;

  /** The offset at which each leader epoch has begun. */
  private final List<Long> epochStarts = new ArrayList<>(List.of(0L));

  private static final class Producer {
    long id;
    short epoch;
    int sequence;
    int batches;

    /** Of the transaction that is open on this replica; -1 for none. */
    long firstOffset = -1;

    Producer(long id) {
      this.id = id;
    }
  }

  private OutageWriter(
      ReplicaOptions options, int replica, int number, long keys, boolean isTransactional) {
    this.options = options;
    this.keys = keys;
    this.isTransactional = isTransactional;
    wasDown = replica == 1;
    changes = options.shape().losesTombstones() ? keys / CHANGED_ONE_OF : keys;
    history = new History(options, number);
    encoder = new BatchEncoder(options, this);
    producers =
        LongStream.range(0, options.producers())
            .mapToObj(each -> new Producer(1000 + number * 1_000_000L + each))
            .toList();
  }

  static void writeAll(ReplicaOptions options, int replica, LogDirFiles files) throws IOException {
    if (options.shape() == Shape.BROKEN) {
      for (int partition = 0; partition < options.partitions(); partition++) {
        new OutageWriter(options, replica, partition, options.records(), false)
            .write(files, LogDirFiles.TOPIC, partition);
      }
      return;
    }
    boolean losesMarkers = options.shape() != Shape.OUTAGE;
    new OutageWriter(options, replica, 0, options.records(), losesMarkers)
        .write(files, LogDirFiles.TOPIC, 0);
    if (!losesMarkers) {
      new OutageWriter(options, replica, 1, options.records() / 2, true)
          .write(files, "store-changelog", 0);
      for (int partition = 0; partition < options.partitions(); partition++) {
        new OutageWriter(
                options, replica, 2 + partition, options.records() / options.partitions(), false)
            .write(files, "bar", partition);
      }
    }
  }

  private void write(LogDirFiles files, String topic, int partition) throws IOException {
    Path directory = files.newPartition(topic, partition);
    try (SegmentWriter opened = new SegmentWriter(directory, options.segmentBytes())) {
      segments = opened;
      if (options.shape().losesTombstones()) {
        loseTombstones(directory);
      } else {
        loseMarkers(options.shape() == Shape.LOST_COMMITS);
      }
      long cleanedTo = offset;
      segments.roll(offset);
      // On broker 2, each producer's next marker also ends the transaction that lost its own.
      for (Producer producer : producers) {
        append(producer, 1, any -> true);
        end(producer, options.shape() != Shape.LOST_COMMITS, true);
      }
      writeSnapshot(directory);
      LogDirFiles.writeLeaderEpochs(directory, epochStarts);
      files.add(topic, partition, offset, cleanedTo);
    }
  }

  private void loseTombstones(Path directory) throws IOException {
    commit(
        keys,
        key ->
            key >= changes * CHANGED_ONE_OF
                || key != changedKeyOf(key / CHANGED_ONE_OF)
                || (wasDown && isDeleted(key)));
    if (wasDown) {
      writeSnapshot(directory);
    }
    commit(changes, change -> !isTombstone(change));
  }

  /**
   * A marker goes only after its data, so later transactions overwrite or delete committed data.
   */
  private void loseMarkers(boolean isCommit) throws IOException {
    // Broker 2's cleaner has let the first half of the aborted records supersede their keys'
    // values.

    commit(keys, key -> isCommit ? wasDown : !wasDown || key >= keys / 2);
    for (int i = 0; i < producers.size(); i++) {
      for (long until = keys + keys * (i + 1) / producers.size(); record < until; ) {
        append(producers.get(i), until - record, any -> wasDown);
      }
    }
    for (Producer producer : producers) {
      end(producer, isCommit, false);
    }
    if (isCommit) {
      commit(keys, change -> !isTombstone(change), List.of(new Producer(0)));
    }
  }

  private void commit(long records, LongPredicate isKept) throws IOException {
    commit(records, isKept, producers);
  }

  private void commit(long records, LongPredicate isKept, List<Producer> writers)
      throws IOException {
    long until = record + records;
    for (int turn = 0; record < until; turn++) {
      Producer producer = writers.get(turn % writers.size());
      append(producer, until - record, isKept);
      if (producer.batches == BATCHES_PER_TRANSACTION) {
        end(producer, true, true);
      }
    }
    for (Producer producer : writers) {
      end(producer, true, true);
    }
  }

  private void append(Producer producer, long mostRecords, LongPredicate isKept)
      throws IOException {
    if (epochStarts.size() <= dueEpoch()) {
      encoder.useLeaderEpoch(epochStarts.size());
      epochStarts.add(offset);
    }
    WrittenBatch batch =
        batch(producer, (int) Math.min(mostRecords, options.recordsPerBatch()), null);
    ByteBuffer bytes = encoder.data(batch, isKept, -1);
    if (bytes != null) {
      segments.append(bytes, batch, encoder.maxTimestampMs(), encoder.offsetOfMaxTimestamp());
      producer.firstOffset = producer.firstOffset < 0 ? offset : producer.firstOffset;
    }
    producer.batches++;
    producer.sequence += batch.recordsCount();
    record += batch.recordsCount();
    offset += batch.recordsCount();
  }

  /** The last leader is elected during the outage, and the others at equal distances before it. */
  private long dueEpoch() {
    int last = options.epochs() - 1;
    return record >= keys + changes / 2 ? last : Math.min(record, keys - 1) * last / keys;
  }

  private void end(Producer producer, boolean isCommit, boolean isReceived) throws IOException {
    if (!isTransactional || producer.batches == 0) {
      return;
    }
    if (!options.usesOldProtocol()) {
      producer.epoch++;
      producer.sequence = 0;
    }
    if (isReceived && producer.firstOffset >= 0) {
      WrittenBatch marker =
          batch(producer, 1, isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT);
      segments.append(encoder.marker(marker, -1), marker, encoder.maxTimestampMs(), offset);
      producer.firstOffset = -1;
    }
    if (producer.epoch == Short.MAX_VALUE - 1) {
      producer.id += producers.size();
      producer.epoch = 0;
    }
    producer.batches = 0;
    offset++;
  }

  private WrittenBatch batch(Producer producer, int records, ControlRecordType marker) {
    long lastStableOffset =
        marker != ControlRecordType.ABORT
            ? -1
            : producers.stream()
                .filter(other -> other != producer && other.firstOffset >= 0)
                .mapToLong(other -> other.firstOffset)
                .min()
                .orElse(offset + 1);
    return new WrittenBatch(
        0,
        offset,
        record,
        records,
        producer.id,
        producer.epoch,
        producer.sequence,
        isTransactional,
        marker,
        producer.firstOffset,
        Long.MAX_VALUE,
        lastStableOffset);
  }

  /** A broker writes one at its log end when it stops. This one has version 1, and no producers. */
  private void writeSnapshot(Path directory) throws IOException {
    CRC32C checksum = new CRC32C();
    checksum.update(new byte[Integer.BYTES]);
    Files.write(
        directory.resolve("%020d.snapshot".formatted(offset)),
        ByteBuffer.allocate(10).putShort((short) 1).putInt((int) checksum.getValue()).array());
  }

  private static long changedKeyOf(long block) {
    return block * CHANGED_ONE_OF + Math.floorMod(History.mixed(block), CHANGED_ONE_OF);
  }

  private static boolean isDeleted(long key) {
    return History.mixed(~key) < 0;
  }

  private long keyOf(long number) {
    long rounds = options.shape() == Shape.LOST_COMMITS ? 2 : 1;
    if (number < keys || number >= keys + rounds * changes) {
      return number;
    }
    return options.shape().losesTombstones()
        ? changedKeyOf((number - keys) * PRIME % changes)
        : number % keys;
  }

  @Override
  public boolean isTombstone(long number) {
    long firstDeletion = options.shape().losesTombstones() ? keys : 2 * keys;
    return number >= firstDeletion && keyOf(number) < keys && isDeleted(keyOf(number));
  }

  @Override
  public long timestampMs(long number) {
    return history.timestampMs(number);
  }

  @Override
  public ByteBuffer key(long number) {
    return history.key(keyOf(number));
  }

  @Override
  public ByteBuffer value(long number) {
    return isTombstone(number) ? null : history.anyValue(number);
  }
}
