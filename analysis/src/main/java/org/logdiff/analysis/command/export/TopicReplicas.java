package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * The directories that hold the selected partitions, and the partitions that no directory holds.
 * Directories that a broker has set aside count where none is in use, as after a topic's deletion.
 * Topics of the same name are never mixed.
 */
final class TopicReplicas {
  private static final String INTERNAL_PREFIX = "__";
  private static final int NAMED_DIRECTORIES = 3;

  private final EvidenceView view;
  private final PartitionSelection selection;
  private final List<String> failures;
  private final List<NotExamined> notes = new ArrayList<>();
  private final Set<Path> logDirs = new LinkedHashSet<>();
  private final Set<Path> directories = new LinkedHashSet<>();
  private final Set<TopicPartition> seen = new TreeSet<>();
  private final Map<String, List<FoundReplica>> byTopic = new TreeMap<>();
  private final SortedMap<TopicPartition, List<FoundReplica>> byPartition = new TreeMap<>();
  private final List<TopicExport.AbsentPartition> absent = new ArrayList<>();
  private final ClusterEvidence cluster;
  private final BrokerNames names;

  TopicReplicas(
      EvidenceView view,
      List<List<Path>> given,
      PartitionSelection selection,
      GivenConfig config,
      BrokerNames names,
      List<String> failures)
      throws IOException {
    this.view = view;
    this.names = names;
    this.selection = selection;
    this.failures = failures;
    List<List<Path>> brokers = new ArrayList<>();
    for (List<Path> paths : given) {
      List<Path> rest = new ArrayList<>();
      for (Path path : paths) {
        if (!addIfOnlySetAside(path)) {
          rest.add(path);
        }
      }
      if (!rest.isEmpty()) {
        brokers.add(rest);
      }
    }
    if (!brokers.isEmpty()) {
      addBrokers(new RequestResolver(view, brokers, names));
    }
    cluster = new ClusterEvidence(view, List.copyOf(logDirs), selection::takesAnyOf, config);
    for (Map.Entry<String, List<FoundReplica>> topic : byTopic.entrySet()) {
      choose(topic.getKey(), topic.getValue());
    }
    addTopicsWithoutDirectories();
    requireEachSelected();
  }

  /** For a directory that was set aside, or a folder into which such directories were moved. */
  private boolean addIfOnlySetAside(Path path) throws IOException {
    if (addSetAside(path)) {
      return true;
    }
    List<PartitionDirectoryName> names = partitionsIn(view, path);
    if (names.isEmpty()
        || !LogDirectory.list(view, path).orElseThrow().brokerFiles().isEmpty()
        || names.stream().anyMatch(name -> name.state() == PartitionDirectoryName.State.CURRENT)) {
      return false;
    }
    addSetAsideIn(path);
    return true;
  }

  private static List<PartitionDirectoryName> partitionsIn(EvidenceView view, Path folder)
      throws IOException {
    DirectoryEntry entry = view.describe(folder);
    return entry == null || !entry.isDirectory()
        ? List.of()
        : LogDirectory.list(view, folder).map(LogDirectory::partitions).orElse(List.of());
  }

  private void addSetAsideIn(Path folder) throws IOException {
    for (PartitionDirectoryName name : partitionsIn(view, folder)) {
      addSetAside(folder.resolve(name.name()));
    }
  }

  private boolean addSetAside(Path directory) throws IOException {
    Optional<FoundReplica> found = FoundReplica.renamed(view, directory, Optional.empty(), names);
    found.ifPresent(this::add);
    return found.isPresent();
  }

