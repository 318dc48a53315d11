package org.logdiff.analysis.command.usage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpacePlanner;
import org.logdiff.analysis.command.usage.DirectoryUsage.Compaction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Expiry;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;

/** The usage of one directory in the making, with what would free its bytes. */
final class Account {
  final String name;
  final Optional<TopicPartition> partition;
  final Path path;
  final Set<ConfigValue> settings = new LinkedHashSet<>();
  final List<SpacePlanner.Need> needs = new ArrayList<>();

  /** What a stopped broker can start without; {@link MovableFiles} has the last word. */
  final List<DirectoryEntry> movable = new ArrayList<>();

  /** Sentences about the records in the movable files that the broker does not serve. */
  final List<String> remarks = new ArrayList<>();

  /** The expired records in the movable files that the broker still serves. */
  Relief expired = Relief.of(0);

  /** The compaction lags, which a pause has to restore. */
  List<ReplicaEvidence.Setting> lags = List.of();

  List<String> unknownFiles = List.of();
  long bytes;
  long preallocatedBytes;
  long excessBytes;
  Optional<Expiry> expiry = Optional.empty();
  Optional<Compaction> compaction = Optional.empty();

  private final Map<Obstacle.Kind, Obstacle> obstacles = new EnumMap<>(Obstacle.Kind.class);

  Account(String name, Optional<TopicPartition> partition, Path path) {
    this.name = name;
    this.partition = partition;
    this.path = path;
  }

  /**
   * Of two of a kind the first counts: retention and the cleaner may both wait for the active
   * segment.
   */
  boolean add(Obstacle obstacle) {
    settings.addAll(obstacle.settings());
    return obstacles.putIfAbsent(obstacle.kind(), obstacle) == null;
  }

  void remove(Obstacle.Kind kind) {
    obstacles.remove(kind);
  }

  void need(ActionType type, Relief relief) {
    need(type, relief, List.of());
  }

  /**
   * @param files in its log dir
   */
  void need(ActionType type, Relief relief, List<Path> files) {
    need(type, relief, files, List.of());
  }

  void need(ActionType type, Relief relief, List<Path> files, List<Finding> findings) {
    Path logDir = logDir();
    needs.add(
        new SpacePlanner.Need(
            type,
            partition.isPresent() ? name : Assessment.LOG_DIR,
            logDir,
            files.stream().map(file -> logDir.relativize(file).toString()).toList(),
            relief,
            findings,
            lags));
  }

  Path logDir() {
    return partition.isPresent() ? path.getParent() : path;
  }

  DirectoryUsage usage() {
    return new DirectoryUsage(
        name,
        partition,
        path,
        bytes,
        preallocatedBytes,
        Math.min(bytes, excessBytes),
        expiry,
        compaction,
        obstacles.values().stream()
            .sorted(
                Comparator.comparing((Obstacle obstacle) -> obstacle.kind().isOrdinary())
                    .thenComparingLong(obstacle -> -obstacle.bytes()))
            .toList(),
        List.copyOf(settings),
        unknownFiles);
  }
}
