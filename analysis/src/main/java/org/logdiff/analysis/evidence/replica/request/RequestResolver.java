package org.logdiff.analysis.evidence.replica.request;

import java.io.IOException;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.select.Glob;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/** Finds out which replicas of which partitions a request means, and what is wrong with it. */
public final class RequestResolver {
  /** Whatever the order in which they were given, so that the answer is the same. */
  private static final Comparator<GivenBroker> BY_NODE_ID =
      Comparator.comparing(
              GivenBroker::nodeId, Comparator.comparing(id -> id.orElse(Integer.MAX_VALUE)))
          .thenComparing(GivenBroker::name);

  private final EvidenceView view;
  private final PartitionSelection selection;
  private final ResolverScope scope;
  private final boolean namesNodes;
  private final BrokerNames brokerNames;
  private final boolean ignoresIds;
  private final List<List<Path>> directories;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private final SortedMap<TopicPartition, List<ReplicaSource>> sources = new TreeMap<>();
  private final SortedMap<TopicPartition, List<String>> impostors = new TreeMap<>();
  private final Map<Path, String> logDirs = new LinkedHashMap<>();

  private final boolean areNamedOneByOne;
  private final SortedMap<TopicPartition, ReplicaSource> lone = new TreeMap<>();
  private final SortedMap<TopicPartition, List<String>> leftOut = new TreeMap<>();
  private final Map<Integer, String> namesByNodeId = new HashMap<>();
  private final Set<TopicPartition> unread = new TreeSet<>();
  private final List<GivenBroker> collected = new ArrayList<>();
  private final DeletedReplicas deleted = new DeletedReplicas();
  private FetchedCluster fetched = new FetchedCluster(List.of());
  private boolean areAllRead;

  /** The wanted partitions of which one replica was given, whether or not that is a failure. */
  private final SortedMap<TopicPartition, ReplicaSource> single = new TreeMap<>();

  /** The failure that only one broker was given; null if there are more. */
  private String onlyOneBroker;

  /** Of all partitions. */
  public RequestResolver(EvidenceView view, List<List<Path>> given, BrokerNames brokerNames) {
    this(view, given, PartitionSelection.ALL, false, brokerNames, false);
  }

  /** The parameters are those of a {@code ComparisonRequest}. */
  public RequestResolver(
      EvidenceView view,
      List<List<Path>> given,
      PartitionSelection selection,
      boolean namesNodes,
      BrokerNames brokerNames,
      boolean ignoresIds) {
    this(view, given, selection, namesNodes, brokerNames, ignoresIds, ResolverScope.WHOLE);
  }

  /** The same for some partitions of a run. */
  public RequestResolver(
      EvidenceView view,
      List<List<Path>> given,
      PartitionSelection selection,
      boolean namesNodes,
      BrokerNames brokerNames,
      boolean ignoresIds,
      ResolverScope scope) {
    this.view = view;
    this.scope = scope;
    this.selection = selection;
    this.namesNodes = namesNodes;
    this.brokerNames = brokerNames;
    this.ignoresIds = ignoresIds;
    Intake intake = Intake.of(view, given);
    directories = intake.brokers();
    areNamedOneByOne = directories.size() <= given.size();
    notes.addAll(intake.notes());
    failures.addAll(intake.failures());
    areAllRead = failures.isEmpty();
  }

  /** What cannot be done, each with what, where and what to do. */
  public List<String> failures() {
    return List.copyOf(failures);
  }

  /** What is left aside without being asked for. */
  public List<NotExamined> notes() {
    return List.copyOf(notes);
  }

  /**
   * The log dirs that were given or that partition directories given lie in, each with its broker's
   * name.
   */
  public Map<Path, String> logDirs() {
    return Collections.unmodifiableMap(logDirs);
  }

  public BrokerNames brokerNames() {
    return brokerNames;
  }

  public ResolverScope scope() {
    return scope;
  }

  public Map<Integer, String> namesByNodeId() {
    return Map.copyOf(namesByNodeId);
  }

  public GivenBrokers given() {
    return new GivenBrokers(
        Set.copyOf(namesByNodeId.keySet()), areNamedOneByOne, fetched, areAllRead);
  }

  /** After {@link #resolve}: all partitions in the directories, wanted or not. */
  public Set<TopicPartition> found() {
    return Collections.unmodifiableSet(sources.keySet());
  }

  /** After {@link #resolve}: the wanted partitions that only one of the given brokers holds. */
  public SortedMap<TopicPartition, ReplicaSource> lone() {
    return Collections.unmodifiableSortedMap(lone);
  }

