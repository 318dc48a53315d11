package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.fetched.FetchManifest;
import org.logdiff.analysis.replica.request.NearestNames;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/** Fetches evidence from a running cluster into a directory. It only reads from the cluster. */
public final class ClusterFetch implements AutoCloseable {
  private static final int PARTITIONS_AT_ONCE = 3;
  private static final String TRANSACTION_STATE = "__transaction_state";
  private static final String CONSUMER_OFFSETS = "__consumer_offsets";

  /** Only clusters with share groups have it, so its absence is not worth a word. */
  private static final String SHARE_GROUP_STATE = "__share_group_state";

  private static final List<String> COORDINATORS =
      List.of(TRANSACTION_STATE, CONSUMER_OFFSETS, SHARE_GROUP_STATE);

  private final Brokers brokers;
  private final Optional<Brokers> controllers;
  private final FetchPlan plan;
  private final EvidenceDirectory evidence;
  private final Omissions omissions;
  private final long startMs = System.currentTimeMillis();
  private final Map<TopicPartition, PartitionFetch.Result> asked = new ConcurrentSkipListMap<>();
  private final Map<Integer, Map<String, FetchManifest.Settings>> settings = new HashMap<>();
  private final Set<Integer> notServing = ConcurrentHashMap.newKeySet();
  private final Map<TopicPartition, Brokers.Partition> atStart = new HashMap<>();
  private final Map<String, String> goneTopics = new ConcurrentSkipListMap<>();
  private Brokers.Cluster cluster;
  private Map<String, Integer> features;
  private Optional<Path> metadataLog = Optional.empty();

  ClusterFetch(Brokers brokers, Optional<Brokers> controllers, FetchPlan plan, Path directory) {
    this.brokers = brokers;
    this.controllers = controllers;
    this.plan = plan;
    evidence = new EvidenceDirectory(directory);
    omissions = new Omissions(!plan.selection().takesAll());
  }

  /**
   * @param controllers present if the metadata log is wanted
   * @param directory empty, and exists
   * @throws IOException if the client's settings are unusable
   */
  public static ClusterFetch of(
      ClientSettings brokers, Optional<ClientSettings> controllers, FetchPlan plan, Path directory)
      throws IOException {
    Brokers wire = new KafkaWire(brokers);
    try {
      return new ClusterFetch(
          wire,
          controllers.isPresent()
              ? Optional.of(new KafkaWire(controllers.get()))
              : Optional.empty(),
          plan,
          directory);
    } catch (IOException e) {
      wire.close();
      throw e;
    }
  }

  /**
   * Fetches all that the plan names.
   *
   * @throws IOException if no replica of it could be read; the message says why
   */
  public void run(Progress progress) throws IOException {
    try {
      cluster = brokers.describeAll();
      features = brokers.features();
    } catch (Refusal e) {
      throw undescribed(e);
    }
    cluster.partitions().forEach(partition -> atStart.put(partition.name(), partition));
    List<TopicPartition> partitions = select();
    if (plan.withCoordinators() && !partitions.isEmpty()) {
      fetchCoordinators(partitions, progress);
    }
    fetch(partitions, progress);
    if (asked.values().stream().allMatch(result -> result.read().isEmpty())) {
      throw new IOException(whyNothing());
    }
    for (int node : nodes()) {
      settings.put(node, settingsOn(node));
    }
    omissions.withoutSettings(
        asked.keySet().stream()
            .map(TopicPartition::topic)
            .filter(topic -> settings.values().stream().noneMatch(own -> own.containsKey(topic)))
            .toList());
    finish();
  }

  static IOException undescribed(Refusal e) {
    if (e.kind() == Refusal.Kind.LOGIN_REFUSED) {
      return new IOException("the broker " + e.getMessage());
    }
    return new IOException(
        "no broker has described the cluster: the one "
            + e.getMessage()
            + ". Check the address, and security.protocol and the credentials in --command-config");
  }

  /** One for each broker that something was read from, and one for the controller. */
  public List<Path> directories() throws IOException {
    return evidence.nodes();
  }

