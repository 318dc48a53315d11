package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/** Bytes that neither retention nor the cleaner looks after. */
final class FileAccounts {
  /**
   * Twice the defaults of {@code metadata.log.max.record.bytes.between.snapshots} and {@code
   * metadata.log.max.snapshot.interval.ms}.
   */
  private static final long MOST_BYTES_WITHOUT_SNAPSHOT = 2 * (20L << 20);

  private static final long LONGEST_WITHOUT_SNAPSHOT_MS = Duration.ofHours(2).toMillis();

  private FileAccounts() {}

  /** Of a file, or of all below a directory; a directory that links lead to twice counts once. */
  static long bytes(EvidenceView view, DirectoryEntry entry) throws IOException {
    long bytes = 0;
    Set<String> seen = new HashSet<>();
    Deque<DirectoryEntry> left = new ArrayDeque<>(List.of(entry));
    while (!left.isEmpty()) {
      DirectoryEntry next = left.pop();
      bytes += next.sizeBytes();
      if (next.isDirectory()
          && (seen.add(next.fileKey())
              || next.fileKey().isEmpty()
              || next.fileKey().equals("null"))) {
        try {
          left.addAll(view.listAsItLies(next.path()));
        } catch (NoSuchFileException e) {
          continue; // a running broker has just deleted it
        }
      }
    }
    return bytes;
  }

  /**
   * A directory that the broker does not serve. Source: {@code LogManager.loadLog}, Kafka 4.2.1.
   *
   * @param hasReplica whether the broker also has a directory in use of that partition
   */
  static void unserved(
      Account account,
      DirectoryEntry entry,
      PartitionDirectoryName.State state,
      boolean hasReplica,
      UnservedRecords records)
      throws IOException {
    long bytes = account.bytes;
    // A move between log dirs ends by itself, and the replica in use has the records.
    boolean isCopy = state == PartitionDirectoryName.State.FUTURE && hasReplica;
    boolean isMovable = isCopy || records.enter(account, bytes);
    if (isCopy) {
      account.excessBytes = bytes;
    }
    switch (state) {
      case DELETE ->
          account.add(
              new Obstacle(
                  Kind.DELETE_DIRECTORY,
                  bytes,
                  "The topic was deleted, or the replica was moved away.",
                  "The broker deletes the directory once it has run for file.delete.delay.ms, a minute by default."));
      case STRAY -> {
        account.add(
            new Obstacle(
                Kind.STRAY_DIRECTORY,
                bytes,
                "The broker has set this directory aside, as the cluster's metadata did not place it here.",
                "Kafka never deletes it."));
        if (isMovable) {
          account.need(
              SpaceAction.MOVE_STRAY_DIRECTORIES,
              Relief.of(bytes).remarking(account.remarks),
              List.of(entry.path()));
        }
      }
      case FUTURE ->
          account.add(
              new Obstacle(
                  Kind.FUTURE_DIRECTORY,
                  bytes,
                  "The replica is being moved to this log dir, and is on the disks twice until then.",
                  "When this copy has caught up, the broker deletes the other one. If it does not grow, remove the throttle replica.alter.log.dirs.io.max.bytes.per.second."));
      case CURRENT -> throw new IllegalArgumentException(entry.name());
    }
    if (isMovable && (state != PartitionDirectoryName.State.FUTURE || hasReplica)) {
      account.movable.add(entry);
    }
  }

