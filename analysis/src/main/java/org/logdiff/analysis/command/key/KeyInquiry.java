package org.logdiff.analysis.command.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.CommittedOffsets;
import org.logdiff.analysis.evidence.witness.GroupLogs;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;

/**
 * Finds out what consumers get for some keys, and why. The replicas of a running cluster are never
 * all on the disk at once, so the directories may be given in several calls.
 */
public final class KeyInquiry {
  private final EvidenceView view;
  private final BrokerNames names;
  private final GivenConfig config;
  private final KeyForm.Reader reader;
  private final long nowMs;
  private final Map<String, TopicSearch> searches = new TreeMap<>();
  private final Set<Bytes> aliases = new HashSet<>();

  /** What the keys that were asked for mean; null if all misdirected tombstones were. */
  private Set<Bytes> meanings = new HashSet<>();

  /** Those of the last call. */
  private Witnesses witnesses;

  private SortedMap<TopicPartition, List<ReplicaSource>> held = new TreeMap<>();
  private BiConsumer<TopicPartition, Bytes> everyKey = (partition, key) -> {};
  private LongConsumer onRead = bytes -> {};

  private Optional<GroupLogs> groupLogs = Optional.empty();

  public KeyInquiry(
      EvidenceView view, BrokerNames names, GivenConfig config, KeyForm.Reader reader, long nowMs) {
    this.view = view;
    this.names = names;
    this.config = config;
    this.reader = reader;
    this.nowMs = nowMs;
  }

  /**
   * Follows keys, and those of earlier calls, through some partitions.
   *
   * @param topicsWithKey the topics that are searched even if they are not compacted
   */
  public void follow(
      List<List<Path>> brokers,
      Predicate<TopicPartition> isWanted,
      Collection<KeyForm> keys,
      Set<String> topicsWithKey) {
    for (KeyForm key : keys) {
      aliases.addAll(key.aliases());
      meanings.add(key.meaning());
    }
    replicas(brokers, isWanted)
        .forEach((partition, sources) -> {
          TopicSearch search = searches.get(partition.topic());
          if (topicsWithKey.contains(partition.topic()) || search.mayBeCompacted()) {
            search.search(
                partition,
                sources.stream().map(witnesses.copies()::settled).toList(),
                aliases,
                key -> everyKey.accept(partition, key),
                witnesses.clusterOf(partition, null, sources));
          }
        });
  }

  /** Finds the values that misdirected tombstones have left behind in whole topics. */
  public void findMisdirected(List<List<Path>> brokers, Predicate<TopicPartition> isWanted) {
    findMisdirected(brokers, isWanted, MisdirectedAliases.MOST_TOMBSTONES);
  }

  /** The same with another limit for the tombstones that are held in memory at once. */
  public void findMisdirected(
      List<List<Path>> brokers, Predicate<TopicPartition> isWanted, int mostTombstones) {
    meanings = null;
    Map<String, Map<TopicPartition, List<ReplicaSource>>> topics = new LinkedHashMap<>();
    replicas(brokers, isWanted)
        .forEach((partition, sources) ->
            topics
                .computeIfAbsent(partition.topic(), any -> new TreeMap<>())
                .put(partition, sources));
    topics.forEach((topic, partitions) -> {
      TopicSearch search = searches.get(topic);
      Set<Bytes> found =
          new MisdirectedAliases(topic, reader, mostTombstones)
              .find(search, partitions.values().stream().flatMap(List::stream).toList());
      partitions.forEach((partition, sources) ->
          search.search(
              partition, sources, found, key -> {}, witnesses.clusterOf(partition, null, sources)));
    });
  }

  /** Shows the key of every record that {@link #follow} reads to a listener. */
  public void showKeysTo(BiConsumer<TopicPartition, Bytes> listener) {
    everyKey = listener;
  }

  /** Tells a listener the size of each batch that is read. */
  public void showProgressTo(LongConsumer listener) {
    onRead = listener;
  }

  /** Takes the groups' offsets from other log dirs than those of the last call. */
  public void readGroupsIn(List<Path> logDirs) {
    Map<Path, String> brokers = new LinkedHashMap<>();
    logDirs.forEach(logDir -> brokers.put(logDir, names.ofLogDir(logDir)));
    groupLogs = Optional.of(new GroupLogs(view, brokers, new ArrayList<>()));
  }

  /** Judges what has been found. The directories of the last call must still be there. */
  public KeyDiagnosis diagnosis() {
    List<TopicFacts> topics = new ArrayList<>();
    List<KeyAnswer> answers = new ArrayList<>();
    long movedKeys = 0;
    for (TopicSearch search : searches.values()) {
      TopicFacts facts = search.facts();
      if (!facts.partitions().isEmpty() || !facts.unread().isEmpty()) {
        topics.add(facts);
        List<KeyAnswer> all = DeletionJudge.answers(facts, search.stored());
        movedKeys +=
            all.stream().filter(each -> each.cause() == KeyCause.OTHER_VALUE_DELETED).count();
        all.stream().filter(this::isAskedFor).forEach(answers::add);
      }
    }
    answers.sort(Comparator.comparing(KeyAnswer::cause));
    List<TopicFacts.Searched> withGaps =
        answers.isEmpty() || meanings == null ? withExpiredGaps(topics) : List.of();
    Optional<CommittedOffsets> groups =
        meanings == null ? Optional.empty() : groups(answers, withGaps);
    KeyDiagnosis unordered =
        new KeyDiagnosis(answers, topics, withGaps, groups, Map.of(), movedKeys, Map.of());
    return new KeyDiagnosis(
        answers,
        topics,
        withGaps.stream()
            .sorted(
                Comparator.comparing(
                    each -> unordered.groupsNotPast(each, each.lastExpiredGap()).isEmpty()))
            .toList(),
        groups,
        transactionalIds(answers),
        movedKeys,
        groupOffsets());
  }