  /**
   * After {@link #resolve}: by wanted partition, the brokers that lack its directory although their
   * checkpoints list it.
   */
  public SortedMap<TopicPartition, List<String>> leftOut() {
    return Collections.unmodifiableSortedMap(leftOut);
  }

  /**
   * After {@link #resolve}: whether a broker may have partitions of applications that were not
   * given or not selected. Its recovery points list all its partitions, also in a partial copy.
   */
  public boolean mayLeaveOutPartitionsOf(String brokerName) {
    return collected.stream()
        .filter(broker -> broker.name().equals(brokerName))
        .anyMatch(this::mayLeaveOutPartitionsOf);
  }

  private boolean mayLeaveOutPartitionsOf(GivenBroker broker) {
    List<TopicPartition> listed =
        broker
            .files()
            .flatMap(files -> files.recoveryPoints().stream())
            .flatMap(checkpoint -> checkpoint.offsets().keySet().stream())
            .toList();
    return listed.isEmpty()
        ? !selection.takesAll() || broker.logDirs().isEmpty()
        : listed.stream()
            .filter(each -> InternalTopic.of(each.topic()).isEmpty())
            .anyMatch(each -> !selection.takes(each) || !sources.containsKey(each));
  }

  /** After {@link #resolve}: the wanted partitions of which a fetch could read no replica. */
  public Set<TopicPartition> unread() {
    return Collections.unmodifiableSet(unread);
  }

  /** The partitions to compare, each with at least two replicas; empty if nothing can be done. */
  public SortedMap<TopicPartition, List<ReplicaSource>> resolve() {
    if (isSameTwice() || areOfSeveralForms()) {
      return new TreeMap<>();
    }
    List<GivenBroker> brokers = joinNodes(readBrokers());
    if (brokers.size() < 2 && !fetched.isAnyUnread() && !scope.hasOtherResults()) {
      if (failures.isEmpty() && !brokers.isEmpty()) {
        onlyOneBroker =
            (fetched.manifests().isEmpty()
                    ? "all directories belong to"
                    : "the selected partitions are all on")
                + " one broker"
                + brokers.get(0).nodeId().map(id -> " (node id " + id + ")").orElse("")
                + "; a comparison needs at least two";
        failures.add(onlyOneBroker);
        collect(brokers.get(0));
        leftOut.clear();
        sources.forEach((partition, found) -> {
          if (selection.takes(partition) && scope.includes().test(partition)) {
            single.put(partition, found.get(0));
          }
        });
      }
      return new TreeMap<>();
    }
    if (isOfSeveralClusters(brokers)) {
      return new TreeMap<>();
    }
    brokers.stream().sorted(BY_NODE_ID).forEach(this::collect);
    fetched.partitions().keySet().forEach(partition -> sources.putIfAbsent(partition, List.of()));
    return select();
  }

  /**
   * All replicas that the directories hold, even of partitions that only one broker has; of one
   * broker too. Empty if they do not belong together.
   */
  public SortedMap<TopicPartition, List<ReplicaSource>> held() {
    if (isSameTwice() || areOfSeveralForms()) {
      return new TreeMap<>();
    }
    List<GivenBroker> brokers = joinNodes(readBrokers());
    if (isOfSeveralClusters(brokers)) {
      return new TreeMap<>();
    }
    brokers.stream().sorted(BY_NODE_ID).forEach(this::collect);
    return sources;
  }

  /** Those of {@link #held} that the selection takes. */
  public SortedMap<TopicPartition, List<ReplicaSource>> selected() {
    SortedMap<TopicPartition, List<ReplicaSource>> selected = new TreeMap<>(held());
    if (!selected.isEmpty() || failures.isEmpty()) {
      selected.keySet().removeIf(wanted().negate());
    }
    return selected;
  }

  private boolean areOfSeveralForms() {
    Optional<String> mismatch =
        SlimCopies.of(view)
            .mismatch(
                directories.stream()
                    .flatMap(List::stream)
                    .filter(path -> exists(view, path))
                    .toList());
    mismatch.ifPresent(failures::add);
    return mismatch.isPresent();
  }

  private static boolean exists(EvidenceView view, Path path) {
    try {
      return view.describe(path) != null;
    } catch (IOException e) {
      return false; // reading it says why
    }
  }

