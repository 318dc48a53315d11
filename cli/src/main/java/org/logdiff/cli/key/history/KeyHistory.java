package org.logdiff.cli.key.history;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;

/**
 * The records of one key on all replicas of a partition, also on those that have none.
 *
 * @param partition as in {@code foo-0}
 */
public record KeyHistory(String partition, Bytes key, List<OnReplica> replicas) {
  /**
   * One record.
   *
   * @param value empty for a tombstone
   * @param outcome of its transaction, as this replica serves it
   * @param contradictsMarker whether the replica's transaction index gives it another outcome than
   *     its marker
   * @param headers which may name the schemas of the key and the value
   */
  public record Version(
      long offset,
      long timestampMs,
      long producerId,
      Optional<Bytes> value,
      Explained.Outcome outcome,
      boolean contradictsMarker,
      List<RecordHeader> headers) {}

  /**
   * What one replica has.
   *
   * @param versions the latest ones, by offset
   * @param records how many it has in all
   * @param latest the last one that is neither aborted nor in an open transaction
   * @param mayLackMarker whether the leader may have changed within the transaction of a record
   */
  public record OnReplica(
      String name,
      LogExtent extent,
      List<Version> versions,
      long records,
      Optional<Version> latest,
      boolean mayLackMarker) {
    public Optional<Version> at(long offset) {
      return versions.stream().filter(version -> version.offset() == offset).findFirst();
    }
  }

  /** Those of one of the key's records, which may name the key's schema. */
  public List<RecordHeader> headers() {
    return replicas.stream()
        .flatMap(replica -> replica.versions().stream())
        .findFirst()
        .map(Version::headers)
        .orElse(List.of());
  }

  /** What a record's value says, if the partition belongs to an internal topic. */
  public Optional<MessageReading> message(Version version) {
    return TopicPartition.parse(partition)
        .flatMap(named -> InternalTopic.of(named.topic()))
        .flatMap(topic -> topic.read(Optional.of(key), version.value()).value());
  }

  /** The last offsets at which any replica has the key. */
  public List<Long> offsets(int most) {
    List<Long> all =
        replicas.stream()
            .flatMap(replica -> replica.versions().stream())
            .map(Version::offset)
            .distinct()
            .sorted()
            .toList();
    return all.subList(Math.max(0, all.size() - most), all.size());
  }

  /** Whether the key ends with one value everywhere. A tombstone is as good as no record. */
  public boolean endsAlike() {
    return endAlike(replicas);
  }

  /** The replicas that end before the key's latest record, if all other replicas agree on it. */
  public List<String> onlyShorter() {
    long latestOffset =
        replicas.stream()
            .flatMap(replica -> replica.latest().stream())
            .mapToLong(Version::offset)
            .max()
            .orElse(-1);
    Map<Boolean, List<OnReplica>> byReach =
        replicas.stream()
            .collect(Collectors.partitioningBy(each -> each.extent().endOffset() > latestOffset));
    return endAlike(byReach.get(true))
        ? byReach.get(false).stream().map(OnReplica::name).toList()
        : List.of();
  }

  private static boolean endAlike(List<OnReplica> replicas) {
    return replicas.stream()
            .map(replica -> replica.latest().flatMap(Version::value))
            .distinct()
            .count()
        == 1;
  }
}