  private Map<StoredKey, GroupOffset> groupOffsets() {
    Map<StoredKey, CommitTrail> trails = new HashMap<>();
    searches.values().forEach(search -> trails.putAll(search.commits()));
    trails.values().removeIf(trail -> trail.last().isEmpty());
    if (trails.isEmpty()) {
      return Map.of();
    }
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(
            view,
            witnesses.currentLogDirs(),
            trails.values().stream()
                .map(trail -> trail.last().orElseThrow().topic())
                .collect(Collectors.toSet()));
    Map<StoredKey, GroupOffset> offsets = new HashMap<>();
    trails.forEach((key, trail) -> {
      TopicPartition partition =
          trail
              .last()
              .map(last -> new TopicPartition(last.topic(), last.partition()))
              .orElseThrow();
      offsets.put(
          key, GroupOffset.of(partition, trail, metadata, held.getOrDefault(partition, List.of())));
    });
    return offsets;
  }

  private boolean isAskedFor(KeyAnswer answer) {
    return meanings == null
        ? answer.cause().isMisdirected() || answer.cause() == KeyCause.REPLICAS_DIFFER
        : answer.all().stream()
            .map(StoredKey::key)
            .anyMatch(key -> !Collections.disjoint(meanings, key.aliases()));
  }

  /** An application's key is not looked for in Kafka's own topics, unless there are no others. */
  private static List<TopicFacts.Searched> withExpiredGaps(List<TopicFacts> topics) {
    List<TopicFacts> ofApplications =
        topics.stream().filter(topic -> InternalTopic.of(topic.name()).isEmpty()).toList();
    return (ofApplications.isEmpty() ? topics : ofApplications)
        .stream()
            .flatMap(topic -> topic.partitions().stream())
            .filter(each -> each.lastExpiredGap() >= 0)
            .toList();
  }

  private Optional<CommittedOffsets> groups(
      List<KeyAnswer> answers, List<TopicFacts.Searched> withGaps) {
    Set<TopicPartition> partitions =
        Stream.concat(
                withGaps.stream().map(TopicFacts.Searched::partition),
                answers.stream()
                    .filter(answer -> answer.withValue().isEmpty())
                    .map(answer -> answer.subject().partition()))
            .collect(Collectors.toSet());
    if (partitions.isEmpty()) {
      return Optional.empty();
    }
    // The answer names the groups that it finds, and never says that there are no others.
    GroupLogs logs = groupLogs.orElseGet(() -> witnesses.groupLogs(new ArrayList<>()));
    return logs.isEmpty()
        ? Optional.empty()
        : Optional.of(new CommittedOffsets(logs, partitions::contains));
  }

  private Map<Long, String> transactionalIds(List<KeyAnswer> answers) {
    Set<Long> producers =
        answers.stream()
            .flatMap(answer -> answer.all().stream())
            .flatMap(each -> Stream.of(each.value(), each.tombstone(), each.uncommitted()))
            .flatMap(Optional::stream)
            .filter(write -> write.outcome() != Outcome.NONE)
            .map(Write::producerId)
            .collect(Collectors.toSet());
    Map<Long, String> ids = new HashMap<>();
    if (!producers.isEmpty()) {
      TransactionCoordinatorLog log =
          TransactionCoordinatorLog.read(view, witnesses.currentLogDirs(), producers::contains);
      producers.forEach(
          id -> log.of(id).stream().findFirst().ifPresent(at -> ids.put(id, at.transactionalId())));
    }
    return ids;
  }

  /** The wanted replicas. Each of their topics has its search afterwards. */
  private SortedMap<TopicPartition, List<ReplicaSource>> replicas(
      List<List<Path>> brokers, Predicate<TopicPartition> isWanted) {
    RequestResolver resolver = new RequestResolver(view, brokers, names);
    held = resolver.held();
    SortedMap<TopicPartition, List<ReplicaSource>> wanted = new TreeMap<>(held);
    wanted.keySet().removeIf(isWanted.negate());
    witnesses =
        new Witnesses(
            view,
            resolver.logDirs(),
            resolver.namesByNodeId(),
            wanted.keySet().stream().map(TopicPartition::topic).distinct().toList(),
            wanted.values().stream()
                .flatMap(List::stream)
                .filter(source -> source.logDir().hasCleaned(source.partition().topic()))
                .map(source -> source.partition().topic())
                .collect(Collectors.toSet()),
            config,
            resolver.given().fetched(),
            1);
    for (TopicPartition partition : wanted.keySet()) {
      searches.computeIfAbsent(
          partition.topic(),
          topic ->
              new TopicSearch(
                  topic,
                  witnesses.configurationOf(partition, null, config),
                  witnesses.latestTopic(partition),
                  reader,
                  nowMs,
                  each -> ShortIsr.of(each, witnesses.metadata(), config),
                  bytes -> onRead.accept(bytes)));
    }
    Stream.of(
            held.keySet(),
            resolver.given().fetched().partitions().keySet(),
            config.describedPartitions())
        .flatMap(Collection::stream)
        .filter(partition -> searches.containsKey(partition.topic()))
        .forEach(partition -> searches.get(partition.topic()).has(partition));
    return wanted;
  }
}
