package org.logdiff.analysis.command.key;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.LogStateReader;
import org.logdiff.analysis.diagnosis.cleaner.TombstoneSkipping;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerObstacles;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.OtherCleaner;
import org.logdiff.analysis.diagnosis.cleaner.outliving.PassedTombstones;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.walk.BatchWalk;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.privacy.Shown;

/** Follows some keys through the partitions of a topic, which may be given one after another. */
final class TopicSearch {
  /** Of one replica: more tombstones than an answer shows. */
  private static final int MOST_EXPLAINED = 20;

  private final String topic;
  private final TopicConfiguration configuration;
  private final Optional<TopicHistory> history;
  private final KeyForm.Reader reader;
  private final long nowMs;
  private final Function<TopicPartition, Optional<ShortIsr>> shortIsrs;
  private final LongConsumer onRead;
  private final List<StoredKey> stored = new ArrayList<>();
  private final List<TopicFacts.Searched> searched = new ArrayList<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private final Set<String> clusterIds = new LinkedHashSet<>();
  private final Set<String> topicIds = new LinkedHashSet<>();
  private final PlacementSample values = new PlacementSample();
  private final PlacementSample tombstones = new PlacementSample();
  private final Map<StoredKey, CommitTrail> commits = new HashMap<>();
  private int partitionsSeen;

  TopicSearch(
      String topic,
      TopicConfiguration configuration,
      Optional<TopicHistory> history,
      KeyForm.Reader reader,
      long nowMs,
      Function<TopicPartition, Optional<ShortIsr>> shortIsrs,
      LongConsumer onRead) {
    this.onRead = onRead;
    this.shortIsrs = shortIsrs;
    this.topic = topic;
    this.configuration = configuration;
    this.history = history;
    this.reader = reader;
    this.nowMs = nowMs;
  }

  /** The topic has this partition, whether or not it is searched. */
  void has(TopicPartition partition) {
    partitionsSeen = Math.max(partitionsSeen, partition.partition() + 1);
  }

  boolean mayBeCompacted() {
    return configuration.last(Optional.empty()).mayBeCompacted();
  }

  /** Shows all records of a replica to a visitor. */
  void walk(ReplicaSource source, BatchWalk.Visitor visitor) {
    try (Replica replica = open(source).orElse(null)) {
      if (replica != null) {
        walk(source, replica, visitor);
      }
    } catch (IOException e) {
      unread(source, Unreadable.why(e));
    }
  }

  /**
   * @param aliases of the keys that are wanted
   */
  void search(
      TopicPartition partition,
      List<ReplicaSource> sources,
      Set<Bytes> aliases,
      Consumer<Bytes> everyKey,
      ClusterWord cluster) {
    // LongOutages reads the last batch of each replica, so all stay open until the end.
    Map<ReplicaSource, Replica> opened = new LinkedHashMap<>();
    try {
      search(partition, sources, aliases, everyKey, cluster, opened);
    } finally {
      opened.forEach(this::close);
    }
  }

  private void close(ReplicaSource source, Replica replica) {
    try {
      replica.close();
    } catch (IOException e) {
      unread(source, Unreadable.why(e));
    }
  }