  /** A request with these directories after its own. */
  public ComparisonRequest addedTo(ComparisonRequest request) throws IOException {
    List<List<Path>> all = new ArrayList<>(request.directories());
    directories().forEach(directory -> all.add(List.of(directory)));
    return request.withDirectories(all);
  }

  /** What was refused or left out. */
  public List<FetchManifest.Note> notes() {
    return omissions.notes();
  }

  /**
   * The topics that were deleted before all their partitions were copied, each with a clause that
   * says so. A comparison can do without them, and a backup cannot.
   */
  public Map<String, String> goneTopics() {
    return new TreeMap<>(goneTopics);
  }

  /** The selected partitions that could be asked for. */
  public Map<TopicPartition, FetchManifest.Partition> partitions() {
    Map<TopicPartition, FetchManifest.Partition> described = new TreeMap<>();
    asked.forEach((partition, result) -> described.put(partition, result.described()));
    return described;
  }

  /** The directories of one partition's replicas. */
  public List<Path> replicasOf(TopicPartition partition) {
    return Stream.ofNullable(asked.get(partition))
        .flatMap(result -> result.read().stream())
        .sorted()
        .map(node -> evidence.replica(node, partition))
        .toList();
  }

  /** Replaces the copies of some partitions with new ones. */
  void readAgain(Collection<TopicPartition> partitions, Progress progress) throws IOException {
    for (TopicPartition partition : partitions) {
      deleteReplicas(partition);
      asked.remove(partition);
    }
    fetch(partitions, progress);
    finish();
  }

  /** Takes partitions out of the evidence, each with a clause that follows a broker's name. */
  void discard(Map<TopicPartition, String> reasons) throws IOException {
    for (TopicPartition partition : reasons.keySet()) {
      deleteReplicas(partition);
      FetchManifest.Partition was = asked.get(partition).described();
      Map<Integer, String> unread = new TreeMap<>(was.unread());
      asked.get(partition).read().forEach(node -> unread.put(node, reasons.get(partition)));
      asked.put(
          partition,
          new PartitionFetch.Result(
              new FetchManifest.Partition(
                  was.describedAtMs(),
                  was.leader(),
                  was.leaderEpoch(),
                  was.replicas(),
                  was.isr(),
                  was.elr(),
                  unread),
              Set.of(),
              false));
    }
    writeManifests();
  }

  private void deleteReplicas(TopicPartition partition) throws IOException {
    for (Path replica : replicasOf(partition)) {
      EvidenceDirectory.delete(replica);
    }
  }

  private List<TopicPartition> select() {
    PartitionSelection selection = plan.selection();
    List<TopicPartition> all = cluster.partitions().stream().map(Brokers.Partition::name).toList();
    for (String name : selection.partitions()) {
      requireAny(name, new PartitionSelection(List.of(name), List.of()), all, Object::toString);
    }
    for (String glob : selection.topicGlobs()) {
      requireAny(
          glob, new PartitionSelection(List.of(), List.of(glob)), all, TopicPartition::topic);
    }
    List<TopicPartition> taken =
        all.stream().filter(selection::takes).filter(plan.isWanted()).sorted().toList();
    if (!selection.takesAll()) {
      return taken;
    }
    Map<String, FetchManifest.Settings> known = settingsOnAny(topicsOf(taken));
    return taken.stream()
        .filter(each -> !known.containsKey(each.topic()) || isCompacted(known.get(each.topic())))
        .toList();
  }

  private void requireAny(
      String wanted,
      PartitionSelection one,
      List<TopicPartition> all,
      Function<TopicPartition, String> name) {
    if (all.stream().noneMatch(one::takes)) {
      List<String> nearest = NearestNames.to(wanted, all.stream().map(name).distinct().toList());
      omissions.mention(
          topicsOf(all.stream().filter(each -> nearest.contains(name.apply(each))).toList()));
      omissions.add(
          wanted,
          "it does not exist, or this client may not describe it (the ACL is: --operation Read --topic NAME)"
              + (nearest.isEmpty() ? "" : "; the nearest are " + String.join(", ", nearest)),
          true);
    }
  }

