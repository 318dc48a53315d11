package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** A cluster in memory, which tests change between any two requests. */
class ModelBrokers implements Brokers {
  final Map<TopicPartition, Map<Integer, ModelReplica>> replicas = new ConcurrentSkipListMap<>();
  final Map<Integer, String> addresses = new ConcurrentSkipListMap<>();
  final Map<String, FetchManifest.Settings> settings = new TreeMap<>();
  final Set<String> forbidden = ConcurrentHashMap.newKeySet();
  final Map<String, String> topicIds = new ConcurrentHashMap<>();
  final Map<TopicPartition, Long> fetchedBytes = new ConcurrentHashMap<>();
  final AtomicLong describedPartitions = new AtomicLong();
  volatile boolean reportsSizes = true;
  volatile int responseBytes = 1;
  volatile Hook beforeFetch = (node, offset) -> {};
  ToLongFunction<TopicPartition> extraListedBytes = partition -> 0;
  String clusterId = "model";

  interface Hook {
    void run(int node, long offset) throws Refusal;
  }

  /**
   * Serves what lies in log dirs.
   *
   * @param onDisks their comparison, for the last stable offsets
   */
  static ModelBrokers of(List<List<Path>> logDirs, ComparisonReport onDisks) throws IOException {
    ModelBrokers brokers = new ModelBrokers();
    brokers.responseBytes = 700;
    Map<Path, Long> stable = new TreeMap<>();
    for (PartitionReport partition : onDisks.partitions()) {
      for (ReplicaSummary replica : partition.replicas()) {
        if (replica.lastStableOffset() != null) {
          stable.put(replica.directory(), replica.lastStableOffset());
        }
      }
    }
    for (List<ReplicaSource> sources :
        new RequestResolver(EvidenceView.shared(), logDirs, BrokerNames.STORED).held().values()) {
      for (ReplicaSource source : sources) {
        Optional<Replica> opened = ReplicaOpener.open(source, new ArrayList<>(), new ArrayList<>());
        try (Replica disk = opened.orElse(null)) {
          if (stable.containsKey(source.directory())
              && !source.partition().topic().equals("__cluster_metadata")) {
            brokers.clusterId = source.logDir().meta().orElseThrow().clusterId().orElse(null);
            brokers.add(
                source.partition(),
                disk.nodeId().orElseThrow(),
                ModelReplica.of(disk, stable.get(source.directory())));
          }
        }
      }
    }
    return brokers;
  }

  final ModelReplica add(TopicPartition partition, int node, ModelReplica replica) {
    addresses.put(node, "host" + node + ":9092");
    replicas.computeIfAbsent(partition, p -> new ConcurrentSkipListMap<>()).put(node, replica);
    return replica;
  }

  private ModelReplica replica(int node, Partition partition) throws Refusal {
    if (!addresses.containsKey(node)) {
      throw new Refusal(Refusal.Kind.UNREACHABLE, "is down or fenced");
    }
    ModelReplica replica = replicas.getOrDefault(partition.name(), Map.of()).get(node);
    if (replica == null) {
      throw new Refusal(Refusal.Kind.NOT_SERVED, "answered NOT_LEADER_OR_FOLLOWER");
    }
    return replica;
  }

  /** The ISR is those that are up and have committed most; the first of them leads. */
  @Override
  public Cluster describeAll() {
    List<Partition> partitions = new ArrayList<>();
    replicas.forEach((name, own) -> {
      long most = own.values().stream().mapToLong(r -> r.highWatermark).max().orElse(0);
      List<Integer> isr =
          own.entrySet().stream()
              .filter(e -> addresses.containsKey(e.getKey()) && e.getValue().highWatermark == most)
              .map(Map.Entry::getKey)
              .toList();
      partitions.add(
          new Partition(
              name,
              topicIds.get(name.topic()),
              isr.isEmpty() ? -1 : isr.get(0),
              own.values().stream()
                  .flatMap(each -> each.epochs.keySet().stream())
                  .reduce(0, Math::max),
              List.copyOf(own.keySet()),
              isr));
    });
    return new Cluster(clusterId, Map.copyOf(addresses), partitions);
  }