  /**
   * Source: {@code LogLoader.removeTempFilesAndCollectSwapFiles}, Kafka 4.4.0.
   *
   * @param segments those that the broker loads, which can have {@code .swap} files
   */
  static void leftovers(
      Account account,
      PartitionDirectory directory,
      List<SegmentFiles> segments,
      UnservedRecords records,
      List<NotExamined> notes)
      throws IOException {
    if (directory.leftoverSegments().isEmpty() && directory.leftoverFiles().isEmpty()) {
      return;
    }
    Set<Path> swappedIn =
        segments.stream()
            .flatMap(each ->
                Stream.of(
                    Optional.of(each.log()),
                    each.offsetIndex(),
                    each.timeIndex(),
                    each.transactionIndex()))
            .flatMap(Optional::stream)
            .filter(file -> file.name().leftover().isPresent())
            .map(LogFile::path)
            .collect(Collectors.toSet());
    if (!swappedIn.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "the .swap files of " + account.name,
              "do not delete them: they are part of the log, and " + AtStart.FINISHES_SWAP.words(),
              false,
              true));
    }
    List<DirectoryEntry> files =
        directory.entries().stream()
            .filter(entry -> !entry.isDirectory() && suffix(entry).isPresent())
            .filter(entry -> !swappedIn.contains(entry.path()))
            .toList();
    if (files.isEmpty()) {
      return;
    }
    long bytes = files.stream().mapToLong(DirectoryEntry::sizeBytes).sum();
    List<String> suffixes =
        files.stream()
            .map(file -> suffix(file).orElseThrow().suffix())
            .distinct()
            .sorted()
            .toList();
    boolean isMovable = records.enter(account, bytes);
    account.add(
        new Obstacle(
            Kind.LEFTOVER_FILES,
            bytes,
            Figures.count(files.size(), "file")
                + " ending in "
                + Words.or(suffixes)
                + (files.size() == 1 ? " is" : " are")
                + " left from a deletion or a compaction.",
            "Without any help, "
                + AtStart.DELETES_LEFTOVERS.words()
                + "; a running one within file.delete.delay.ms, or when the pass ends."));
    // A .cleaned file tells the broker that the .swap files beside it are not complete.
    if (isMovable && swappedIn.isEmpty() && !suffixes.contains(LeftoverSuffix.SWAP.suffix())) {
      account.movable.addAll(files);
    }
  }

  private static Optional<LeftoverSuffix> suffix(DirectoryEntry entry) {
    LogFileName name = LogFileName.parse(entry.name());
    return name.kind() == LogFileName.Kind.UNRECOGNISED ? Optional.empty() : name.leftover();
  }

  /**
   * Files in a log dir, outside the partitions' directories, whose names Apache Kafka does not
   * give.
   *
   * @return their bytes
   */
  static long foreign(
      EvidenceView view, Account account, List<DirectoryEntry> entries, List<NotExamined> notes) {
    Map<DirectoryEntry, Long> sizes = sizes(view, entries, notes);
    sizes.values().removeIf(size -> size == 0);
    long bytes = sizes.values().stream().mapToLong(Long::longValue).sum();
    if (bytes > 0) {
      account.excessBytes += bytes;
      account.add(
          new Obstacle(
              Kind.FOREIGN_FILES,
              bytes,
              "Apache Kafka does not write " + Words.some(names(sizes), 3) + ".",
              "Kafka never deletes such files."));
      account.need(
          SpaceAction.MOVE_FOREIGN_FILES,
          Relief.of(bytes),
          sizes.keySet().stream().map(DirectoryEntry::path).toList());
      account.movable.addAll(sizes.keySet());
    }
    return bytes;
  }

  /**
   * Such files inside a partition's directory. Another distribution of Kafka may need them to serve
   * the partition, as Confluent Server needs its tier state, so they are never moved.
   *
   * @return their bytes
   */
  static long unknown(
      EvidenceView view, Account account, List<DirectoryEntry> entries, List<NotExamined> notes) {
    Map<DirectoryEntry, Long> sizes = sizes(view, entries, notes);
    long bytes = sizes.values().stream().mapToLong(Long::longValue).sum();
    account.unknownFiles = names(sizes);
    if (!sizes.isEmpty()) {
      account.add(
          new Obstacle(
              Kind.UNKNOWN_FILES,
              bytes,
              "Apache Kafka does not write " + Words.some(account.unknownFiles, 3) + ".",
              "Leave such files in place until you know who wrote them: your distribution of Kafka or a plug-in may need them."));
    }
    return bytes;
  }

  /** The largest first. */
  private static List<String> names(Map<DirectoryEntry, Long> sizes) {
    return sizes.keySet().stream()
        .sorted(Comparator.comparingLong(entry -> -sizes.get(entry)))
        .map(DirectoryEntry::name)
        .toList();
  }

  private static Map<DirectoryEntry, Long> sizes(
      EvidenceView view, List<DirectoryEntry> entries, List<NotExamined> notes) {
    Map<DirectoryEntry, Long> sizes = new LinkedHashMap<>();
    for (DirectoryEntry entry : entries) {
      try {
        sizes.put(entry, bytes(view, entry));
      } catch (IOException e) {
        notes.add(
            new NotExamined(
                null,
                entry.path().toString(),
                "its size is not counted: " + Unreadable.why(e),
                false));
      }
    }
    return sizes;
  }

  /**
   * The metadata log is trimmed only below a snapshot. Source: {@code
   * KafkaMetadataLog.cleanSnapshots}, Kafka 4.2.1.
   */
  static void metadataLog(
      Usage.Survey survey, Account account, PartitionDirectory directory, StoredLog log)
      throws IOException {
    long snapshotOffset =
        directory.kraftSnapshots().stream()
            .mapToLong(file -> file.name().offset().orElse(0))
            .max()
            .orElse(0);
    int first = 0;
    while (first < log.count() && log.baseOffset(first) < snapshotOffset) {
      first++;
    }
    // The segment that holds the snapshot's offset is covered in part; its indexes are not asked
    // how far.
    long bytes = log.bytes(first, log.count());
    if (bytes == 0) {
      return;
    }
    long firstMs = log.firstTimestampMs(first);
    long spanMs = firstMs < 0 ? 0 : log.largestTimestampMs(log.active()) - firstMs;
    // SnapshotGenerator counts the interval from the node's start, so time that the node was down
    // does not count.
    if (bytes > MOST_BYTES_WITHOUT_SNAPSHOT
        || (spanMs > LONGEST_WITHOUT_SNAPSHOT_MS
            && survey.unfencedUntilMs(firstMs, LONGEST_WITHOUT_SNAPSHOT_MS).isPresent())
        || (snapshotOffset == 0 && log.count() > 1)) {
      account.add(
          new Obstacle(
                  Kind.NO_METADATA_SNAPSHOT,
                  bytes,
                  "The metadata log has no snapshot"
                      + (snapshotOffset == 0 ? "" : " after offset " + snapshotOffset)
                      + ", although it goes on for "
                      + Figures.duration(Math.max(0, spanMs))
                      + " up to offset "
                      + log.logEndOffset()
                      + ".",
                  "Its segments go only once a snapshot covers them.")
              .at(snapshotOffset));
      account.need(SpaceAction.RESUME_METADATA_SNAPSHOTS, Relief.atMost(bytes));
    }
  }
}
