package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What distinguishes the writer's records from those of producers, also after a kill. A record is
 * written byte for byte, so it cannot carry a mark. The file {@code batch} has the records that are
 * under way, and {@code written} has the offsets of the earlier ones. A batch that is not settled
 * waits in {@code batch-PARTITION}.
 */
final class Journal {
  private final Path directory;
  private final Path batchFile;
  private final Path writtenFile;

  Journal(Path directory) {
    this.directory = directory;
    batchFile = directory.resolve("batch");
    writtenFile = directory.resolve("written");
  }

  /** The writer of a script that was killed can still be running. */
  Closeable lock() throws IOException {
    Files.createDirectories(directory);
    FileChannel channel =
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      throw new IOException("another writer is still running with " + directory);
    }
    return channel;
  }

  boolean hasOpenBatch() throws IOException {
    return Files.exists(batchFile) || (Files.isDirectory(directory) && !allWaiting().isEmpty());
  }

  boolean hasWritten(String job) throws IOException {
    try (Stream<String> lines =
        Files.exists(writtenFile) ? Files.lines(writtenFile) : Stream.of()) {
      return lines.anyMatch(line -> line.startsWith(job + " "));
    }
  }

  Optional<Batch> unfinished() throws IOException {
    return read(batchFile);
  }

  Optional<Batch> waiting(TopicPartition partition) throws IOException {
    return read(waitingFile(partition));
  }

  List<Batch> allWaiting() throws IOException {
    List<Batch> batches = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "batch-*")) {
      for (Path file : files) {
        read(file).ifPresent(batches::add);
      }
    }
    return batches;
  }

  private Path waitingFile(TopicPartition partition) {
    return directory.resolve("batch-" + partition);
  }

  private static Optional<Batch> read(Path file) throws IOException {
    try {
      return Files.exists(file)
          ? Optional.of(Batch.parse(Files.readAllLines(file)))
          : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(file + " is damaged", e);
    }
  }

  /** Forgets the batch that was taken up last. */
  void drop(Batch batch) throws IOException {
    Files.deleteIfExists(waitingFile(batch.partition()));
    Files.deleteIfExists(batchFile);
  }

  void save(Batch batch) throws IOException {
    Path fresh = directory.resolve("batch.new");
    write(fresh, batch.text(), StandardOpenOption.TRUNCATE_EXISTING);
    Files.move(fresh, batchFile, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * @param givenUp the keys that no later run is to check
   */
  void finish(Batch batch, Set<String> givenUp) throws IOException {
    String prefix = prefix(batch.job(), batch.partition(), batch.topicId());
    StringBuilder lines = new StringBuilder();
    // The line break before and the full stop behind make a line harmless that was cut short.
    batch
        .ownOffsets()
        .forEachRange((first, last) -> lines.append("\n" + prefix + first + " " + last + " ."));
    write(writtenFile, lines.toString(), StandardOpenOption.APPEND);
    Batch rest = batch.without(givenUp);
    if (batch.isSettled() || rest.isSettled()) {
      drop(batch);
    } else {
      save(rest);
      Files.move(batchFile, waitingFile(batch.partition()), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  OffsetSet written(String job, TopicPartition partition, String topicId) throws IOException {
    OffsetSet offsets = new OffsetSet();
    for (String each :
        Files.exists(writtenFile) ? List.of(job, KeyWriter.TOMBSTONES_JOB) : List.<String>of()) {
      String prefix = prefix(each, partition, topicId);
      try (Stream<String> lines = Files.lines(writtenFile)) {
        lines
            .filter(line -> line.startsWith(prefix) && line.endsWith(" ."))
            .map(line -> line.substring(prefix.length()).split(" ", -1))
            .forEach(range -> offsets.add(Long.parseLong(range[0]), Long.parseLong(range[1])));
      }
    }
    return offsets;
  }

  private static String prefix(String job, TopicPartition partition, String topicId) {
    return job + " " + partition + " " + topicId + " ";
  }

  private static void write(Path file, String text, StandardOpenOption mode) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, mode)) {
      Channels.newOutputStream(channel).write(text.getBytes(UTF_8));
      channel.force(true);
    }
  }
}