  @Override
  public Cluster describe(Collection<String> topics) {
    Cluster all = describeAll();
    List<Partition> asked =
        all.partitions().stream().filter(each -> topics.contains(each.name().topic())).toList();
    describedPartitions.addAndGet(asked.size());
    return new Cluster(all.id(), all.addresses(), asked);
  }

  @Override
  public Map<TopicPartition, Long> sizes(int node, Collection<TopicPartition> partitions)
      throws Refusal {
    if (!reportsSizes) {
      throw new Refusal(Refusal.Kind.NOT_AUTHORIZED, "answered CLUSTER_AUTHORIZATION_FAILED");
    }
    Map<TopicPartition, Long> sizes = new TreeMap<>();
    partitions.forEach(each ->
        sizes.put(
            each, replicas.get(each).get(node).sizeBytes() + extraListedBytes.applyAsLong(each)));
    return sizes;
  }

  @Override
  public Map<String, Integer> features() {
    return Map.of("metadata.version", 30);
  }

  @Override
  public Optional<List<Integer>> eligibleLeaders(Partition partition) {
    return Optional.of(List.of());
  }

  @Override
  public Map<String, FetchManifest.Settings> settings(int node, Collection<String> topics)
      throws Refusal {
    Map<String, FetchManifest.Settings> asked = new TreeMap<>(settings);
    asked.keySet().retainAll(topics);
    return asked;
  }

  @Override
  public boolean answersAsLeader(int node, Partition partition) {
    return node == partition.leader();
  }

  @Override
  public long localStartOffset(int node, Partition partition) throws Refusal {
    return replica(node, partition).logStartOffset;
  }

  @Override
  public long logEndOffset(int node, Partition partition) throws Refusal {
    return replica(node, partition).logEndOffset();
  }

  @Override
  public Map<TopicPartition, Long> highWatermarks(
      int leader, Collection<TopicPartition> partitions) {
    Map<TopicPartition, Long> offsets = new TreeMap<>();
    for (TopicPartition each : partitions) {
      Optional.ofNullable(replicas.getOrDefault(each, Map.of()).get(leader))
          .ifPresent(own -> offsets.put(each, own.highWatermark));
    }
    return offsets;
  }

  @Override
  public Records fetch(
      int node, Partition partition, long offset, boolean isReadCommitted, int maxBytes)
      throws Refusal {
    if (forbidden.contains(partition.name().topic())) {
      throw new Refusal(Refusal.Kind.NOT_AUTHORIZED, "answered TOPIC_AUTHORIZATION_FAILED");
    }
    beforeFetch.run(node, offset);
    Records records =
        replica(node, partition).read(offset, isReadCommitted, Math.min(maxBytes, responseBytes));
    fetchedBytes.merge(partition.name(), (long) records.batches().limit(), Long::sum);
    return records;
  }

  @Override
  public Optional<EpochEnd> endOfEpoch(int node, Partition partition, int epoch) throws Refusal {
    return replica(node, partition).endOfEpoch(epoch);
  }

  @Override
  public Optional<List<FetchedReplica.Producer>> producers(int node, Partition partition)
      throws Refusal {
    return Optional.of(replica(node, partition).producers);
  }

  @Override
  public MetadataRecords fetchMetadata(String wantedId, long offset, int lastEpoch) throws Refusal {
    throw new Refusal(Refusal.Kind.NOT_AUTHORIZED, "answered CLUSTER_AUTHORIZATION_FAILED");
  }

  @Override
  public SnapshotPart fetchSnapshot(EpochEnd snapshot, long position) throws Refusal {
    throw new Refusal(Refusal.Kind.NOT_AUTHORIZED, "answered CLUSTER_AUTHORIZATION_FAILED");
  }

  @Override
  public void close() {}

  @Override
  public Optional<String> rack(int node) {
    return Optional.of("");
  }
}
