package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.index.TransactionIndex;

/** What a disk or an operator does to the partition directory of a stopped broker. */
public enum FileFault {
  TXNINDEX_REMOVED,
  TXNINDEX_EMPTIED,
  /** Between two entries. */
  TXNINDEX_CUT,
  TXNINDEX_CUT_WITHIN_ENTRY,
  SNAPSHOTS_REMOVED,
  SNAPSHOTS_EMPTIED,
  SNAPSHOTS_CUT,
  NEWEST_SNAPSHOT_REMOVED,
  /** With its indexes. */
  SEGMENT_REMOVED,
  SEGMENT_EMPTIED,
  /** Between two batches. */
  SEGMENT_CUT;

  /** Which closed segment a fault hits. */
  public enum Place {
    FIRST,
    MIDDLE,
    NEWEST;

    private Path among(List<Path> files) {
      return files.get(this == FIRST ? 0 : this == MIDDLE ? files.size() / 2 : files.size() - 1);
    }
  }

  public boolean isOfSegment() {
    return compareTo(SEGMENT_REMOVED) >= 0;
  }

  /** Does nothing if the directory has no such file. */
  void strike(Path directory, Place place, SplittableRandom random) throws IOException {
    strike(targets(directory, place), random);
  }

  /** Hits all closed segments from a base offset on. */
  void strikeFrom(Path directory, long baseOffset, SplittableRandom random) throws IOException {
    List<Path> logs = files(directory, ".log");
    Path first = directory.resolve("%020d.log".formatted(baseOffset));
    strike(logs.subList(logs.indexOf(first), logs.size() - 1), random);
  }

  private void strike(List<Path> targets, SplittableRandom random) throws IOException {
    for (Path file : targets) {
      byte[] bytes = Files.readAllBytes(file);
      int entries = bytes.length / TransactionIndex.ENTRY_SIZE_BYTES;
      switch (this) {
        case TXNINDEX_REMOVED, SNAPSHOTS_REMOVED, NEWEST_SNAPSHOT_REMOVED -> Files.delete(file);
        case TXNINDEX_EMPTIED, SNAPSHOTS_EMPTIED, SEGMENT_EMPTIED -> cut(file, bytes, 0);
        case TXNINDEX_CUT ->
            cut(file, bytes, random.nextInt(entries) * TransactionIndex.ENTRY_SIZE_BYTES);
        case TXNINDEX_CUT_WITHIN_ENTRY ->
            cut(file, bytes, random.nextInt(entries) * TransactionIndex.ENTRY_SIZE_BYTES + 9);
        case SNAPSHOTS_CUT -> cut(file, bytes, bytes.length / 2);
        case SEGMENT_CUT -> cut(file, bytes, batchBorder(bytes, random));
        case SEGMENT_REMOVED -> {
          for (String suffix : List.of(".log", ".index", ".timeindex", ".txnindex")) {
            Files.deleteIfExists(
                file.resolveSibling(file.getFileName().toString().replace(".log", suffix)));
          }
        }
      }
    }
  }

  private List<Path> targets(Path directory, Place place) throws IOException {
    if (isOfSegment()) {
      List<Path> logs = files(directory, ".log");
      return logs.size() < 2 ? List.of() : List.of(place.among(logs.subList(0, logs.size() - 1)));
    }
    if (compareTo(SNAPSHOTS_REMOVED) < 0) {
      List<Path> indexes = files(directory, ".txnindex");
      return indexes.isEmpty() ? List.of() : List.of(place.among(indexes));
    }
    List<Path> snapshots = files(directory, ".snapshot");
    return this == NEWEST_SNAPSHOT_REMOVED ? List.of(Place.NEWEST.among(snapshots)) : snapshots;
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(suffix))
          .filter(file -> suffix.equals(".log") || file.toFile().length() > 0)
          .sorted()
          .toList();
    }
  }

  private static int batchBorder(byte[] log, SplittableRandom random) {
    List<Integer> borders = new ArrayList<>();
    for (int at = 0; at < log.length; ) {
      borders.add(at);
      at +=
          RecordBatchHeader.LOG_OVERHEAD_BYTES
              + ByteBuffer.wrap(log).getInt(at + RecordBatchHeader.BATCH_LENGTH_POSITION);
    }
    return borders.size() < 2 ? 0 : borders.get(random.nextInt(1, borders.size()));
  }

  private static void cut(Path file, byte[] bytes, int length) throws IOException {
    Files.write(file, Arrays.copyOf(bytes, length));
  }
}