  private static boolean isCompacted(FetchManifest.Settings topic) {
    String name = "cleanup.policy";
    return topic
        .own()
        .getOrDefault(name, topic.inherited().getOrDefault(name, "compact"))
        .contains("compact");
  }

  private static SortedSet<String> topicsOf(Collection<TopicPartition> partitions) {
    return partitions.stream()
        .map(TopicPartition::topic)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Map<String, FetchManifest.Settings> settingsOnAny(Set<String> topics) {
    for (int node : cluster.addresses().keySet()) {
      try {
        return brokers.settings(node, topics);
      } catch (Refusal e) {
        continue; // it is named when its replicas are read
      }
    }
    return Map.of();
  }

  private Map<String, FetchManifest.Settings> settingsOn(int node) {
    try {
      return brokers.settings(
          node,
          topicsOf(
              asked.keySet().stream().filter(p -> asked.get(p).read().contains(node)).toList()));
    } catch (Refusal e) {
      omissions.add("the settings on broker " + node, "that broker " + e.getMessage(), false);
      return Map.of();
    }
  }

  /**
   * They are read before the partitions: a coordinator's log that is newer would call a transaction
   * complete whose marker no fetched replica has yet.
   */
  private void fetchCoordinators(List<TopicPartition> selected, Progress progress)
      throws IOException {
    for (String topic : COORDINATORS) {
      List<TopicPartition> all =
          cluster.partitions().stream()
              .map(Brokers.Partition::name)
              .filter(partition -> partition.topic().equals(topic))
              .toList();
      if (all.isEmpty() && !topic.equals(SHARE_GROUP_STATE)) {
        omissions.withoutCoordinator(topic);
      }
      Map<TopicPartition, PartitionFetch.Result> results =
          fetch(
              all.stream().filter(partition -> !selected.contains(partition)).toList(),
              // Only two copies together show that nothing follows a transaction's last entry.
              topic.equals(TRANSACTION_STATE) ? FetchPlan.Replicas.ALL : FetchPlan.Replicas.LEADER,
              progress);
      if (results.values().stream().anyMatch(PartitionFetch.Result::isForbidden)) {
        omissions.withoutCoordinator(topic);
      } else if (results.values().stream().anyMatch(result -> result.read().isEmpty())) {
        omissions.add("some partitions of " + topic, "no broker served them", false);
      }
    }
  }

  private void fetch(Collection<TopicPartition> partitions, Progress progress) throws IOException {
    for (boolean isCoordinator : List.of(true, false)) {
      fetch(
              partitions.stream()
                  .filter(each -> each.topic().equals(TRANSACTION_STATE) == isCoordinator)
                  .toList(),
              plan.replicas(),
              progress)
          .forEach(
              (partition, result) -> {
                if (result.isForbidden()) {
                  omissions.mayNotRead(partition.topic());
                } else {
                  asked.put(partition, result);
                }
              });
    }
  }

  private Map<TopicPartition, PartitionFetch.Result> fetch(
      List<TopicPartition> partitions, FetchPlan.Replicas wanted, Progress progress)
      throws IOException {
    Map<TopicPartition, PartitionFetch.Result> results = new ConcurrentSkipListMap<>();
    Map<String, PartitionFetch.Result> forbidden = new ConcurrentSkipListMap<>();
    Parallel.forEach(
        partitions,
        PARTITIONS_AT_ONCE,
        partition -> {
          // Each refusal is a line in the broker's authorizer log.
          Optional<PartitionFetch.Result> result =
              forbidden.containsKey(partition.topic())
                  ? Optional.of(forbidden.get(partition.topic()))
                  : fetchOne(partition, wanted, progress);
          if (result.isEmpty()) {
            noteGone(partition, "it was deleted while it was read");
          } else {
            results.put(partition, result.get());
            if (result.get().isForbidden()) {
              forbidden.put(partition.topic(), result.get());
            }
          }
        });
    return results;
  }

  private void noteGone(TopicPartition partition, String why) {
    if (goneTopics.putIfAbsent(partition.topic(), why) == null) {
      omissions.mention(List.of(partition.topic()));
      omissions.add(partition.topic(), why, false);
    }
  }

  private Optional<PartitionFetch.Result> fetchOne(
      TopicPartition partition, FetchPlan.Replicas wanted, Progress progress) throws IOException {
    try {
      PartitionFetch fetch =
          new PartitionFetch(
              brokers,
              evidence,
              partition,
              wanted,
              node ->
                  (bytes, doneBytes, totalBytes) -> {
                    progress.advanced(
                        partition + " on broker " + node + ": fetching", doneBytes, totalBytes);
                    plan.pace().spent(bytes);
                  },
              notServing);
      Optional<PartitionFetch.Result> result = fetch.run();
      if (result.isPresent() && fetch.isOtherLogThan(atStart.get(partition))) {
        noteGone(
            partition,
            "it was deleted and created again while it was read, so the earlier topic's records are missing");
      }
      return result;
    } catch (Refusal e) {
      throw new IOException("no broker describes the cluster any more: the one " + e.getMessage());
    }
  }

  private String whyNothing() {
    List<String> reasons = new ArrayList<>();
    omissions.notes().stream()
        .filter(
            note ->
                note.leavesVerdictOpen()
                    || plan.selection().takesAll()
                    || goneTopics.containsKey(note.what()))
        .forEach(note -> reasons.add(note.what() + ": " + note.why()));
    asked.values().stream()
        .flatMap(result -> result.described().unread().entrySet().stream())
        .map(unread -> "broker " + unread.getKey() + " " + unread.getValue())
        .distinct()
        .forEach(reasons::add);
    if (reasons.isEmpty()) {
      reasons.add(
          asked.isEmpty()
              ? "there is no compacted topic that this client may describe; name others with --topic"
              : "the replicas are on brokers "
                  + asked.values().iterator().next().described().replicas()
                  + ", and none of these was asked for");
    }
    return "nothing was fetched. " + String.join(". ", reasons);
  }

  /** The metadata log is read last, so that it covers all that the replicas hold. */
  private void finish() throws IOException {
    if (metadataLog.isPresent()) {
      EvidenceDirectory.delete(metadataLog.get());
      metadataLog = Optional.empty();
    }
    try {
      if (controllers.isPresent()) {
        metadataLog =
            Optional.of(MetadataLogFetch.run(controllers.get(), evidence, plan.selection()));
      }
    } catch (Refusal e) {
      omissions.add(
          "__cluster_metadata",
          "the controller "
              + e.getMessage()
              + (e.kind() == Refusal.Kind.NOT_AUTHORIZED
                  ? "; the ACL is: --operation ClusterAction --cluster"
                  : "; give the controller listeners of all controllers"),
          false);
    }
    writeManifests();
  }

  private SortedSet<Integer> nodes() {
    return asked.values().stream()
        .flatMap(result -> result.read().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void writeManifests() throws IOException {
    for (Path directory : evidence.nodes()) {
      int node = EvidenceDirectory.nodeOf(directory);
      boolean isBroker = directory.equals(evidence.broker(node));
      Map<String, FetchManifest.Partition> partitions = new TreeMap<>();
      asked.forEach(
          (partition, result) -> {
            if (isBroker
                && (result.read().isEmpty() || result.described().replicas().contains(node))) {
              partitions.put(partition.toString(), result.described());
            }
          });
      EvidenceDirectory.describe(
          directory,
          new FetchManifest(
              FetchManifest.VERSION,
              cluster.id(),
              node,
              startMs,
              features,
              isBroker ? settings.getOrDefault(node, Map.of()) : Map.of(),
              partitions,
              omissions.notes(),
              omissions.topics(),
              FetchManifest.operatorOf(cluster.addresses().getOrDefault(node, ""))));
    }
  }

  @Override
  public void close() {
    brokers.close();
    controllers.ifPresent(Brokers::close);
  }
}
