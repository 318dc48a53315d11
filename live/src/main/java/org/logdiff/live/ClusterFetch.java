package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Files;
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
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.MarkedNames;

/**
 * Fetches evidence from a running cluster into a directory: all at once by {@link #run}, or part by
 * part for a {@link ClusterStream}. It only reads from the cluster.
 */
public final class ClusterFetch implements AutoCloseable {
  static final int PARTITIONS_AT_ONCE = 3;

  private static final TopicPartition METADATA_LOG = new TopicPartition("__cluster_metadata", 0);

  private final EvidenceView view;
  private final Brokers brokers;
  private final Optional<Brokers> controllers;
  private final FetchPlan plan;
  private final EvidenceDirectory evidence;
  private final ScratchSpace scratch;
  private final FetchProgress progress;
  private final Omissions omissions;
  private final ReplicaCopies copies;
  private final long startMs = System.currentTimeMillis();
  private final Map<TopicPartition, ListedPartition> selected = new HashMap<>();
  private final Map<TopicPartition, PartitionFetch.Result> asked = new ConcurrentSkipListMap<>();

  /** The partitions that the manifests list. Other directories count only as evidence. */
  private final Set<TopicPartition> inWork = new ConcurrentSkipListSet<>();

  private final Set<String> forbiddenTopics = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Map<String, FetchManifest.Settings>> settings = new HashMap<>();
  private final Map<FetchManifest.Settings, FetchManifest.Settings> distinctSettings =
      new HashMap<>();
  private final Map<String, String> goneTopics = new ConcurrentSkipListMap<>();
  private final CoordinatorIsrs coordinatorIsrs;
  private ClusterListing listing;
  private Map<String, Integer> features;
  private OffsetWindow window = OffsetWindow.ALL;
  private Map<TopicPartition, Long> firstOffsets = Map.of();
  private Optional<Path> metadataLog = Optional.empty();
  private long metadataBytes;
  private boolean needsOlderMetadata;

  /** Notes are only written once they are complete, since a later part can change their text. */
  private boolean hasMoreParts;

  /** What {@link #fetchTransactionState} has to fetch; null if that topic is fetched first. */
  private List<ListedPartition> postponedState;

  ClusterFetch(
      EvidenceView view,
      Brokers brokers,
      Optional<Brokers> controllers,
      FetchPlan plan,
      Path directory,
      ScratchSpace scratch,
      FetchProgress progress) {
    this.view = view;
    this.brokers = brokers;
    this.controllers = controllers;
    this.plan = plan;
    this.scratch = scratch;
    this.progress = progress;
    evidence = new EvidenceDirectory(directory);
    coordinatorIsrs = new CoordinatorIsrs(brokers);
    omissions = new Omissions(!plan.selection().takesAll());
    copies = new ReplicaCopies(brokers, evidence, scratch, plan.pace(), progress);
  }

  /**
   * @param controllers present if the metadata log is wanted
   * @param directory empty, and exists
   * @param scratch of the directory's disk
   * @throws IOException if the client's settings are unusable
   */
  public static ClusterFetch of(
      EvidenceView view,
      ClientSettings brokers,
      Optional<ClientSettings> controllers,
      FetchPlan plan,
      Path directory,
      ScratchSpace scratch,
      FetchProgress progress)
      throws IOException {
    Brokers wire = new KafkaWire(brokers);
    try {
      return new ClusterFetch(
          view,
          wire,
          controllers.isPresent()
              ? Optional.of(new KafkaWire(controllers.get()))
              : Optional.empty(),
          plan,
          directory,
          scratch,
          progress);
    } catch (IOException e) {
      wire.close();
      throw e;
    }
  }

  /**
   * Asks the cluster for the partitions of the plan. It reads no record.
   *
   * @throws IOException if the cluster is not described, or has no such partition
   */
  ScratchPlan list(FetchSchedule schedule) throws IOException {
    listing =
        new PartitionLister(brokers, plan, omissions)
            .list(window.equals(OffsetWindow.ALL), schedule::insistsOn);
    try {
      features = brokers.features();
    } catch (Refusal e) {
      throw undescribed(e);
    }
    if (listing.selected().isEmpty()) {
      throw new NothingFetchedException(". ", whyNothing());
    }
    listing.selected().forEach(each -> selected.put(each.name(), each));
    return new ScratchPlan(listing, plan.replicas(), schedule.choose(listing), scratch.roomBytes());
  }

