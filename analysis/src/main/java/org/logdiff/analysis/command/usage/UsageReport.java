package org.logdiff.analysis.command.usage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.report.NotExamined;

/**
 * Where the bytes of one broker are.
 *
 * @param broker null if none could be read
 * @param atMs the time at which all is judged
 * @param topics the largest first
 * @param failures what was asked for and could not be done
 */
public record UsageReport(
    Broker broker,
    List<Path> logDirs,
    Clock clock,
    long atMs,
    boolean isDeep,
    List<Topic> topics,
    Plan plan,
    List<String> failures,
    List<NotExamined> notExamined) {
  /** Where the time of the judgement is from. */
  public enum Clock {
    /** Now, as the broker is running. */
    RUNNING,
    /** When the broker last wrote its checkpoints. */
    LAST_RUN,
    /** It was given, or nothing tells when the broker ran. */
    GIVEN
  }

  /**
   * The directories of a topic, the largest first.
   *
   * @param name null for the files that belong to no topic
   */
  public record Topic(String name, List<DirectoryUsage> directories) {
    public long bytes() {
      return directories.stream().mapToLong(DirectoryUsage::bytes).sum();
    }

    /** As far as it is known. */
    public long excessBytes() {
      return directories.stream().mapToLong(DirectoryUsage::excessBytes).sum();
    }

    public boolean isExcessKnown() {
      return directories.stream().allMatch(DirectoryUsage::isExcessKnown);
    }

    /** The gravest first. */
    public List<Reason> reasons() {
      Map<Obstacle.Kind, List<DirectoryUsage>> byKind = new EnumMap<>(Obstacle.Kind.class);
      for (DirectoryUsage directory : directories) {
        directory
            .obstacles()
            .forEach(obstacle ->
                byKind.computeIfAbsent(obstacle.kind(), none -> new ArrayList<>()).add(directory));
      }
      return byKind.entrySet().stream()
          .map(same -> Reason.of(same.getKey(), same.getValue()))
          .sorted(Reason.ORDER)
          .toList();
    }
  }

  /**
   * An obstacle of one kind in the directories of one topic.
   *
   * @param largest the directory in which it keeps the most
   * @param obstacle as it is there
   * @param bytes that it keeps in all of them
   */
  public record Reason(DirectoryUsage largest, Obstacle obstacle, int directories, long bytes) {
    /**
     * Records at risk come first, then what is out of the ordinary, then what could go, and then
     * what keeps the most.
     */
    public static final Comparator<Reason> ORDER =
        Comparator.comparing(
                (Reason reason) -> reason.obstacle().kind() != Obstacle.Kind.UNSERVED_RECORDS)
            .thenComparing(reason -> reason.obstacle().kind().isOrdinary())
            .thenComparing(reason ->
                reason.largest().excessBytes() == 0 && reason.obstacle().kind().isOrdinary())
            .thenComparingLong(reason -> -reason.bytes());

    private static Reason of(Obstacle.Kind kind, List<DirectoryUsage> all) {
      ToLongFunction<DirectoryUsage> kept =
          directory -> directory.obstacle(kind).orElseThrow().bytes();
      DirectoryUsage largest = Collections.max(all, Comparator.comparingLong(kept));
      return new Reason(
          largest,
          largest.obstacle(kind).orElseThrow(),
          all.size(),
          all.stream().mapToLong(kept).sum());
    }
  }

  /** The directories in one log dir, the largest first. */
  public record LogDirUsage(Path path, List<DirectoryUsage> directories) {
    public long bytes() {
      return directories.stream().mapToLong(DirectoryUsage::bytes).sum();
    }

    public long excessBytes() {
      return directories.stream().mapToLong(DirectoryUsage::excessBytes).sum();
    }
  }

  /** The largest first. */
  public List<LogDirUsage> byLogDir() {
    Map<Path, List<DirectoryUsage>> all =
        directories().stream().collect(Collectors.groupingBy(DirectoryUsage::logDir));
    return logDirs.stream()
        .map(path -> new LogDirUsage(path, all.getOrDefault(path, List.of())))
        .sorted(Comparator.comparingLong(logDir -> -logDir.bytes()))
        .toList();
  }

  /** Of all topics, the largest first. */
  public List<DirectoryUsage> directories() {
    return topics.stream()
        .flatMap(topic -> topic.directories().stream())
        .sorted(DirectoryUsage.LARGEST_FIRST)
        .toList();
  }

  public long sum(ToLongFunction<DirectoryUsage> bytes) {
    return topics.stream().flatMap(topic -> topic.directories().stream()).mapToLong(bytes).sum();
  }

  public long bytes() {
    return sum(DirectoryUsage::bytes);
  }

  /** Of all topics, the gravest first. */
  public List<Reason> reasons() {
    return topics.stream().flatMap(topic -> topic.reasons().stream()).sorted(Reason.ORDER).toList();
  }

  /** The settings that the answer rests on and that nothing given confirms, each once. */
  public List<ConfigValue> assumed() {
    Map<String, ConfigValue> assumed = new TreeMap<>();
    directories().stream()
        .flatMap(directory -> directory.settings().stream())
        .filter(value -> !value.isKnown())
        .forEach(value -> assumed.putIfAbsent(value.key().kafkaName() + "=" + value.text(), value));
    return List.copyOf(assumed.values());
  }
}
