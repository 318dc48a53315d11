package org.logdiff.brokers.trial;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;

/**
 * What disks and operators do to a log dir. The list follows the manual's pages on start, salvage
 * and export, and shares nothing with logdiff's code or with the mutations of its other tests.
 */
enum Accident {
  NOTHING(at -> {}),
  BIT_FLIPPED(at -> at.edit(bytes -> flipped(bytes, at.random.nextInt(bytes.length), at.random))),
  HEADER_BIT_FLIPPED(at ->
      at.edit(bytes -> flipped(bytes, at.batchPosition(bytes) + at.random.nextInt(17), at.random))),
  SECTOR_ZEROED(at -> at.edit(bytes -> zeroed(bytes, at.random.nextInt(bytes.length) / 512 * 512))),
  CUT_ANYWHERE(at -> at.edit(bytes -> Arrays.copyOf(bytes, at.random.nextInt(bytes.length)))),
  CUT_BETWEEN_BATCHES(at -> at.edit(bytes -> Arrays.copyOf(bytes, at.batchPosition(bytes)))),
  SEGMENT_EMPTIED(at -> at.edit(bytes -> new byte[0])),
  ZEROS_APPENDED(at -> Files.write(at.segment(), new byte[4096], StandardOpenOption.APPEND)),
  LOG_FILE_REMOVED(at -> Files.delete(at.segment())),
  SEGMENT_REMOVED(at -> at.remove(at.segment().getFileName().toString().replace(".log", ".*"))),
  SEGMENT_COMPRESSED(Accident::compress),
  SEGMENT_OF_OTHER_PARTITION(at -> overlay(at.sibling, at.directory, "0+\\.log")),
  INDEXES_REMOVED(at -> at.remove(".*\\.(time)?index")),
  ALL_BUT_LOGS_REMOVED(at -> at.remove(".*(index|snapshot)")),
  SNAPSHOTS_REMOVED(at -> at.remove(".*\\.snapshot")),
  TRANSACTION_INDEXES_REMOVED(at -> at.remove(".*\\.txnindex")),
  LEADER_EPOCHS_REMOVED(at -> at.remove("leader-epoch-checkpoint")),
  TOPIC_ID_REMOVED(at -> at.remove("partition\\.metadata")),
  DIRECTORY_REMOVED(at -> DataFiles.delete(at.directory)),
  RESTORED_FROM_BACKUP(at -> at.replaceWith(at.backup)),
  BACKUP_COPIED_OVER(at -> overlay(at.backup, at.directory, ".*")),
  COPIED_FROM_OTHER_BROKER(at -> at.replaceWith(Files.exists(at.peer) ? at.peer : at.backup)),
  COPIED_FROM_OTHER_PARTITION(at -> at.replaceWith(at.sibling)),
  COPY_LEFT_BESIDE(at -> EvidenceCopy.copyTree(at.directory, Path.of(at.directory + ".bak"))),
  COPIED_WITHOUT_TIMES(Accident::touch),
  NOTES_LEFT(at -> Files.writeString(at.directory.resolveSibling("notes.txt"), "do not start\n")),
  RECOVERY_FORCED(at -> Files.deleteIfExists(at.directory.resolveSibling(".kafka_cleanshutdown"))),
  CHECKPOINT_REMOVED(at -> Files.deleteIfExists(at.checkpoint())),
  CHECKPOINT_ZEROED(at -> Files.write(at.checkpoint(), new byte[64]));

  private interface Change {
    void apply(Site site) throws IOException;
  }

  private interface Edit {
    byte[] of(byte[] bytes);
  }

  @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
  private final Change change;

  Accident(Change change) {
    this.change = change;
  }

  /** Does nothing if an earlier accident has left no records in the directory. */
  void happen(Site site) throws IOException {
    if (Files.exists(site.directory) && !site.segments().isEmpty()) {
      change.apply(site);
    }
  }

  /**
   * @param directory of the partition that suffers the accident
   * @param backup the same directory at an earlier time
   * @param peer the same partition on another broker, which need not exist
   * @param sibling another partition of the same topic
   */
  record Site(Path directory, Path backup, Path peer, Path sibling, Random random) {
    private List<Path> segments() throws IOException {
      return DataFiles.list(directory).stream()
          .filter(file -> file.toString().endsWith(".log") && file.toFile().length() > 0)
          .toList();
    }

    private Path segment() throws IOException {
      return any(segments());
    }

    private Path checkpoint() {
      return directory.resolveSibling(
          any(List.of("recovery-point", "replication", "log-start", "cleaner"))
              + "-offset-checkpoint");
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    /** A batch begins with its base offset and its length, in 12 bytes. */
    private int batchPosition(byte[] bytes) {
      List<Integer> positions = new ArrayList<>(List.of(0));
      for (int position = 0; position + 17 <= bytes.length; ) {
        positions.add(position);
        position +=
            12 + Math.min(bytes.length, Math.max(0, ByteBuffer.wrap(bytes).getInt(position + 8)));
      }
      return any(positions);
    }

    private void edit(Edit edit) throws IOException {
      Path segment = segment();
      FileTime modified = Files.getLastModifiedTime(segment);
      Files.write(segment, edit.of(Files.readAllBytes(segment)));
      Files.setLastModifiedTime(segment, modified);
    }

    private void remove(String names) throws IOException {
      for (Path file : DataFiles.list(directory)) {
        if (file.getFileName().toString().matches(names)) {
          Files.delete(file);
        }
      }
    }

    private void replaceWith(Path other) throws IOException {
      DataFiles.delete(directory);
      EvidenceCopy.copyTree(other, directory);
    }
  }

  private static byte[] flipped(byte[] bytes, int position, Random random) {
    bytes[position % bytes.length] ^= (byte) (1 << random.nextInt(8));
    return bytes;
  }

  private static byte[] zeroed(byte[] bytes, int position) {
    Arrays.fill(bytes, position, Math.min(bytes.length, position + 512), (byte) 0);
    return bytes;
  }

  private static void overlay(Path from, Path to, String names) throws IOException {
    for (Path file : DataFiles.list(from)) {
      if (file.getFileName().toString().matches(names)) {
        Files.copy(
            file,
            to.resolve(file.getFileName()),
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** As logrotate does to whatever ends in {@code .log}. */
  private static void compress(Site site) throws IOException {
    Path segment = site.segment();
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(Path.of(segment + ".gz")))) {
      Files.copy(segment, out);
    }
    Files.delete(segment);
  }

  private static void touch(Site site) throws IOException {
    for (Path file : DataFiles.list(site.directory)) {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
    }
  }
}