  /** Who leads and who can be elected, in all partitions that this client may describe. */
  public Map<TopicPartition, DescribedPartition> roles() throws IOException {
    return new PartitionLister(brokers, plan, omissions).roles();
  }

  /** Whether the plan asks for any of some partitions, provided that their topics are compacted. */
  public boolean wantsAnyOf(Set<TopicPartition> partitions) {
    return partitions.stream().anyMatch(plan.isWanted());
  }

  /** What {@link #run} would cost. */
  public FetchEstimate estimate() throws IOException {
    return list(FetchSchedule.ALL).whole();
  }

  /**
   * Fetches all that the plan names, and keeps it.
   *
   * @throws IOException if it does not fit, or no replica could be read; the message says why
   */
  public void run() throws IOException {
    ScratchPlan all = list(FetchSchedule.ALL);
    FetchEstimate estimate = all.whole();
    if (estimate.scratchBytes() > estimate.roomBytes()) {
      throw new NothingFetchedException(
          ": ",
          "the replicas need "
              + Figures.bytes(estimate.scratchBytes())
              + estimate
                  .largest()
                  .map(each ->
                      " (" + each.name() + " needs " + Figures.bytes(all.neededFor(each)) + ")")
                  .orElse("")
              + ", and "
              + scratch.limit()
              + "; "
              + scratch.wayOut());
    }
    if (window.equals(OffsetWindow.ALL)) {
      progress.begins(estimate);
    }
    try {
      for (String topic : CoordinatorTopics.ALL) {
        fetchEvidence(topic, all.evidence(topic));
      }
      fetchInOrder(all.chosen(topic -> true), true);
    } catch (ScratchSpace.FullException e) {
      throw new IOException("the replicas do not fit on the disk: " + e.getMessage(), e);
    }
    requireAnyReplica();
    describe();
  }

  /** As {@link #run}, but each of these partitions is fetched only from an offset on. */
  public void runFrom(Map<TopicPartition, Long> offsets) throws IOException {
    firstOffsets = offsets;
    run(OffsetWindow.from(0)); // unlike ALL, this does not ask for room for the whole logs
  }