  private void addBrokers(RequestResolver resolver) throws IOException {
    SortedMap<TopicPartition, List<ReplicaSource>> held = resolver.held();
    failures.addAll(resolver.failures());
    // Directories that were set aside are either exported, or named by the account.
    resolver.notes().stream()
        .filter(note -> !note.has(NotExamined.Cause.SET_ASIDE_DIRECTORY))
        .forEach(notes::add);
    Map<String, List<Path>> ofBroker = new HashMap<>();
    resolver
        .logDirs()
        .forEach(
            (path, name) -> ofBroker.computeIfAbsent(name, none -> new ArrayList<>()).add(path));
    logDirs.addAll(resolver.logDirs().keySet());
    held.values().stream()
        .flatMap(List::stream)
        .filter(source -> !source.logDir().isOnlyWitness(source.partition()))
        .forEach(source ->
            add(FoundReplica.inUse(source, ofBroker.getOrDefault(source.name(), List.of()))));
    for (Path logDir : resolver.logDirs().keySet()) {
      addSetAsideIn(logDir);
    }
  }

  private void add(FoundReplica found) {
    TopicPartition partition = found.source().partition();
    logDirs.addAll(found.logDirs());
    seen.add(partition);
    if (takes(partition)
        && directories.add(found.source().directory().toAbsolutePath().normalize())) {
      byTopic.computeIfAbsent(partition.topic(), none -> new ArrayList<>()).add(found);
    }
  }

  /** A wildcard alone takes no internal topic. */
  private boolean takes(TopicPartition partition) {
    return selection.takes(partition)
        && (!partition.topic().startsWith(INTERNAL_PREFIX)
            || selection.partitions().contains(partition.toString())
            || selection.topicGlobs().stream()
                .filter(glob -> glob.startsWith("_"))
                .anyMatch(
                    glob -> new PartitionSelection(List.of(), List.of(glob)).takes(partition)));
  }

  private void choose(String topic, List<FoundReplica> all) throws IOException {
    // By identity: the hash of a replica would go through all checkpoints of its log dir.
    IdentityHashMap<FoundReplica, Optional<KafkaUuid>> ids = new IdentityHashMap<>();
    for (FoundReplica found : all) {
      ids.put(found, topicIdOf(found));
    }
    List<FoundReplica> inUse = all.stream().filter(found -> !found.isSetAside()).toList();
    List<KafkaUuid> candidates =
        (inUse.isEmpty() ? all : inUse)
            .stream().flatMap(found -> ids.get(found).stream()).distinct().toList();
    Optional<KafkaUuid> id =
        candidates.size() > 1
            ? cluster
                .metadata()
                .topic(topic)
                .map(TopicHistory::topicId)
                .filter(candidates::contains)
            : candidates.stream().findFirst();
    if (candidates.size() > 1 && id.isEmpty()) {
      failures.add(
          topic
              + ": the directories are of several topics of that name (topic ids "
              + Words.and(candidates.stream().map(Object::toString).toList())
              + "); give only the partition directories of one of them");
      return;
    }
    List<FoundReplica> ofOtherTopic = new ArrayList<>();
    for (FoundReplica found : all) {
      boolean isSame =
          ids.get(found)
              .map(own -> id.equals(Optional.of(own)))
              .orElse(!found.isSetAside() || inUse.isEmpty());
      if (isSame) {
        byPartition
            .computeIfAbsent(found.source().partition(), none -> new ArrayList<>())
            .add(found);
      } else {
        ofOtherTopic.add(found);
      }
    }
    noteOtherTopic(topic, ofOtherTopic);
    // Beside a directory in use, the account of the partition names one that was set aside.
    for (List<FoundReplica> ofPartition : partitionsOf(topic).values()) {
      if (!ofPartition.stream().allMatch(FoundReplica::isSetAside)) {
        ofPartition.removeIf(FoundReplica::isSetAside);
      }
    }
    addAbsent(
        topic,
        id.isPresent() ? cluster.metadata().topic(id.get()) : cluster.metadata().topic(topic));
  }

  private SortedMap<TopicPartition, List<FoundReplica>> partitionsOf(String topic) {
    return byPartition.subMap(
        new TopicPartition(topic, 0), new TopicPartition(topic, Integer.MAX_VALUE));
  }