  private boolean isSameTwice() {
    List<Path> all = directories.stream().flatMap(List::stream).toList();
    boolean isSame = false;
    for (int i = 0; i < all.size(); i++) {
      for (int j = i + 1; j < all.size(); j++) {
        try {
          if (view.describe(all.get(i)) != null
              && view.describe(all.get(j)) != null
              && view.isSame(all.get(i), all.get(j))) {
            failures.add(
                Shown.path(all.get(j))
                    + ": given twice"
                    + (all.get(i).equals(all.get(j))
                        ? ""
                        : "; it is the same as " + Shown.path(all.get(i))));
            isSame = true;
          }
        } catch (IOException e) {
          // What cannot be read is reported when it is opened.
          continue;
        }
      }
    }
    return isSame;
  }

  private List<GivenBroker> readBrokers() {
    List<String> names = DirectoryNames.ofBrokers(view, directories, namesNodes, brokerNames);
    BrokerReader reader = new BrokerReader(view, notes, failures);
    List<GivenBroker> brokers = new ArrayList<>();
    for (int i = 0; i < directories.size(); i++) {
      reader.read(names.get(i), directories.get(i)).ifPresent(brokers::add);
    }
    fetched =
        new FetchedCluster(
            brokers.stream()
                .flatMap(GivenBroker::files)
                .flatMap(own -> own.fetched().stream())
                .toList());
    areAllRead &= brokers.size() == directories.size() || failures.isEmpty();
    return brokers;
  }

  /** A node counts once, also if it is given as single partition directories or as two copies. */
  private List<GivenBroker> joinNodes(List<GivenBroker> brokers) {
    Map<String, GivenBroker> joined = new LinkedHashMap<>();
    for (GivenBroker broker : brokers) {
      String identity =
          broker
              .nodeId()
              .map(id -> broker.clusterId().orElse("") + " node " + id)
              .orElse("name " + broker.name());
      GivenBroker known = joined.get(identity);
      if (known == null) {
        joined.put(identity, broker);
        continue;
      }
      notes.add(
          new NotExamined(
              broker.name(),
              "treated as one broker with " + known.name(),
              "both log dirs have node id " + broker.nodeId().orElseThrow(),
              false));
      List<GivenBroker.OwnLogDir> dirs = new ArrayList<>(known.logDirs());
      dirs.addAll(broker.logDirs());
      List<GivenBroker.OwnPartition> partitions = new ArrayList<>(known.partitionDirectories());
      partitions.addAll(broker.partitionDirectories());
      joined.put(identity, new GivenBroker(known.name(), dirs, partitions));
    }
    return List.copyOf(joined.values());
  }

  private boolean isOfSeveralClusters(List<GivenBroker> brokers) {
    if (ignoresIds) {
      return false;
    }
    Map<String, List<String>> byCluster = new LinkedHashMap<>();
    for (GivenBroker broker : brokers) {
      broker
          .clusterId()
          .ifPresent(
              id -> byCluster.computeIfAbsent(id, i -> new ArrayList<>()).add(broker.name()));
    }
    if (byCluster.size() < 2) {
      return false;
    }
    failures.add(
        "the directories belong to different clusters: "
            + byCluster.entrySet().stream()
                .map(e -> String.join(", ", e.getValue()) + " to cluster " + e.getKey())
                .collect(Collectors.joining("; "))
            + "; if the cluster got a new id, for example because its ZooKeeper or metadata was"
            + " recreated on old volumes, compare them with --ignore-ids");
    return true;
  }

  private void collect(GivenBroker broker) {
    Map<TopicPartition, List<ReplicaSource>> own = new TreeMap<>();
    for (GivenBroker.OwnLogDir dir : broker.logDirs()) {
      logDirs.putIfAbsent(dir.files().path(), broker.name());
      broker.nodeId().ifPresent(id -> namesByNodeId.putIfAbsent(id, broker.name()));
      for (PartitionDirectoryName name : dir.listing().partitions()) {
        add(own, broker, dir.files(), dir.files().path().resolve(name.name()), name);
      }
      dir.listing().unrecognised().forEach(entry -> noteImpostor(broker, entry));
    }
    for (GivenBroker.OwnPartition partition : broker.partitionDirectories()) {
      if (partition.parent().meta().isPresent()) {
        logDirs.putIfAbsent(partition.parent().path(), broker.name());
      }
      PartitionDirectoryName name =
          PartitionDirectoryName.parse(
                  partition.directory().toAbsolutePath().normalize().getFileName().toString())
              .orElseThrow();
      add(own, broker, partition.parent(), partition.directory(), name);
    }
    noteLeftOut(broker);
    collected.add(broker);
    own.forEach((partition, found) ->
        inUse(found)
            .ifPresent(
                source -> sources.computeIfAbsent(partition, p -> new ArrayList<>()).add(source)));
  }

