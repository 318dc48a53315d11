package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes what one broker holds of a partition in the shape {@link Shape#LARGE}. */
final class CleanerCycleWriter implements RecordContents {
  private static final int LOST_KEYS = 5;

  /** By replica: how much of the log its cleaner has passed. */
  private static final double[] CLEANED_SHARES = {0.98, 0.78, 0.6};

  private static final double INSERTED_SHARE = 4.0 / 9;
  private static final int TOMBSTONE_ONE_OF = 100;

  /** A cleaner has kept the tombstones in so much of the log below its checkpoint. */
  private static final double RETAINED_SHARE = 0.09;

  private final ReplicaOptions options;
  private final History history;
  private final int partition;
  private final int keys;
  private final int cleanedTo;

  /** By key: its last offset below {@link #cleanedTo}. */
  private final int[] latest;

  CleanerCycleWriter(ReplicaOptions options, int replica, int partition) {
    this.options = options;
    this.partition = partition;
    history = new History(options, partition);
    int records = Math.toIntExact(options.records());
    keys = (int) (records * INSERTED_SHARE);
    cleanedTo =
        (int) (records * CLEANED_SHARES[replica % CLEANED_SHARES.length])
            / options.recordsPerBatch()
            * options.recordsPerBatch();
    latest = new int[keys];
    for (int offset = 0; offset < cleanedTo; offset++) {
      if (replica != 1 || !isLostTombstone(offset)) {
        latest[keyOf(offset)] = offset;
      }
    }
  }

  void write(LogDirFiles files) throws IOException {
    Path directory = files.newPartition(LogDirFiles.TOPIC, partition);
    BatchEncoder encoder = new BatchEncoder(options, this);
    List<Long> epochStarts = new ArrayList<>();
    try (SegmentWriter segments = new SegmentWriter(directory, options.segmentBytes())) {
      for (long base = 0; base < options.records(); base += options.recordsPerBatch()) {
        if (epochStarts.size() <= base * options.epochs() / options.records()) {
          encoder.useLeaderEpoch(epochStarts.size());
          epochStarts.add(base);
        }
        if (base == cleanedTo) {
          segments.roll(base);
        }
        int count = (int) Math.min(options.recordsPerBatch(), options.records() - base);
        WrittenBatch batch =
            new WrittenBatch(
                0,
                base,
                base,
                count,
                0,
                (short) 0,
                (int) base,
                false,
                null,
                -1,
                Long.MAX_VALUE,
                -1);
        ByteBuffer bytes =
            encoder.data(batch, this::isKept, base < cleanedTo ? history.endMs() + cleanedTo : -1);
        if (bytes != null) {
          segments.append(bytes, batch, encoder.maxTimestampMs(), encoder.offsetOfMaxTimestamp());
        }
      }
    }
    LogDirFiles.writeLeaderEpochs(directory, epochStarts);
    files.add(LogDirFiles.TOPIC, partition, options.records(), cleanedTo);
  }

  private boolean isKept(long offset) {
    boolean isExpired =
        isTombstone(offset) && offset < cleanedTo - options.records() * RETAINED_SHARE;
    return offset >= cleanedTo || (latest[keyOf(offset)] == offset && !isExpired);
  }

  private boolean isLostTombstone(long offset) {
    return keys <= offset && offset < keys + LOST_KEYS;
  }

  /** The lost keys are spread evenly over the inserts, and are never updated. */
  private int keyOf(long offset) {
    int distance = keys / LOST_KEYS;
    if (offset < keys + LOST_KEYS) {
      return (int) (offset < keys ? offset : (offset - keys) * distance + 1);
    }
    int key = Math.floorMod(History.mixed(offset), keys);
    return key % distance == 1 ? key - 1 : key;
  }

  @Override
  public boolean isTombstone(long offset) {
    return isLostTombstone(offset)
        || (offset >= keys && History.mixed(~offset) % TOMBSTONE_ONE_OF == 0);
  }

  @Override
  public long timestampMs(long offset) {
    return history.timestampMs(offset);
  }

  @Override
  public ByteBuffer key(long offset) {
    return history.key(keyOf(offset));
  }

  @Override
  public ByteBuffer value(long offset) {
    return isTombstone(offset) ? null : history.anyValue(offset);
  }
}