  /** As {@link #run}, but only for some offsets. A second call replaces what the first fetched. */
  public void run(OffsetWindow offsets) throws IOException {
    window = offsets;
    if (listing == null) {
      run();
    } else {
      readAgain(List.copyOf(asked.keySet()));
    }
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

  /** The same notes for a report, which may be redacted. */
  public List<FetchManifest.Note> shownNotes() {
    return omissions.markedNotes().stream().map(note -> note.with(MarkedNames::shown)).toList();
  }

  /**
   * The topics that were deleted before all their partitions were copied, each with a clause that
   * says so. A comparison can do without them, and a backup cannot.
   */
  public Map<String, String> goneTopics() {
    return new TreeMap<>(goneTopics);
  }

  /** The topics that this client has turned out not to be allowed to read. */
  public SortedSet<String> forbiddenTopics() {
    return new TreeSet<>(forbiddenTopics);
  }

  /** The selected partitions that could be asked for. */
  public Map<TopicPartition, FetchManifest.Partition> partitions() {
    Map<TopicPartition, FetchManifest.Partition> described = new TreeMap<>();
    asked.forEach((partition, result) -> described.put(partition, result.described()));
    return described;
  }

  /** The selected partitions, but for those that have turned out to be gone or forbidden. */
  public Set<TopicPartition> available() {
    return selected.keySet().stream()
        .filter(each ->
            asked.containsKey(each)
                || !(forbiddenTopics.contains(each.topic())
                    || goneTopics.containsKey(each.topic())))
        .collect(Collectors.toSet());
  }

  /** Empty if the partition was not asked for, is gone, or may not be read. */
  public Optional<FetchManifest.Partition> described(TopicPartition partition) {
    return Optional.ofNullable(asked.get(partition)).map(PartitionFetch.Result::described);
  }

  /** The directories of one partition's replicas that are on the disk. */
  public List<Path> replicasOf(TopicPartition partition) {
    return asked.containsKey(partition) ? copies.directoriesOf(partition) : List.of();
  }

  /** The replicas of which the span of the window has left out offsets. */
  public List<Path> cutReplicas() {
    return asked.keySet().stream()
        .filter(each -> asked.get(each).isCut())
        .flatMap(each -> replicasOf(each).stream())
        .toList();
  }

  /** How many replicas of the selected partitions were read. */
  public long replicasRead() {
    return asked.values().stream().mapToLong(result -> result.read().size()).sum();
  }

  /** Replaces the copies of some partitions with new ones. */
  void readAgain(Collection<TopicPartition> partitions) throws IOException {
    for (TopicPartition partition : partitions) {
      copies.delete(partition);
    }
    fetchInOrder(partitions.stream().map(selected::get).toList(), false);
    copyMetadataLog();
    writeManifests();
  }

  /** Takes partitions out of the evidence, each with a clause that follows a broker's name. */
  void discard(Map<TopicPartition, String> reasons) throws IOException {
    for (TopicPartition partition : reasons.keySet()) {
      copies.delete(partition);
      asked.put(partition, asked.get(partition).discarded(reasons.get(partition)));
    }
    writeManifests();
  }

  /**
   * Leaves {@code __transaction_state} to {@link #fetchTransactionState}. Only a coordinator's log
   * that is newer than the data shows whether an open transaction is running.
   */
  public void postponeTransactionState() {
    postponedState = List.of();
  }

  /** After the selected partitions: fetches what was postponed. */
  public void fetchTransactionState() throws IOException {
    String topic = CoordinatorTopics.TRANSACTION_STATE;
    try {
      copyEvidence(topic, postponedState, true);
    } catch (ScratchSpace.FullException e) {
      omissions.add(
          "some partitions of " + MarkedNames.topic(topic),
          "they do not fit on the disk: "
              + MarkedNames.foreign(scratch.limit())
              + "; "
              + scratch.wayOut(),
          false);
    }
    writeManifests();
  }

  /**
   * What a broker reports about the producers of a selected partition at this moment. Empty if the
   * broker does not answer, or its replica is not in the ISR.
   */
  public Optional<List<FetchedReplica.Producer>> producersNow(TopicPartition name, int node) {
    try {
      Optional<Brokers.Partition> partition =
          copies.describe(name).filter(each -> each.isr().contains(node));
      return partition.isEmpty() ? Optional.empty() : brokers.producers(node, partition.get());
    } catch (Refusal e) {
      return Optional.empty(); // the times of the fetches decide then
    }
  }

  /**
   * Fetches partitions of a coordinators' topic that are only evidence. For a comparison they are
   * read before the selected partitions: a coordinator's log that is newer would call a transaction
   * complete whose marker no fetched replica has yet.
   */
  void fetchEvidence(String topic, List<ListedPartition> partitions) throws IOException {
    boolean isListed =
        listing.coordinators().stream().anyMatch(each -> each.name().topic().equals(topic));
    if (plan.withCoordinators()
        && !topic.equals(CoordinatorTopics.SHARE_GROUP_STATE)
        && !isListed) {
      omissions.withoutCoordinator(topic);
    }
    if (topic.equals(CoordinatorTopics.TRANSACTION_STATE)) {
      if (postponedState != null) {
        postponedState = partitions;
        return;
      }
      if (isListed) {
        copies.noteHighWatermarks(listing.selected());
      }
    }
    copyEvidence(topic, partitions, false);
  }

  private void copyEvidence(String topic, List<ListedPartition> partitions, boolean needsLeader)
      throws IOException {
    ReplicaCopies.Request request =
        new ReplicaCopies.Request(
            CoordinatorTopics.replicasOf(topic), OffsetWindow.ALL, Long.MAX_VALUE, true);
    Parallel.forEach(
        partitions,
        PARTITIONS_AT_ONCE,
        partition -> {
          Optional<PartitionFetch.Result> result = copy(partition, request);
          if (forbiddenTopics.contains(topic)) {
            omissions.withoutCoordinator(topic);
          } else if (result.filter(each -> each.read().isEmpty()).isPresent()) {
            omissions.add(
                "some partitions of " + MarkedNames.topic(topic), "no broker served them", false);
          } else if (needsLeader
              && result.filter(PartitionFetch.Result::hasOnlyFollowers).isPresent()) {
            copies.delete(partition.name());
            omissions.add(
                "some partitions of " + MarkedNames.topic(topic),
                "their leaders did not serve them",
                false);
          }
        });
  }

  /** Reads {@code __transaction_state} before the other topics, for the same reason. */
  void fetchInOrder(List<ListedPartition> partitions, boolean isFirstRead) throws IOException {
    for (boolean isState : List.of(true, false)) {
      Parallel.forEach(
          partitions.stream()
              .filter(each ->
                  each.name().topic().equals(CoordinatorTopics.TRANSACTION_STATE) == isState)
              .toList(),
          PARTITIONS_AT_ONCE,
          partition -> {
            try {
              fetch(partition, isFirstRead);
            } catch (ScratchSpace.FullException e) {
              if (isFirstRead) {
                throw e;
              }
              refuse(partition, "the partition has outgrown the scratch space");
            }
          });
    }
  }

  /** Fetches one selected partition, and takes it into work. */
  void fetch(ListedPartition partition, boolean isFirstRead) throws IOException {
    fetch(partition, isFirstRead, Long.MAX_VALUE);
  }

  /**
   * @throws ReplicaCopies.OverBudgetException if all replicas together are larger than allowed
   */
  void fetch(ListedPartition partition, boolean isFirstRead, long allowedBytes) throws IOException {
    TopicPartition name = partition.name();
    asked.remove(name);
    inWork.remove(name);
    boolean isCounted = isFirstRead || !window.equals(OffsetWindow.ALL);
    copy(
            partition,
            new ReplicaCopies.Request(
                plan.replicas(),
                firstOffsets.containsKey(name) ? OffsetWindow.from(firstOffsets.get(name)) : window,
                Long.MAX_VALUE,
                isCounted,
                allowedBytes))
        .ifPresent(result -> {
          asked.put(name, result);
          inWork.add(name);
        });
    if (forbiddenTopics.contains(name.topic())) {
      omissions.mayNotRead(name.topic());
    }
    if (isFirstRead) {
      copies.countPartition();
    }
  }

  /** Returns nothing if the partition is gone, or may not be read. */
  Optional<PartitionFetch.Result> copy(ListedPartition partition, ReplicaCopies.Request request)
      throws IOException {
    String topic = partition.name().topic();
    if (forbiddenTopics.contains(topic)) {
      return Optional.empty(); // each refusal is a line in the broker's authorizer log
    }
    Optional<PartitionFetch.Result> result = copies.fetch(partition, request);
    if (result.isEmpty()) {
      noteGone(topic, "it was deleted while it was read");
    } else if (result.get().isForbidden()) {
      forbiddenTopics.add(topic);
    } else if (result.get().isOtherLog()) {
      noteGone(
          topic,
          "it was deleted and created again while it was read, so the earlier topic's records are missing");
    }
    if (topic.equals(CoordinatorTopics.TRANSACTION_STATE)) {
      result.ifPresent(each -> coordinatorIsrs.add(partition.name().partition(), each.described()));
    }
    return result.filter(each -> !each.isForbidden());
  }

  private void noteGone(String topic, String why) {
    if (goneTopics.putIfAbsent(topic, why) == null) {
      omissions.add(MarkedNames.topic(topic), why, false);
    }
  }

  /**
   * Takes a partition into work without any replica, because it does not fit.
   *
   * @param why a clause about the partition's size
   */
  void refuse(ListedPartition partition, String why) {
    Map<Integer, String> unread = new TreeMap<>();
    for (int node : partition.replicas()) {
      if (plan.replicas().takes(partition.name(), node, partition.leader())) {
        unread.put(
            node,
            "has a replica that was not fetched: "
                + why
                + ", and "
                + scratch.limit()
                + "; "
                + scratch.wayOut());
      }
    }
    asked.put(
        partition.name(),
        new PartitionFetch.Result(
            new FetchManifest.Partition(
                listing.listedAtMs(),
                partition.leader(),
                partition.leaderEpoch(),
                partition.replicas(),
                partition.isr(),
                null,
                unread),
            Map.of(),
            false,
            false,
            false));
    inWork.add(partition.name());
  }

  /** Forgets a partition, so that it can be fetched for the first time later. */
  void forget(TopicPartition partition) throws IOException {
    copies.delete(partition);
    asked.remove(partition);
    inWork.remove(partition);
  }

  /**
   * @throws IOException if no replica was read; the message says why
   */
  void requireAnyReplica() throws IOException {
    if (asked.values().stream().allMatch(result -> result.read().isEmpty())) {
      throw new NothingFetchedException(". ", whyNothing());
    }
  }

  private String whyNothing() {
    List<String> reasons = new ArrayList<>();
    omissions.notes().stream()
        .filter(note ->
            note.leavesVerdictOpen()
                || plan.selection().takesAll()
                || goneTopics.containsKey(note.what()))
        .forEach(note -> reasons.add(note.what() + ": " + note.why()));
    Map<String, List<String>> partitionsByReason = new TreeMap<>();
    asked.forEach((partition, result) -> {
      if (!result.described().unread().isEmpty()) {
        partitionsByReason
            .computeIfAbsent(
                FetchManifest.Partition.inWords(result.described().unread()),
                any -> new ArrayList<>())
            .add(partition.toString());
      }
    });
    partitionsByReason.entrySet().stream()
        .limit(Omissions.MOST_NAMES)
        .forEach(each -> reasons.add(Omissions.names(each.getValue()) + ": " + each.getKey()));
    if (reasons.isEmpty()) {
      reasons.add(
          asked.isEmpty()
              ? "there is no compacted topic that this client may describe; name others with --topic"
              : "the replicas are on brokers "
                  + asked.values().iterator().next().described().replicas()
                  + ", and each of them was given as a log dir or is not the broker that was asked for."
                  + " To read log dirs alone, leave out --bootstrap-server");
    }
    return String.join(". ", reasons);
  }

  /**
   * Completes the evidence about the partitions of this part: settings, metadata log and manifests.
   */
  void describe() throws IOException {
    Map<Integer, SortedSet<String>> topicsByNode = new TreeMap<>();
    for (TopicPartition partition : inWork) {
      for (int node : asked.get(partition).read()) {
        topicsByNode.computeIfAbsent(node, any -> new TreeSet<>()).add(partition.topic());
      }
    }
    topicsByNode.forEach((node, topics) ->
        settingsOn(node, topics)
            .forEach((topic, own) ->
                settings
                    .computeIfAbsent(node, any -> new HashMap<>())
                    .put(topic, distinctSettings.computeIfAbsent(own, same -> same))));
    omissions.withoutSettings(
        topicsByNode.values().stream()
            .flatMap(Set::stream)
            .filter(topic -> settings.values().stream().noneMatch(own -> own.containsKey(topic)))
            .toList());
    needsOlderMetadata = false;
    copyMetadataLog();
    writeManifests();
  }

  private Map<String, FetchManifest.Settings> settingsOn(int node, Set<String> topics) {
    try {
      return PartitionLister.settingsOn(brokers, node, topics);
    } catch (Refusal e) {
      omissions.add(
          "the settings on broker " + node,
          "that broker " + MarkedNames.foreign(e.getMessage()),
          false);
      return Map.of();
    }
  }

  /** The metadata log is read last, so that it covers all that the replicas hold. */
  private void copyMetadataLog() throws IOException {
    if (metadataLog.isPresent()) {
      EvidenceDirectory.delete(metadataLog.get());
      metadataLog = Optional.empty();
    }
    try {
      if (controllers.isPresent()) {
        metadataLog = Optional.of(fetchMetadataLog(needsOlderMetadata));
      }
    } catch (ScratchSpace.FullException e) {
      omissions.add(
          MarkedNames.topic(METADATA_LOG.topic()),
          "it does not fit on the disk: " + MarkedNames.foreign(e.getMessage()),
          false);
    } catch (Refusal e) {
      omissions.add(
          MarkedNames.topic(METADATA_LOG.topic()),
          "the controller "
              + MarkedNames.foreign(e.getMessage())
              + (e.kind() == Refusal.Kind.NOT_AUTHORIZED
                  ? "; the ACL is: --operation ClusterAction --cluster"
                  : "; give the controller listeners of all controllers"),
          false);
    }
    if (metadataLog.isEmpty()) {
      scratch.keepOnly(METADATA_LOG, Set.of());
    }
  }

  private Path fetchMetadataLog(boolean isWhole) throws IOException {
    try {
      return MetadataLogFetch.run(
          view,
          controllers.orElseThrow(),
          listing.clusterId(),
          evidence,
          plan.selection(),
          isWhole,
          (bytes, logBytes) -> {
            metadataBytes = logBytes;
            scratch.hold(METADATA_LOG, 0, logBytes);
          });
    } catch (ScratchSpace.FullException | Refusal e) {
      if (!isWhole) {
        throw e;
      }
      scratch.keepOnly(METADATA_LOG, Set.of());
      Path latest = fetchMetadataLog(false);
      omissions.add(
          "the metadata log below its latest snapshot",
          (e instanceof Refusal ? "the controller " : "it does not fit on the disk: ")
              + MarkedNames.foreign(e.getMessage())
              + ". To see earlier outages, give a controller's log dir",
          false);
      return latest;
    }
  }

  /**
   * Lets the further reads of this part get the metadata log below its latest snapshot too.
   *
   * @return whether the next read is the first that asks a controller for those records
   */
  public boolean includeOlderMetadata() {
    boolean isFirst = controllers.isPresent() && !needsOlderMetadata;
    needsOlderMetadata = true;
    return isFirst;
  }

  /** Gives each of these brokers its directory, so that all parts have the same brokers. */
  void beginParts(Collection<Integer> nodes) throws IOException {
    hasMoreParts = true;
    for (int node : nodes) {
      Files.createDirectories(evidence.broker(node));
    }
  }

  /** The partitions that are on the disk for the current comparison. */
  List<TopicPartition> part() {
    return List.copyOf(inWork);
  }

  void endPart() {
    inWork.clear();
  }

  /** Leaves manifests that list no partition, but have all notes and the names of all topics. */
  void endParts() throws IOException {
    hasMoreParts = false;
    writeManifests();
  }

  /** Has the manifests list the partitions of all parts, for a copy that has taken each part. */
  void describeAllParts() throws IOException {
    inWork.addAll(asked.keySet());
    writeManifests();
  }

  /** Gives each replica that was deleted after its part an empty log that ends where it ended. */
  void restoreLogEnds() throws IOException {
    for (Map.Entry<TopicPartition, PartitionFetch.Result> each : asked.entrySet()) {
      for (Map.Entry<Integer, Long> end : each.getValue().endOffsets().entrySet()) {
        Path replica = evidence.replica(end.getKey(), each.getKey());
        if (!Files.exists(replica)) {
          new LogWriter(replica, end.getValue()).finish();
        }
      }
    }
  }

  private void writeManifests() throws IOException {
    for (Path directory : evidence.nodes()) {
      int node = EvidenceDirectory.nodeOf(directory);
      boolean isBroker = directory.equals(evidence.broker(node));
      Map<String, FetchManifest.Partition> partitions = new TreeMap<>();
      Map<String, FetchManifest.Settings> topics = new TreeMap<>();
      for (TopicPartition partition : inWork) {
        PartitionFetch.Result result = asked.get(partition);
        if (isBroker && (result.read().isEmpty() || result.described().replicas().contains(node))) {
          partitions.put(partition.toString(), result.described());
          Optional.ofNullable(settings.getOrDefault(node, Map.of()).get(partition.topic()))
              .ifPresent(own -> topics.put(partition.topic(), own));
        }
      }
      EvidenceDirectory.describe(
          directory,
          new FetchManifest(
              FetchManifest.VERSION,
              listing.clusterId(),
              node,
              startMs,
              features,
              topics,
              partitions,
              hasMoreParts ? List.of() : omissions.notes(),
              FetchManifest.operatorOf(listing.addresses().getOrDefault(node, "")),
              hasMoreParts ? List.of() : omissions.markedNotes(),
              brokers.rack(node).orElse(null),
              coordinatorIsrs.all()));
    }
  }

  OwnerSearch searchFor(Set<Long> producerIds, List<ListedPartition> state) {
    return new OwnerSearch(brokers, copies, state, producerIds);
  }

  ClusterListing listing() {
    return listing;
  }

  ListedPartition listed(TopicPartition partition) {
    return selected.get(partition);
  }

  FetchPlan plan() {
    return plan;
  }

  ReplicaCopies copies() {
    return copies;
  }

  Omissions omissions() {
    return omissions;
  }

  /** Of the metadata log when it was last fetched. */
  long metadataBytes() {
    return metadataBytes;
  }

  /** All that was fetched, with the evidence and the second reads. */
  public long fetchedBytes() {
    return copies().fetchedBytes();
  }

  public ScratchSpace scratch() {
    return scratch;
  }

  public FetchProgress progress() {
    return progress;
  }

  @Override
  public void close() {
    brokers.close();
    controllers.ifPresent(Brokers::close);
  }
}