  /**
   * A broker rewrites its recovery points when it gives a replica up ({@code
   * LogManager.asyncDelete}).
   */
  private void noteLeftOut(GivenBroker broker) {
    Set<TopicPartition> listed = new HashSet<>();
    for (GivenBroker.OwnLogDir dir : broker.logDirs()) {
      dir.files()
          .recoveryPoints()
          .filter(checkpoint -> !dir.files().isInUse())
          .ifPresent(checkpoint -> listed.addAll(checkpoint.offsets().keySet()));
    }
    broker
        .logDirs()
        .forEach(
            dir -> dir.listing().partitions().forEach(name -> listed.remove(name.partition())));
    listed.forEach(
        partition -> leftOut.computeIfAbsent(partition, p -> new ArrayList<>()).add(broker.name()));
  }

  /** Of a broker's directories of one partition. */
  private Optional<ReplicaSource> inUse(List<ReplicaSource> found) {
    ReplicaSource first = found.get(0);
    if (found.size() == 1) {
      return Optional.of(first);
    }
    List<PartitionCopy> copies =
        found.stream()
            .map(source -> PartitionCopy.of(view, source.directory(), source.partition()))
            .toList();
    failures.add(
        first.name()
            + ": has "
            + Shown.partition(first.partition())
            + " more than once: "
            + copies.stream().map(Object::toString).collect(Collectors.joining(", "))
            + "; "
            + PartitionCopy.whichCounts(copies)
            + "; give only the one that the broker uses"
            + (first.logDir().copy().mayHaveRun()
                ? ". If the replica moved between log dirs during the copy, copy it again"
                : ""));
    return PartitionCopy.usedLast(copies).map(copy -> found.get(copies.indexOf(copy)));
  }

  private void add(
      Map<TopicPartition, List<ReplicaSource>> own,
      GivenBroker broker,
      LogDir logDir,
      Path directory,
      PartitionDirectoryName name) {
    if (logDir.isSlimCopyWithout(name.partition()) || logDir.isOnlyWitness(name.partition())) {
      return;
    }
    deleted.add(name);
    if (name.state() != PartitionDirectoryName.State.CURRENT) {
      notes.add(
          new NotExamined(
                  broker.name(),
                  Shown.fileName(directory),
                  switch (name.state()) {
                        case FUTURE -> "a future replica, still being copied from another log dir";
                        case DELETE -> "a replica that is about to be deleted";
                        case STRAY ->
                            "a stray replica: the cluster does not assign it to this broker";
                        case CURRENT -> "";
                      }
                      + " ("
                      + PartitionCopy.of(view, directory, name.partition()).extent()
                      + "); the broker only uses a directory named "
                      + Shown.partition(name.partition()),
                  false)
              .withCause(NotExamined.Cause.SET_ASIDE_DIRECTORY));
      return;
    }
    List<ReplicaSource> found = own.computeIfAbsent(name.partition(), p -> new ArrayList<>());
    if (found.stream().noneMatch(source -> isSame(view, source.directory(), directory))) {
      found.add(new ReplicaSource(broker.name(), logDir, directory, name.partition()));
    }
  }

  /** A partition directory that was given by itself may lie in a log dir that was given too. */
  static boolean isSame(EvidenceView view, Path a, Path b) {
    try {
      return view.isSame(a, b);
    } catch (IOException e) {
      return false;
    }
  }

  /** What has a partition's name, and is a file or a link that leads nowhere. */
  private void noteImpostor(GivenBroker broker, DirectoryEntry entry) {
    PartitionDirectoryName.parse(entry.name())
        .filter(name -> name.state() == PartitionDirectoryName.State.CURRENT)
        .ifPresent(name ->
            impostors
                .computeIfAbsent(name.partition(), p -> new ArrayList<>())
                .add(
                    broker.name()
                        + ": "
                        + Shown.path(entry.path())
                        + (entry.isBrokenLink()
                            ? ": a broken symbolic link"
                            : ": expected a partition directory, found a file")));
  }

  private void reportUnmatchedNames() {
    Set<TopicPartition> existing = new TreeSet<>(sources.keySet());
    existing.addAll(scope.elsewhere());
    for (String wanted : selection.partitions()) {
      if (TopicPartition.parse(wanted).filter(existing::contains).isEmpty()) {
        List<String> nearest =
            NearestNames.to(wanted, existing.stream().map(Object::toString).toList());
        failures.add(
            Shown.partition(wanted)
                + deleted
                    .ofPartition(wanted)
                    .orElse(
                        ": no such partition in any of the directories"
                            + (nearest.isEmpty()
                                ? ""
                                : "; similar names: "
                                    + Shown.foreign(String.join(", ", nearest)))));
      }
    }
    for (String wanted : selection.topicGlobs()) {
      Pattern glob = Glob.pattern(wanted);
      if (existing.stream().noneMatch(p -> glob.matcher(p.topic()).matches())) {
        Collection<String> topics =
            existing.stream().map(TopicPartition::topic).distinct().toList();
        failures.add(
            Shown.topic(wanted)
                + deleted
                    .ofTopics(glob)
                    .orElse(
                        ": no such topic in any of the directories; similar names: "
                            + Shown.foreign(String.join(", ", NearestNames.to(wanted, topics)))));
      }
    }
  }

