package org.logdiff.analysis.diagnosis.assess;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * The state of a partition by all its given replicas: who leads, which followers merely lag, and
 * what the next election takes away. The comparison, {@code check}, {@code txns} and {@code start}
 * ask this class, or its parts {@link PartitionRoles} and {@link FollowerLag}.
 *
 * @param roles the controller's last state; empty if that is unknown or outdated
 * @param history of the leaders and ISRs; empty if that is unknown
 */
public record PartitionImage(
    Optional<Election> roles, List<PartitionEvent> history, List<Replica> replicas)
    implements Closeable {

  public static PartitionImage of(
      TopicPartition partition,
      ClusterMetadataLog metadata,
      GivenConfig given,
      boolean isOnZooKeeper,
      List<PartitionEvent> history,
      List<Replica> replicas) {
    return new PartitionImage(
        PartitionRoles.of(partition, metadata, given, isOnZooKeeper)
            .exact()
            .filter(any -> isOnZooKeeper || (metadata.isReadToTheEnd() && !history.isEmpty())),
        history,
        replicas);
  }

  /**
   * Opens the replicas, which the caller has to close. Those that cannot be read, or that an
   * earlier topic of this name has left, are left out.
   */
  public static PartitionImage open(
      TopicPartition partition,
      List<ReplicaSource> sources,
      ClusterMetadataLog metadata,
      GivenConfig given) {
    Optional<KafkaUuid> topicId = metadata.topic(partition.topic()).map(TopicHistory::topicId);
    return of(
        partition,
        metadata,
        given,
        sources.stream().anyMatch(each -> metadata.isOnZooKeeper(each.logDir().meta())),
        metadata.partition(partition).map(PartitionHistory::events).orElse(List.of()),
        sources.stream().flatMap(each -> open(each, topicId).stream()).toList());
  }

  private static Optional<Replica> open(ReplicaSource source, Optional<KafkaUuid> topicId) {
    try {
      Optional<PartitionDirectory> listing =
          PartitionDirectory.list(source.view(), source.directory());
      return listing.isEmpty()
              || listing
                  .get()
                  .partitionMetadata()
                  .value()
                  .map(PartitionMetadata::topicId)
                  .filter(id -> !topicId.orElse(id).equals(id))
                  .isPresent()
          ? Optional.empty()
          : ReplicaOpener.openLean(source, listing, new ArrayList<>(), new ArrayList<>());
    } catch (IOException e) {
      return Optional.empty(); // the report lists the files that could not be read
    }
  }

  /** Empty unless an election is in sight. */
  public Optional<ElectionForecast> nextElection() {
    return roles.flatMap(this::electionFrom);
  }

  /** The same if the controller gets into another state first. */
  public Optional<ElectionForecast> electionFrom(Election state) {
    return ElectionForecast.of(state, history, replicas);
  }

  /**
   * Whether a replica truncates when it follows the latest leader, or can have to after the next
   * election. One without leader epochs may have diverged anywhere.
   */
  public boolean mayTruncate() {
    return replicas.stream()
            .anyMatch(own ->
                replicas.stream()
                    .anyMatch(other ->
                        other
                            .leaderEpochs()
                            .firstAfter(lastEpochOf(own).orElse(-1))
                            .filter(next -> next.startOffset() < own.logEndOffset())
                            .isPresent()))
        || nextElection()
            .filter(next -> !next.isAfterCrash() && !next.shortLeaders(false).isEmpty())
            .isPresent();
  }

  /**
   * Those of some producers whose transaction is open on a replica only because that replica lags:
   * a longer log has the producer's next marker. Whether that marker is the right one is judged on
   * the longer log.
   */
  public Set<Long> endedAhead(Replica replica, Set<Long> producerIds) throws IOException {
    Set<Long> ended = new HashSet<>();
    Replica ahead =
        replicas.stream()
            .filter(other ->
                new FollowerLag(history).tailOf(other, replica) == FollowerLag.Tail.FETCHED)
            .max(Comparator.comparingLong(Replica::logEndOffset))
            .orElse(null);
    if (ahead == null) {
      return ended;
    }
    BatchLocator locator = new BatchLocator();
    Optional<BatchLocator.Located> next =
        locator.firstEndingAtOrAbove(ahead, replica.logEndOffset());
    for (;
        next.isPresent() && ended.size() < producerIds.size();
        next = locator.after(ahead, next.get())) {
      RecordBatchHeader header = next.get().header();
      if (header.isControl()
          && header.recordsCount() > 0
          && producerIds.contains(header.producerId())) {
        ended.add(header.producerId());
      }
    }
    return ended;
  }

  private static OptionalInt lastEpochOf(Replica replica) {
    return replica.leaderEpochs().epochAt(replica.logEndOffset() - 1);
  }

  @Override
  public void close() throws IOException {
    for (Replica replica : replicas) {
      replica.close();
    }
  }
}
