package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.check.start.LogDirStart;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SmallFile;
import org.logdiff.format.privacy.Shown;

/** The log dirs of one node, with what their own small files say; no log is loaded for it. */
final class BrokerLogDirs {
  private final String name;
  private final List<LogDirectory> listings;
  private final List<Contradiction> aliases;
  private final Map<Path, Optional<MetaProperties>> metas = new HashMap<>();
  private final Map<TopicPartition, List<Path>> directories = new HashMap<>();
  private final Map<TopicPartition, Long> highWatermarks = new HashMap<>();
  private final Map<TopicPartition, Long> recoveryPoints = new HashMap<>();

  /**
   * @param aliases the paths that were left out, because each is one of these log dirs
   */
  BrokerLogDirs(String name, List<LogDirectory> listings, List<Contradiction> aliases)
      throws IOException {
    this.name = name;
    this.aliases = aliases;
    this.listings = listings;
    for (LogDirectory listing : listings) {
      metas.put(listing.path(), listing.metaProperties().value());
      read(listing, OffsetCheckpoint.Kind.HIGH_WATERMARK, highWatermarks);
      read(listing, OffsetCheckpoint.Kind.RECOVERY_POINT, recoveryPoints);
      for (PartitionDirectoryName partition : listing.partitions()) {
        directories
            .computeIfAbsent(partition.partition(), none -> new ArrayList<>())
            .add(listing.path().resolve(partition.name()));
      }
    }
  }

  private static void read(
      LogDirectory listing, OffsetCheckpoint.Kind kind, Map<TopicPartition, Long> into)
      throws IOException {
    SmallFile<OffsetCheckpoint> stored = listing.offsetCheckpoint(kind);
    if (stored.damages().isEmpty() && stored.value().isPresent()) {
      stored.value().get().offsets().forEach((key, offset) -> into.merge(key, offset, Math::max));
    }
  }

  String name() {
    return name;
  }

  List<LogDirectory> listings() {
    return listings;
  }

  List<Contradiction> aliases() {
    return aliases;
  }

  List<Path> paths() {
    return listings.stream().map(LogDirectory::path).toList();
  }

  Path first() {
    return listings.get(0).path();
  }

  Optional<MetaProperties> meta(Path logDir) {
    return metas.get(logDir);
  }

  Optional<Integer> nodeId() {
    return listings.stream()
        .flatMap(listing -> meta(listing.path()).stream())
        .flatMap(meta -> meta.nodeId().stream().boxed())
        .findFirst();
  }

  boolean wasClean() {
    return listings.stream()
        .filter(BrokerLogDirs::hasData)
        .allMatch(LogDirStart::hasCleanShutdownFile);
  }

  /** Whether it is a broker, and not only a controller or an empty volume. */
  boolean hasData() {
    return listings.stream().anyMatch(BrokerLogDirs::hasData);
  }

  /** A {@code metadata.log.dir} of its own has no data, and never a clean shutdown file. */
  static boolean hasData(LogDirectory listing) {
    return listing.partitions().stream()
            .anyMatch(name -> !name.partition().equals(PartitionStart.METADATA))
        || listing.brokerFiles().stream()
            .anyMatch(file -> file.name().equals(OffsetCheckpoint.Kind.RECOVERY_POINT.fileName()));
  }

  /** The log dir that has {@code __cluster_metadata-0}. */
  Optional<LogDirectory> withMetadata() {
    return listings.stream()
        .filter(listing ->
            directories(PartitionStart.METADATA)
                .contains(listing.path().resolve(PartitionStart.METADATA.toString())))
        .findFirst();
  }

  /** Its directory that is neither future, stray nor to be deleted. */
  Optional<Path> inUse(TopicPartition partition) {
    return directories(partition).stream()
        .filter(path -> path.endsWith(partition.toString()))
        .findFirst();
  }

  /** In use or not. */
  List<Path> directories(TopicPartition partition) {
    return directories.getOrDefault(partition, List.of());
  }

  /** Those that a directory or a checkpoint names. */
  SortedSet<TopicPartition> partitions() {
    SortedSet<TopicPartition> all = new TreeSet<>(directories.keySet());
    all.addAll(highWatermarks.keySet());
    all.addAll(recoveryPoints.keySet());
    return all;
  }

  /** Without the high watermarks, a log that has lost its end can look whole. */
  Optional<NotExamined> unknownEnds() {
    String file = OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName();
    return listings.stream()
        .filter(BrokerLogDirs::hasData)
        .filter(
            listing -> listing.brokerFiles().stream().noneMatch(entry -> entry.name().equals(file)))
        .findFirst()
        .map(listing ->
            new NotExamined(
                name,
                "whether its logs have lost committed records",
                "there is no " + file + " in " + Shown.path(listing.path()),
                false));
  }

  /** 0 if none is stored. */
  long highWatermark(TopicPartition partition) {
    return highWatermarks.getOrDefault(partition, 0L);
  }

  /** 0 if none is stored. */
  long recoveryPoint(TopicPartition partition) {
    return recoveryPoints.getOrDefault(partition, 0L);
  }

  boolean hasRecoveryPoint(TopicPartition partition) {
    return recoveryPoints.containsKey(partition);
  }
}
