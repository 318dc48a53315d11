package org.logdiff.analysis.command.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;

/**
 * Which replicas directories hold, by partition and node. Only listings and the small files of log
 * dirs are read for it.
 *
 * @param failures why some or all are missing
 */
public record HeldReplicas(List<HeldReplica> replicas, List<String> failures) {
  public HeldReplicas {
    replicas = List.copyOf(replicas);
    failures = List.copyOf(failures);
  }

  /**
   * A replica.
   *
   * @param broker name of its broker, as comparisons give it
   * @param logDir the log dir that it lies in; the directory itself if that is not known
   * @param storedLogStart of the checkpoint; empty without an entry
   */
  public record HeldReplica(
      String broker,
      OptionalInt nodeId,
      TopicPartition partition,
      Path directory,
      Path logDir,
      OptionalLong storedLogStart) {}

  /**
   * Looks at directories.
   *
   * @param directories as of a {@link ComparisonRequest}; one is enough
   */
  public static HeldReplicas of(EvidenceView view, List<List<Path>> directories) {
    return of(view, directories, BrokerNames.STORED);
  }

  /** The same, with brokers named as the command line names them. */
  public static HeldReplicas of(
      EvidenceView view, List<List<Path>> directories, BrokerNames names) {
    RequestResolver resolver = new RequestResolver(view, directories, names);
    SortedMap<TopicPartition, List<ReplicaSource>> held = resolver.held();
    List<HeldReplica> replicas = new ArrayList<>();
    held.values().forEach(sources -> sources.forEach(source -> replicas.add(replica(source))));
    return new HeldReplicas(replicas, resolver.failures());
  }

  private static HeldReplica replica(ReplicaSource source) {
    Optional<MetaProperties> meta = source.logDir().meta();
    return new HeldReplica(
        source.name(),
        meta.map(MetaProperties::nodeId).orElse(OptionalInt.empty()),
        source.partition(),
        source.directory(),
        source.logDir().path(),
        source
            .logDir()
            .logStartOffsets()
            .map(checkpoint -> checkpoint.offset(source.partition()))
            .orElse(OptionalLong.empty()));
  }
}
