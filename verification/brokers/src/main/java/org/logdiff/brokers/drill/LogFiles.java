package org.logdiff.brokers.drill;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.server.Server;

/** Finds a broker's directories, segments and batches, for mishaps to act on. */
final class LogFiles {
  private static final Pattern PARTITION_DIRECTORY =
      Pattern.compile("(.+)-(\\d+)(\\.\\w+-(delete|stray|future))?");

  // Positions in the header of a batch with magic 2.
  private static final int LENGTH = 8;
  static final int LEADER_EPOCH = 12;
  private static final int CRC = 17;
  private static final int ATTRIBUTES = 21;
  private static final int LAST_OFFSET_DELTA = 23;
  private static final int MAX_TIMESTAMP = 35;
  private static final int RECORDS = 57;
  private static final int CONTROL_FLAG = 0x20;

  private LogFiles() {}

  record Batch(
      Path file,
      int position,
      int bytes,
      long first,
      long last,
      int records,
      long maxTimestampMs,
      boolean isMarker) {}

  /** The entries of a directory, sorted; none if it does not exist. */
  static List<Path> list(Path directory) throws IOException {
    return Files.isDirectory(directory) ? DataFiles.list(directory) : List.of();
  }

  /** The entries of a directory whose names end so. */
  static List<Path> list(Path directory, String ending) throws IOException {
    return list(directory).stream().filter(path -> path.toString().endsWith(ending)).toList();
  }

  /** The entries of all of a broker's log dirs. */
  static List<Path> entries(Server broker) throws IOException {
    List<Path> entries = new ArrayList<>();
    for (Path logDir : broker.logDirs()) {
      entries.addAll(list(logDir));
    }
    return entries;
  }

  static boolean hasDeletedFiles(Server broker) throws IOException {
    for (Path entry : entries(broker)) {
      if (entry.toString().endsWith("-delete") || !list(entry, ".deleted").isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a segment of the partition has a record at this offset; true while it is replaced. */
  static boolean mayHave(Server broker, TopicPartition partition, long offset) {
    try {
      for (Path segment : segments(broker, partition)) {
        if (batches(segment).stream()
            .anyMatch(batch ->
                batch.first() <= offset && offset <= batch.last() && batch.records() > 0)) {
          return true;
        }
      }
      return !list(directory(broker, partition).orElseThrow(), ".swap").isEmpty();
    } catch (IOException e) {
      return true; // the cleaner has just replaced a segment
    }
  }

  /** Dates each segment by its last record, as if the broker had written it then. */
  static void backdate(Server broker, TopicPartition partition) throws IOException {
    for (Path segment : segments(broker, partition)) {
      List<Batch> batches = batches(segment);
      Files.setLastModifiedTime(
          segment, FileTime.fromMillis(batches.get(batches.size() - 1).maxTimestampMs()));
    }
  }

  /** The partition whose records a directory has, also if Kafka has set it aside. */
  static Optional<TopicPartition> partitionOf(Path directory) {
    Matcher name = PARTITION_DIRECTORY.matcher(directory.getFileName().toString());
    return name.matches()
        ? Optional.of(new TopicPartition(name.group(1), Integer.parseInt(name.group(2))))
        : Optional.empty();
  }

  /** The directory in use. */
  static Optional<Path> directory(Server broker, TopicPartition partition) {
    return broker.logDirs().stream()
        .map(logDir -> logDir.resolve(partition.toString()))
        .filter(Files::isDirectory)
        .findFirst();
  }

  /** A log dir that does not have the partition. */
  static Path otherLogDir(Server broker, TopicPartition partition) {
    return broker.logDirs().stream()
        .filter(logDir -> !Files.isDirectory(logDir.resolve(partition.toString())))
        .findFirst()
        .orElseThrow();
  }

  static List<Path> segments(Server broker, TopicPartition partition) throws IOException {
    return list(directory(broker, partition).orElseThrow(), ".log");
  }

  static long baseOffset(Path segment) {
    return Long.parseLong(segment.getFileName().toString().substring(0, 20));
  }

  /** The log file and the files beside it that have its base offset. */
  static List<Path> filesOf(Path segment) throws IOException {
    String base = segment.getFileName().toString().substring(0, 20);
    return list(segment.getParent()).stream()
        .filter(file -> file.getFileName().toString().startsWith(base))
        .toList();
  }

  /**
   * Moves files into a new folder.
   *
   * @return what puts them back
   */
  static Scene.Act moveAway(List<Path> files, Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "moved");
    for (Path file : files) {
      Files.move(file, folder.resolve(file.getFileName()));
    }
    return () -> {
      for (Path file : files) {
        Files.move(folder.resolve(file.getFileName()), file);
      }
    };
  }

  static List<Batch> batches(Path segment) throws IOException {
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(segment));
    List<Batch> batches = new ArrayList<>();
    for (int at = 0; at < log.limit(); ) {
      int bytes = LENGTH + Integer.BYTES + log.getInt(at + LENGTH);
      long first = log.getLong(at);
      long last = first + log.getInt(at + LAST_OFFSET_DELTA);
      boolean isMarker = (log.getShort(at + ATTRIBUTES) & CONTROL_FLAG) != 0;
      batches.add(
          new Batch(
              segment,
              at,
              bytes,
              first,
              last,
              log.getInt(at + RECORDS),
              log.getLong(at + MAX_TIMESTAMP),
              isMarker));
      at += bytes;
    }
    return batches;
  }

  /** The batches of all segments but the last. */
  static List<Batch> closedBatches(Server broker, TopicPartition partition) throws IOException {
    List<Path> segments = segments(broker, partition);
    List<Batch> batches = new ArrayList<>();
    for (Path segment : segments.subList(0, segments.size() - 1)) {
      batches.addAll(batches(segment));
    }
    return batches;
  }

  static Batch lastBatch(Server broker, TopicPartition partition) throws IOException {
    List<Path> segments = segments(broker, partition);
    List<Batch> batches = batches(segments.get(segments.size() - 1));
    return batches.get(batches.size() - 1);
  }

  /**
   * Changes a batch of a stopped broker, which may get shorter, and corrects its length and
   * checksum.
   */
  static void rewrite(Batch batch, Consumer<ByteBuffer> change) throws IOException {
    byte[] log = Files.readAllBytes(batch.file());
    ByteBuffer bytes = ByteBuffer.wrap(log).slice(batch.position(), batch.bytes());
    change.accept(bytes);
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(ATTRIBUTES, bytes.limit() - ATTRIBUTES));
    bytes.putInt(LENGTH, bytes.limit() - LEADER_EPOCH).putInt(CRC, (int) crc.getValue());
    try (OutputStream out = Files.newOutputStream(batch.file())) {
      int end = batch.position() + batch.bytes();
      out.write(log, 0, batch.position() + bytes.limit());
      out.write(log, end, log.length - end);
    }
  }

  /** Leaves only the header of a batch, as a cleaner does with a producer's last batch. */
  static void removeRecords(Batch batch) throws IOException {
    rewrite(batch, bytes -> bytes.putInt(RECORDS, 0).limit(RECORDS + Integer.BYTES));
  }

  /** Leaves the log dirs of a stopped broker as a crash before its first checkpoint does. */
  static void forgetCleanShutdown(Server broker) throws IOException {
    for (Path logDir : broker.logDirs()) {
      Files.deleteIfExists(logDir.resolve(".kafka_cleanshutdown"));
      Files.writeString(logDir.resolve("recovery-point-offset-checkpoint"), "0\n0\n");
    }
  }
}
