package org.logdiff.analysis.command.usage;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;

/**
 * A partition's directory, in use or not, or the other files of a log dir.
 *
 * @param name of the directory
 * @param partition empty for the other files of a log dir
 * @param bytes of all its files, without what is only preallocated
 * @param preallocatedBytes the unused ends of indexes and logs, which a broker leaves sparse
 * @param excessBytes what lies beyond its retention, is superseded, or is of no use to the broker
 * @param expiry empty unless it is a replica that the broker serves
 * @param compaction empty unless it is such a replica, and compacted
 * @param obstacles at most one of a kind, the gravest first
 * @param settings that the answer rests on
 * @param unknownFiles the names in a partition's directory that Apache Kafka does not give
 */
public record DirectoryUsage(
    String name,
    Optional<TopicPartition> partition,
    Path path,
    long bytes,
    long preallocatedBytes,
    long excessBytes,
    Optional<Expiry> expiry,
    Optional<Compaction> compaction,
    List<Obstacle> obstacles,
    List<ConfigValue> settings,
    List<String> unknownFiles) {
  static final Comparator<DirectoryUsage> LARGEST_FIRST =
      Comparator.comparingLong((DirectoryUsage directory) -> -directory.bytes())
          .thenComparing(DirectoryUsage::name);

  /**
   * What retention does if nothing more is written. Bytes are those of {@code .log} files.
   *
   * @param beyondBytes what lies beyond the retention, whether it can go or not
   * @param dueBytes what the next check deletes
   * @param dueByNowBytes what a check would delete now, if the broker last ran earlier
   * @param nextMs when more goes after that; empty for never
   * @param nextBytes how much goes then
   * @param emptyMs when all has gone; empty for never
   */
  public record Expiry(
      long beyondBytes,
      long dueBytes,
      long dueByNowBytes,
      OptionalLong nextMs,
      long nextBytes,
      OptionalLong emptyMs) {}

  /**
   * What the cleaner does if nothing more is written.
   *
   * @param uncompactedBytes of the segments from the first dirty offset on, with the active one
   * @param nextPassMs empty for never
   * @param records empty unless they were read
   */
  public record Compaction(
      long uncompactedBytes, OptionalLong nextPassMs, Optional<Records> records) {}

  /**
   * What the records of a compacted partition show.
   *
   * @param count without control records
   * @param superseded how many compaction would remove if nothing held it back, and open
   *     transactions committed
   * @param isLowerBound whether the keys did not fit into memory, or the end could not be read
   * @param nextPassFreesBytes by the pass that is due; 0 if none is
   * @param heaviest those that take at least a hundredth, the heaviest first
   */
  public record Records(
      long count,
      long superseded,
      long supersededBytes,
      boolean isLowerBound,
      long nextPassFreesBytes,
      List<Weight> heaviest) {}

  /**
   * What a key takes, or in a coordinator's topic a group or a transactional id.
   *
   * @param owner what the name is of; empty if it is a key
   * @param bytes of keys and values, uncompressed; at least so many
   */
  public record Weight(
      Bytes name, Optional<NamedText.Role> owner, long records, long bytes, double share) {}

  public Path logDir() {
    return partition.isPresent() ? path.getParent() : path;
  }

  /** Only its records tell what is superseded in a compacted partition. */
  public boolean isExcessKnown() {
    return compaction
        .map(state -> state.records().isPresent() || state.uncompactedBytes() == 0)
        .orElse(true);
  }

  public Optional<Obstacle> obstacle(Obstacle.Kind kind) {
    return obstacles.stream().filter(obstacle -> obstacle.kind() == kind).findFirst();
  }
}