  private static Optional<KafkaUuid> topicIdOf(FoundReplica found) throws IOException {
    Optional<PartitionDirectory> files =
        PartitionDirectory.list(found.source().view(), found.source().directory());
    return files.isEmpty()
        ? Optional.empty()
        : files.get().partitionMetadata().value().map(PartitionMetadata::topicId);
  }

  private void noteOtherTopic(String topic, List<FoundReplica> others) {
    if (!others.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              Words.some(
                  others.stream().map(found -> found.source().directory().toString()).toList(),
                  NAMED_DIRECTORIES),
              "of another topic named "
                  + topic
                  + ", such as one that was deleted; to export that one, give only these directories",
              true));
    }
  }

  private void addAbsent(String topic, Optional<TopicHistory> history) {
    if (!new PartitionSelection(List.of(), selection.topicGlobs()).takesAnyOf(topic)
        || (selection.topicGlobs().isEmpty() && !selection.takesAll())) {
      return; // its partitions were named one by one
    }
    int highest =
        partitionsOf(topic).keySet().stream().mapToInt(TopicPartition::partition).max().orElse(-1);
    int count =
        history
            .map(known -> known.partitions().size())
            .orElseGet(() ->
                (int)
                    cluster.config().describedPartitions().stream()
                        .filter(each -> each.topic().equals(topic))
                        .count());
    IntStream.range(0, Math.max(count, highest + 1))
        .mapToObj(number -> new TopicPartition(topic, number))
        .filter(partition -> !byPartition.containsKey(partition))
        .forEach(partition ->
            absent.add(
                new TopicExport.AbsentPartition(
                    partition,
                    history
                        .map(known -> known.partitions().get(partition.partition()))
                        .map(known -> known.last().replicas())
                        .or(() ->
                            cluster.config().described(partition).map(known -> known.replicas()))
                        .orElse(List.of()))));
    if (count == 0) {
      notes.add(
          new NotExamined(
              null,
              "whether "
                  + topic
                  + " has more than "
                  + (highest + 1)
                  + (highest == 0 ? " partition" : " partitions"),
              "no metadata log among the directories knows the topic. Give the output of kafka-topics.sh --describe with --config, or name its partitions with --partition",
              true));
    }
  }

  private void addTopicsWithoutDirectories() {
    for (TopicHistory topic : cluster.metadata().topics()) {
      if (topic.removed().isEmpty()
          && !byTopic.containsKey(topic.name())
          && takes(new TopicPartition(topic.name(), 0))) {
        addAbsent(topic.name(), Optional.of(topic));
      }
    }
  }

  private void requireEachSelected() {
    if (!failures.isEmpty()) {
      return;
    }
    for (String name : selection.partitions()) {
      if (seen.stream().noneMatch(partition -> partition.toString().equals(name))) {
        fail(name, "partition", seen.stream().map(Object::toString).toList());
      }
    }
    for (String glob : selection.topicGlobs()) {
      if (byTopic.keySet().stream()
          .noneMatch(new PartitionSelection(List.of(), List.of(glob))::takesAnyOf)) {
        fail(glob, "topic", seen.stream().map(TopicPartition::topic).distinct().toList());
      }
    }
    if (failures.isEmpty() && byPartition.isEmpty()) {
      failures.add(
          "these directories hold no partition but those of internal topics; name one with --topic");
    }
  }

  private void fail(String wanted, String kind, List<String> names) {
    List<String> nearest = NearestNames.to(wanted, names);
    failures.add(
        wanted
            + ": no such "
            + kind
            + " in these directories"
            + (nearest.isEmpty() ? "" : "; similar names: " + String.join(", ", nearest)));
  }

  SortedMap<TopicPartition, List<FoundReplica>> byPartition() {
    return byPartition;
  }

  List<TopicExport.AbsentPartition> absent() {
    return absent;
  }

  List<NotExamined> notes() {
    return notes;
  }

  ClusterEvidence cluster() {
    return cluster;
  }
}
