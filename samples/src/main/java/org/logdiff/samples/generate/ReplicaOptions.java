package org.logdiff.samples.generate;

import java.nio.file.Path;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * What to generate.
 *
 * @param directory gets a log dir {@code kafka1}, {@code kafka2}, ... for each replica
 * @param replicas how many
 * @param partitions {@code foo-0} and so on, each of the given size and with keys of its own
 * @param records written to the log in all, before any cleaner came; markers not counted
 * @param valueBytes of each value
 * @param keyBytes of each key, at least 8
 * @param versions how often each key is written
 * @param recordsPerBatch as the producers wrote them
 * @param tombstoneEvery one of so many records is a tombstone
 * @param producers that write in turn
 * @param segmentBytes a segment does not get larger
 * @param losesTombstone whether the last replica never received the tombstone of one key, which all
 *     others have removed since
 * @param usesOldProtocol whether a producer keeps its epoch from one transaction to the next
 * @param epochs how many leader epochs each log has
 */
public record ReplicaOptions(
    Path directory,
    Shape shape,
    long seed,
    int replicas,
    int partitions,
    long records,
    int valueBytes,
    int keyBytes,
    int versions,
    int recordsPerBatch,
    int tombstoneEvery,
    int producers,
    long segmentBytes,
    CompressionType codec,
    boolean losesTombstone,
    boolean usesOldProtocol,
    int epochs,
    ActiveIndexes indexes) {
  /** What a record takes beside key and value, about. */
  private static final int RECORD_OVERHEAD_BYTES = 9;

  private static final int BATCH_HEADER_BYTES = 61;

  public ReplicaOptions {
    require(replicas >= 2, "at least two replicas");
    require(partitions >= 1, "at least one partition");
    require(keyBytes >= Long.BYTES, "keys of at least 8 bytes");
    require(recordsPerBatch >= 1 && recordsPerBatch <= 10_000, "1 to 10000 records in a batch");
    require(versions >= 1 && tombstoneEvery >= 1 && producers >= 1, "counts of at least 1");
    require(records >= 100L * recordsPerBatch, "at least 100 batches");
    require(
        epochs == 1 || (shape.hasOutage() && epochs > 1 && epochs <= records / recordsPerBatch),
        "--epochs only with an outage, and at most one for each batch");
    require(valueBytes >= 0, "more bytes than keys and batch headers take");
    require(
        !shape.hasTransactions() || shape == Shape.UNEVEN || versions == 1,
        "one version of each key");
    require(!shape.hasTransactions() || !losesTombstone, "no lost tombstone in transactions");
    require(
        shape.hasOutage() || shape.isBusy() ? !losesTombstone && versions == 1 : !usesOldProtocol,
        "--old-protocol only with an outage or a busy shape, and --lost-tombstone and --versions only without");
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException("wanted: " + what);
    }
  }

  /** Reads {@code --name value} pairs. */
  static ReplicaOptions of(Arguments arguments) {
    Shape shape = Shape.named(arguments.text("shape", "equal"));
    int keyBytes = (int) arguments.number("key-bytes", 16);
    int perBatch =
        shape == Shape.SINGLE || shape.isBusy()
            ? 1
            : (int) arguments.number("records-per-batch", shape.isChangelog() ? 2 : 100);
    long records =
        arguments.number(
            "records", shape == Shape.CLUSTER ? 1000 : shape.isBusy() ? 210_000 : 1_000_000);
    long bytes = arguments.number("bytes", 0);
    long overhead = keyBytes + RECORD_OVERHEAD_BYTES + BATCH_HEADER_BYTES / perBatch;
    long valueBytes =
        bytes == 0 ? arguments.number("value-bytes", 100) : bytes / records - overhead;
    boolean isRewritten = shape == Shape.REWRITTEN;
    int producers = shape.isChangelog() ? 4 : shape == Shape.TRANSACTIONS ? 1000 : 10;
    return new ReplicaOptions(
        Path.of(arguments.text("directory", "")),
        shape,
        arguments.number("seed", 1),
        (int)
            arguments.number(
                "replicas", shape.isChangelog() || shape.hasOutage() || shape.isBusy() ? 3 : 2),
        (int)
            arguments.number(
                "partitions", shape == Shape.CLUSTER ? 2000 : shape == Shape.OUTAGE ? 48 : 1),
        records,
        (int) valueBytes,
        keyBytes,
        (int) arguments.number("versions", shape == Shape.BEHIND || shape == Shape.UNEVEN ? 2 : 1),
        perBatch,
        (int) arguments.number("tombstone-every", isRewritten ? perBatch : 1000),
        (int) arguments.number("producers", shape.isBusy() ? 500 : producers),
        arguments.number("segment-bytes", shape.isBusy() ? 100L << 20 : 1L << 30),
        CompressionType.forName(arguments.text("codec", "none")),
        arguments.flag("lost-tombstone"),
        arguments.flag("old-protocol"),
        (int) arguments.number("epochs", shape == Shape.BROKEN ? 3 : 1),
        ActiveIndexes.named(
            arguments.text("indexes", shape == Shape.BUSY_COPIED ? "sparse" : "trimmed")));
  }
}