  private void search(
      TopicPartition partition,
      List<ReplicaSource> sources,
      Set<Bytes> aliases,
      Consumer<Bytes> everyKey,
      ClusterWord cluster,
      Map<ReplicaSource, Replica> opened) {
    has(partition);
    Map<ReplicaSource, ReplicaScan> scans = new LinkedHashMap<>();
    Map<Long, Map<String, Optional<Obstacle>>> obstacles = new HashMap<>();
    Map<String, Obstacle> laterRetention = new LinkedHashMap<>();
    for (ReplicaSource source : sources) {
      try {
        Replica replica = open(source).orElse(null);
        if (replica != null) {
          opened.put(source, replica);
          ReplicaScan scan =
              new ReplicaScan(
                  replica,
                  topic,
                  reader,
                  aliases,
                  expiry(replica),
                  (key, hasValue) -> {
                    (hasValue ? values : tombstones).add(key, partition.partition());
                    everyKey.accept(key);
                  });
          boolean isReadable = walk(source, replica, scan);
          scan.finish();
          scan.noteReturningKeys(new PassedTombstones(replica, configuration), partition);
          scans.put(source, scan);
          identify(source);
          explain(scan, isReadable, others(source, sources), obstacles, laterRetention);
        }
      } catch (IOException e) {
        unread(source, Unreadable.why(e));
      }
    }
    if (scans.isEmpty()) {
      return;
    }
    List<ReplicaScan> all = List.copyOf(scans.values());
    Map<Bytes, KeyForm> keys = new LinkedHashMap<>();
    all.forEach(scan -> scan.traces.forEach((bytes, trace) -> keys.putIfAbsent(bytes, trace.key)));
    Optional<ShortIsr> shortIsr = shortIsrs.apply(partition);
    for (KeyForm key : keys.values()) {
      StoredKey found = StoredKey.of(partition, key, all, shortIsr);
      stored.add(found);
      all.stream()
          .flatMap(scan -> scan.trace(key.bytes()).map(trace -> trace.commits).stream())
          .reduce(CommitTrail::orFuller)
          .ifPresent(trail -> commits.put(found, trail));
    }
    List<Replica> read = all.stream().map(scan -> scan.replica).toList();
    int leader = cluster.placement(partition).leader();
    boolean isLeaderMissing =
        leader >= 0
            && sources.stream()
                .allMatch(
                    each -> each.logDir().nodeId().filter(node -> node != leader).isPresent());
    searched.add(
        new TopicFacts.Searched(
            partition,
            all.size(),
            all.stream().mapToLong(scan -> scan.startOffset).min().orElseThrow(),
            all.stream().mapToLong(scan -> scan.replica.logEndOffset()).min().orElseThrow(),
            all.stream().mapToLong(scan -> scan.lastGap).max().orElseThrow(),
            all.stream().mapToLong(scan -> scan.lastExpiredGap).max().orElseThrow(),
            all.stream().map(this::skipping).min(Comparator.naturalOrder()).orElseThrow(),
            all.stream()
                .filter(scan -> scan.newestWithSchema != null)
                .max(Comparator.comparingLong(scan -> scan.replica.logEndOffset()))
                .map(scan -> scan.newestWithSchema),
            obstacles,
            laterRetention,
            isLeaderMissing ? OptionalInt.of(leader) : OptionalInt.empty(),
            LongOutages.ofOthers(partition, cluster, read),
            read.size() == 1 && LongOutages.hadOne(partition, cluster, read.getFirst())
                ? read.getFirst().nodeId()
                : Optional.empty()));
  }

  private TombstoneSkipping.Chance skipping(ReplicaScan scan) {
    return scan.hasTransactions
        ? TombstoneSkipping.of(configuration, scan.replica.nodeId(), scan.firstRemovedOffset)
            .upTo(scan.lastExpiredGap)
        : TombstoneSkipping.Chance.RULED_OUT;
  }

  TopicFacts facts() {
    List<String> reasons = new ArrayList<>(unread);
    if (topicIds.size() > 1) {
      reasons.add("the replicas of " + Shown.topic(topic) + " have different topic ids");
    }
    return new TopicFacts(
        topic,
        clusterIds.stream().findFirst(),
        topicIds.stream().findFirst(),
        configuration.last(Optional.empty()),
        new PartitionCounts(
            history.filter(known -> Set.of(known.topicId().toString()).containsAll(topicIds)),
            partitionsSeen,
            values,
            tombstones),
        searched.stream().sorted(Comparator.comparing(TopicFacts.Searched::partition)).toList(),
        reasons);
  }

  Map<StoredKey, CommitTrail> commits() {
    return commits;
  }

  List<StoredKey> stored() {
    return stored;
  }

