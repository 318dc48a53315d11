package org.logdiff.analysis.diagnosis.assess;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * The ISRs of all partitions that the evidence knows, also of those that a run has not selected.
 * They show what the stop of a broker costs.
 *
 * @param controllers node ids; empty if unknown
 * @param fencedControllers those that are also brokers, and are fenced as such
 */
public record ClusterIsrs(
    List<Isr> partitions, Set<Integer> controllers, List<Integer> fencedControllers) {
  public static final ClusterIsrs UNKNOWN = new ClusterIsrs(List.of(), Set.of(), List.of());

  /** What a stop does to a partition, the worst first. */
  public enum Harm {
    OFFLINE,
    BELOW_MIN_ISR,
    /** One replica is left, and the evidence does not show min.insync.replicas. */
    PERHAPS_BELOW_MIN_ISR
  }

  /**
   * @param shownTopic as a sentence may name the topic
   * @param minIsr null if unknown
   */
  public record Isr(String shownTopic, int number, List<Integer> nodeIds, Integer minIsr) {
    private Optional<Harm> harmOf(Collection<Integer> stopped) {
      long left = nodeIds.stream().filter(node -> !stopped.contains(node)).count();
      if (left == nodeIds.size() || !ShortIsr.isTooSmall(left, minIsr)) {
        return Optional.empty();
      }
      return Optional.of(
          left == 0
              ? Harm.OFFLINE
              : minIsr == null ? Harm.PERHAPS_BELOW_MIN_ISR : Harm.BELOW_MIN_ISR);
    }
  }

  /**
   * @param directories as a command was given them
   */
  public static ClusterIsrs read(
      EvidenceView view, List<List<Path>> directories, GivenConfig given) {
    List<Path> logDirs = Intake.directoriesIn(view, directories);
    // The command has reported the manifests that it cannot read.
    SmallFiles files = new SmallFiles("", new ArrayList<>(), new ArrayList<>());
    return of(
        ClusterMetadataLog.readLatest(view, logDirs, given.isMigrating()),
        given.with(
            new FetchedCluster(
                logDirs.stream().flatMap(each -> files.manifest(view, each).stream()).toList())));
  }

  private static ClusterIsrs of(ClusterMetadataLog metadata, GivenConfig given) {
    SortedSet<TopicPartition> all = new TreeSet<>(given.describedPartitions());
    for (TopicHistory topic : metadata.topics()) {
      topic
          .partitions()
          .keySet()
          .forEach(number -> all.add(new TopicPartition(topic.name(), number)));
    }
    List<Isr> isrs = new ArrayList<>();
    for (TopicPartition partition : all) {
      Placement placement =
          PartitionRoles.reportedIn(given, partition).isPresent() || !metadata.isReadToTheEnd()
              ? Placement.of(partition, List.of(), given)
              : Placement.of(partition, metadata, given);
      if (placement.leader() >= 0) {
        isrs.add(
            new Isr(
                Shown.topic(partition.topic()),
                partition.partition(),
                placement.isr(),
                ShortIsr.minIsrOf(partition, placement, metadata, given)));
      }
    }
    // The order of the true names would give hidden ones away.
    isrs.sort(Comparator.comparing(Isr::shownTopic));
    Set<Integer> controllers =
        given.quorumVoters().isEmpty() ? metadata.controllers() : given.quorumVoters();
    return new ClusterIsrs(
        List.copyOf(isrs),
        controllers,
        controllers.stream()
            .filter(node -> !metadata.brokerEvents(node).isEmpty() && !metadata.isActive(node))
            .sorted()
            .toList());
  }

  /** The partitions that refuse writes with acks=all while some brokers are all stopped. */
  public Map<Harm, List<Isr>> harmedByStopOf(Collection<Integer> nodeIds) {
    Map<Harm, List<Isr>> harmed = new EnumMap<>(Harm.class);
    for (Isr isr : partitions) {
      isr.harmOf(nodeIds)
          .ifPresent(harm -> harmed.computeIfAbsent(harm, any -> new ArrayList<>()).add(isr));
    }
    return harmed;
  }

  /** Whether a stop takes the controllers' majority away while other brokers still need it. */
  public boolean losesQuorumByStopOf(Collection<Integer> nodeIds) {
    List<Integer> running =
        controllers.stream().filter(node -> !fencedControllers.contains(node)).toList();
    long left = running.stream().filter(node -> !nodeIds.contains(node)).count();
    return 2 * running.size() > controllers.size()
        && 2 * left <= controllers.size()
        && partitions.stream().anyMatch(isr -> !nodeIds.containsAll(isr.nodeIds));
  }
}
