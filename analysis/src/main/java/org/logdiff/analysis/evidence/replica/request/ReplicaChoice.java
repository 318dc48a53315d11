package org.logdiff.analysis.evidence.replica.request;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Finds the one replica that is meant by the directories of one broker and an optional partition.
 *
 * @param logDirs the broker's log dirs, as far as given or known from a partition directory
 */
public record ReplicaChoice(ReplicaSource source, List<Path> logDirs) {
  private static final int NAMED = 8;
  private static final String INTERNAL_PREFIX = "__";

  public ReplicaChoice {
    logDirs = List.copyOf(logDirs);
  }

  /**
   * Chooses a replica.
   *
   * @param directories log dirs of one broker, or a partition directory
   * @param partition as in {@code foo-0}; empty for the only one that is not internal
   * @param notes takes what was not examined
   * @param failures takes why nothing can be chosen
   */
  public static Optional<ReplicaChoice> of(
      EvidenceView view,
      List<Path> directories,
      Optional<String> partition,
      BrokerNames names,
      List<NotExamined> notes,
      List<String> failures) {
    Intake intake = Intake.of(view, List.of(directories));
    notes.addAll(intake.notes());
    failures.addAll(intake.failures());
    if (intake.brokers().size() != 1) {
      if (!intake.brokers().isEmpty()) {
        failures.add(
            "contains directories of several brokers; choose one broker: "
                + intake.brokers().stream()
                    .map(paths -> Shown.path(paths.get(0)))
                    .collect(Collectors.joining(", ")));
      }
      return Optional.empty();
    }
    List<Path> found = intake.brokers().get(0);
    Optional<GivenBroker> broker =
        new BrokerReader(view, notes, failures)
            .read(names.ofOne(view, found, nameOf(view, found.get(0))), found);
    if (broker.isEmpty()) {
      return Optional.empty();
    }
    TreeMap<TopicPartition, List<ReplicaSource>> held = held(broker.get());
    Optional<TopicPartition> wanted =
        partition.isPresent()
            ? named(partition.get(), held, failures)
            : only(broker.get(), held, failures);
    return wanted
        .flatMap(which -> source(which, held.get(which), failures))
        .map(source -> new ReplicaChoice(source, logDirs(broker.get())));
  }

  /**
   * Whether the directories hold more than the one replica that could be meant. What is wrong with
   * them is left to {@link #of}.
   */
  public static boolean isAmbiguous(
      EvidenceView ofRun, List<Path> directories, boolean isPartitionNamed) {
    EvidenceView view = LogDirectory.keepingListings(ofRun);
    List<List<Path>> brokers = Intake.of(view, List.of(directories)).brokers();
    if (brokers.size() != 1 || isPartitionNamed) {
      return brokers.size() > 1;
    }
    return new BrokerReader(view, new ArrayList<>(), new ArrayList<>())
        .read("", brokers.get(0))
        .filter(broker -> !held(broker).isEmpty() && candidates(broker, held(broker)).size() != 1)
        .isPresent();
  }

  /** A partition directory has the name of what it lies in. */
  private static String nameOf(EvidenceView view, Path directory) {
    Path absolute = directory.toAbsolutePath().normalize();
    boolean isPartition =
        absolute.getFileName() != null
            && PartitionDirectoryName.parse(absolute.getFileName().toString()).isPresent()
            && !BrokerReader.isLogDir(view, absolute);
    Path named = isPartition && absolute.getParent() != null ? absolute.getParent() : absolute;
    return named.getFileName() == null ? named.toString() : named.getFileName().toString();
  }

  private static List<Path> logDirs(GivenBroker broker) {
    return broker.files().filter(files -> files.meta().isPresent()).map(LogDir::path).toList();
  }

  private static TreeMap<TopicPartition, List<ReplicaSource>> held(GivenBroker broker) {
    TreeMap<TopicPartition, List<ReplicaSource>> held = new TreeMap<>();
    for (GivenBroker.OwnLogDir dir : broker.logDirs()) {
      for (PartitionDirectoryName name : dir.listing().partitions()) {
        add(held, broker, dir.files(), dir.files().path().resolve(name.name()), name);
      }
    }
    for (GivenBroker.OwnPartition own : broker.partitionDirectories()) {
      Path absolute = own.directory().toAbsolutePath().normalize();
      PartitionDirectoryName.parse(absolute.getFileName().toString())
          .ifPresent(name -> add(held, broker, own.parent(), own.directory(), name));
    }
    return held;
  }

  private static void add(
      TreeMap<TopicPartition, List<ReplicaSource>> held,
      GivenBroker broker,
      LogDir logDir,
      Path directory,
      PartitionDirectoryName name) {
    boolean isGiven =
        broker.partitionDirectories().stream().anyMatch(own -> own.directory().equals(directory));
    if ((name.state() != PartitionDirectoryName.State.CURRENT && !isGiven)
        || logDir.isSlimCopyWithout(name.partition())) {
      return;
    }
    List<ReplicaSource> found = held.computeIfAbsent(name.partition(), p -> new ArrayList<>());
    if (found.stream()
        .noneMatch(
            source -> RequestResolver.isSame(logDir.view(), source.directory(), directory))) {
      found.add(new ReplicaSource(broker.name(), logDir, directory, name.partition()));
    }
  }

  private static Optional<TopicPartition> named(
      String wanted, TreeMap<TopicPartition, List<ReplicaSource>> held, List<String> failures) {
    Optional<TopicPartition> partition = TopicPartition.parse(wanted).filter(held::containsKey);
    if (partition.isEmpty()) {
      List<String> nearest =
          NearestNames.to(wanted, held.keySet().stream().map(Object::toString).toList());
      failures.add(
          Shown.partition(wanted)
              + ": no such partition in this directory"
              + (nearest.isEmpty()
                  ? ""
                  : "; similar names: " + Shown.foreign(String.join(", ", nearest))));
    }
    return partition;
  }

  private static List<TopicPartition> candidates(
      GivenBroker broker, TreeMap<TopicPartition, List<ReplicaSource>> held) {
    return held.keySet().stream()
        .filter(partition ->
            broker.logDirs().isEmpty() || !partition.topic().startsWith(INTERNAL_PREFIX))
        .toList();
  }

  private static Optional<TopicPartition> only(
      GivenBroker broker,
      TreeMap<TopicPartition, List<ReplicaSource>> held,
      List<String> failures) {
    List<TopicPartition> candidates = candidates(broker, held);
    if (candidates.size() == 1) {
      return Optional.of(candidates.get(0));
    }
    if (held.isEmpty()) {
      failures.add(broker.name() + ": has no partitions");
    } else if (candidates.isEmpty()) {
      failures.add(
          broker.name()
              + ": has only internal topics; choose a partition with --partition, such as "
              + Shown.partition(held.firstKey()));
    } else {
      failures.add(
          broker.name()
              + ": has "
              + candidates.size()
              + " partitions; choose one with --partition: "
              + candidates.stream()
                  .limit(NAMED)
                  .map(Shown::partition)
                  .collect(Collectors.joining(", "))
              + (candidates.size() > NAMED ? " and more" : ""));
    }
    return Optional.empty();
  }

  private static Optional<ReplicaSource> source(
      TopicPartition partition, List<ReplicaSource> found, List<String> failures) {
    if (found.size() == 1) {
      return Optional.of(found.get(0));
    }
    failures.add(
        Shown.partition(partition)
            + ": found more than once: "
            + found.stream().map(s -> Shown.path(s.directory())).collect(Collectors.joining(", "))
            + "; give only the one that the broker uses");
    return Optional.empty();
  }
}
