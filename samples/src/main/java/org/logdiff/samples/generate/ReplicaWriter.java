package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;

/** Writes what one broker holds of a partition, as its cleaner has left it. */
final class ReplicaWriter {
  private static final long DAY_MS = 24 * 60 * 60 * 1000L;

  /** The part of the log that cleaners have not come to: one of so many batches. */
  private static final long UNCLEANED_ONE_OF = 64;

  private final ReplicaOptions options;
  private final int replica;
  private final int partition;
  private final History history;
  private final WrittenBatches batches;
  private final BatchEncoder encoder;
  private final long cleanedBatches;
  private final long cleanedRecords;

  /** By number of data batch, as far as the cleaner has got: its records supersede none. */
  private final BitSet aborted = new BitSet();

  ReplicaWriter(ReplicaOptions options, int replica, int partition) {
    this.options = options;
    this.replica = replica;
    this.partition = partition;
    history = new History(options, partition);
    batches = WrittenBatches.of(options, partition);
    encoder = new BatchEncoder(options, history);
    if (options.shape() == Shape.UNEVEN) {
      cleanedBatches = batches.count() * (options.replicas() - replica) / (options.replicas() + 1);
      cleanedRecords = noteAborted();
    } else {
      cleanedBatches = batches.count() - batches.count() / UNCLEANED_ONE_OF - 1;
      cleanedRecords = cleanedBatches * options.recordsPerBatch();
    }
  }

  /** Gives the number of records that were written up to where the cleaner has got. */
  private long noteAborted() {
    WrittenBatches all = WrittenBatches.of(options, partition);
    WrittenBatch batch = all.next();
    for (; batch.number() < cleanedBatches; batch = all.next()) {
      if (batch.abortedBy() != Long.MAX_VALUE) {
        aborted.set(dataBatchOf(batch.firstRecord()));
      }
    }
    return batch.firstRecord();
  }

  private int dataBatchOf(long record) {
    return Math.toIntExact(record / options.recordsPerBatch());
  }

  void write(LogDirFiles files) throws IOException {
    Path directory = files.newPartition(LogDirFiles.TOPIC, partition);
    long endOffset = 0;
    long cleanedTo = 0;
    try (SegmentWriter segments = new SegmentWriter(directory, options.segmentBytes())) {
      for (WrittenBatch batch = batches.next(); batch != null; batch = batches.next()) {
        if (batch.number() >= cleanedBatches && cleanedTo == 0) {
          segments.roll(batch.baseOffset());
          cleanedTo = batch.baseOffset();
        }
        write(batch, segments);
        endOffset = batch.lastOffset() + 1;
      }
    }
    boolean isCleaned = options.shape().isCleaned(replica);
    files.add(LogDirFiles.TOPIC, partition, endOffset, isCleaned ? cleanedTo : -1);
  }

  private void write(WrittenBatch batch, SegmentWriter segments) throws IOException {
    boolean isCleaned = options.shape().isCleaned(replica) && batch.number() < cleanedBatches;
    if (isCleaned && batch.abortedBy() < cleanedBatches) {
      return;
    }
    ByteBuffer bytes =
        batch.marker() != null
            ? encoder.marker(batch, isCleaned && batch.isAbort() ? horizonMs() : -1)
            : encoder.data(
                batch, record -> isKept(record, isCleaned), isCleaned ? horizonMs() : -1);
    if (bytes != null) {
      segments.append(bytes, batch, encoder.maxTimestampMs(), encoder.offsetOfMaxTimestamp());
    }
  }

  private boolean isKept(long record, boolean isCleaned) {
    if (record == history.lostTombstone()) {
      return false;
    }
    boolean isSupersededHere =
        record == history.orphan()
            ? replica < options.replicas() - 1
            : isCleaned && supersedes(history.supersededBy(record));
    return !isSupersededHere;
  }

  private boolean supersedes(long record) {
    return record < cleanedRecords && !aborted.get(dataBatchOf(record));
  }

  /** Each cleaner came at another time. */
  private long horizonMs() {
    return history.endMs() + DAY_MS + replica * DAY_MS / 10;
  }
}