  private Optional<Replica> open(ReplicaSource source) throws IOException {
    if (source.logDir().slim().isPresent()) {
      unread(source, "a slim copy does not have the records as they were written");
      return Optional.empty();
    }
    List<NotExamined> notes = new ArrayList<>();
    Optional<Replica> replica =
        ReplicaOpener.open(source, configuration.isTiered(), notes, new ArrayList<>());
    notes.stream()
        .filter(NotExamined::leavesVerdictOpen)
        .forEach(note -> unread(source, note.what() + ": " + note.why()));
    if (replica.filter(each -> each.remoteStartOffset().isPresent()).isPresent()) {
      unread(source, "its older offsets are in tiered storage");
    }
    return replica;
  }

  /** Returns whether every batch could be read. */
  private boolean walk(ReplicaSource source, Replica replica, BatchWalk.Visitor visitor)
      throws IOException {
    if (!BatchWalk.walk(replica, 0, visitor, onRead)) {
      unread(source, "some batches cannot be read");
      return false;
    }
    return true;
  }

  private void unread(ReplicaSource source, String why) {
    unread.add(Shown.partition(source.partition()) + " on " + source.name() + ": " + why);
  }

  private void identify(ReplicaSource source) throws IOException {
    source.logDir().meta().flatMap(MetaProperties::clusterId).ifPresent(clusterIds::add);
    if (source.view().describe(source.directory().resolve(PartitionMetadata.FILE_NAME)) != null) {
      PartitionMetadata.read(source.view(), source.directory().resolve(PartitionMetadata.FILE_NAME))
          .value()
          .ifPresent(file -> topicIds.add(file.topicId().toString()));
    }
  }

  /** A tombstone stays for the shortest delete.retention.ms that the topic is known to have had. */
  private LongPredicate expiry(Replica replica) {
    ConfigKey key = ConfigKey.DELETE_RETENTION_MS;
    long shortestMs =
        configuration.history(key, replica.nodeId()).stream()
            .mapToLong(each -> each.value().isKnown() ? each.value().asLong() : 0)
            .min()
            .orElseThrow();
    long keptMs =
        configuration.mayHaveChangedUnseen(key, replica.nodeId(), nowMs - shortestMs)
            ? 0
            : shortestMs;
    // A timestamp in the future does not tell when the record was written.
    return timestampMs -> timestampMs > nowMs || nowMs - timestampMs >= keptMs;
  }

  private static List<OtherCleaner> others(ReplicaSource own, List<ReplicaSource> sources) {
    return sources.stream()
        .filter(source -> !source.equals(own))
        .flatMap(
            source -> OtherCleaner.in(source.logDir(), source.name(), source.partition()).stream())
        .toList();
  }

  /** A fetched replica has neither the broker's segments nor its cleaner's checkpoint. */
  private void explain(
      ReplicaScan scan,
      boolean isReadable,
      List<OtherCleaner> others,
      Map<Long, Map<String, Optional<Obstacle>>> obstacles,
      Map<String, Obstacle> laterRetention)
      throws IOException {
    Replica replica = scan.replica;
    ReplicaConfig config = configuration.last(replica.nodeId());
    List<KeyTrace> traces =
        scan.traces.values().stream()
            .filter(trace -> trace.value != null && (trace.served() == null || config.isDeleted()))
            .limit(MOST_EXPLAINED)
            .toList();
    if (traces.isEmpty() || replica.fetched().isPresent() || !config.isCompacted()) {
      return;
    }
    CleanerObstacles cleaner =
        new CleanerObstacles(
            replica, LogStateReader.read(replica, CleanerConfig.of(config), nowMs), config, nowMs);
    if (!isReadable) {
      cleaner.locateDamage();
    }
    if (cleaner.expiredBelow().isEmpty()) {
      cleaner.retention().ifPresent(later -> laterRetention.put(replica.name(), later));
    }
    for (KeyTrace trace : traces) {
      Optional<Obstacle> found = Optional.empty();
      if (trace.served() == null) {
        found = cleaner.ofDeletedValue(trace.value.offset(), trace.tombstone.offset(), others);
      } else if (trace.value.offset() < cleaner.expiredBelow().orElse(0)) {
        found = cleaner.retention();
      }
      obstacles
          .computeIfAbsent(trace.latest().offset(), any -> new LinkedHashMap<>())
          .put(replica.name(), found);
    }
  }
}