  /** Names that match nothing, and wanted entries that are no directory, become failures. */
  private Predicate<TopicPartition> wanted() {
    if (scope.isLast() && !selection.takesAll()) {
      reportUnmatchedNames();
    }
    Set<TopicPartition> named =
        selection.partitions().stream()
            .flatMap(name -> TopicPartition.parse(name).stream())
            .filter(sources::containsKey)
            .collect(Collectors.toSet());
    List<Pattern> globs = selection.topicGlobs().stream().map(Glob::pattern).toList();
    Predicate<TopicPartition> isWanted =
        scope
            .includes()
            .and(partition ->
                selection.takesAll()
                    || named.contains(partition)
                    || globs.stream().anyMatch(g -> g.matcher(partition.topic()).matches()));
    impostors.forEach((partition, messages) -> {
      if (isWanted.test(partition)) {
        failures.addAll(messages);
      }
    });
    return isWanted;
  }

  private SortedMap<TopicPartition, List<ReplicaSource>> select() {
    SortedMap<TopicPartition, List<ReplicaSource>> selected = new TreeMap<>();
    Predicate<TopicPartition> isWanted = wanted();
    List<Path> partial =
        logDirs.keySet().stream()
            .filter(logDir ->
                SlimCopies.of(view).holding(logDir).filter(SlimCopy::isPartial).isPresent())
            .toList();
    leftOut
        .keySet()
        .removeIf(partition -> !isWanted.test(partition) || !sources.containsKey(partition));
    sources.forEach((partition, found) -> {
      boolean isNamed = selection.partitions().contains(partition.toString());
      if (!isWanted.test(partition)) {
        return;
      }
      Optional<Path> without =
          partial.stream()
              .filter(logDir ->
                  SlimCopies.of(view).holding(logDir).orElseThrow().isOnlyWitness(partition))
              .findFirst();
      if (without.isEmpty() && found.size() == 1) {
        single.put(partition, found.get(0));
      }
      if (without.isPresent()) {
        notes.add(
            new NotExamined(
                null,
                Shown.partition(partition),
                "the slim copy "
                    + Shown.path(without.get())
                    + " was made for other partitions; collect all brokers with the same --partition and --topic",
                true));
      } else if (found.size() >= 2) {
        selected.put(partition, found);
      } else if (found.isEmpty()) {
        unread.add(partition);
      } else if (!fetched.unread(partition).isEmpty()) {
        lone.put(partition, found.get(0));
      } else if (isNamed) {
        failures.add(nothingToCompare(found.get(0)));
      } else {
        lone.put(partition, found.get(0));
        notes.add(heldAlone(found.get(0)));
      }
    });
    return selected;
  }

  private static String nothingToCompare(ReplicaSource only) {
    return Shown.partition(only.partition())
        + ": only "
        + only.name()
        + " has it; nothing to compare";
  }

  /** The first screen names it if --topic has asked for it. */
  private NotExamined heldAlone(ReplicaSource only) {
    NotExamined note =
        new NotExamined(
            only.name(),
            Shown.partition(only.partition()),
            fetched.manifests().isEmpty()
                ? "none of the other directories has it"
                : "it has no other replica to compare",
            false);
    return selection.topicGlobs().isEmpty()
        ? note
        : note.withCause(NotExamined.Cause.LEFT_OUT_INPUT);
  }

  /** After {@link #resolve}: the wanted partitions of which only one replica was given. */
  public SortedMap<TopicPartition, ReplicaSource> single() {
    return Collections.unmodifiableSortedMap(single);
  }

  /** Withdraws the complaints about a single replica that gets a report after all. */
  public void admit(ReplicaSource only) {
    lone.remove(only.partition());
    failures.remove(nothingToCompare(only));
    notes.remove(heldAlone(only));
    if (failures.remove(onlyOneBroker) && single.size() > 1) {
      notes.add(new NotExamined(null, "the other partitions", onlyOneBroker, true));
    }
  }
}
