package org.logdiff.analysis.diagnosis.compare.coverage;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * The partitions that have no leader, unless the cluster was shut down on purpose. Replicas can
 * agree while the only complete one is down, so the verdict stays open without that one.
 */
public final class OfflinePartitions {
  private final ClusterMetadataLog metadata;
  private final GivenConfig config;
  private final Set<Integer> givenNodes;
  private final boolean isAnyRunning;
  private final Map<Integer, Boolean> hasCrashed = new HashMap<>();

  public OfflinePartitions(
      ClusterMetadataLog metadata,
      GivenConfig config,
      Set<Integer> givenNodes,
      BrokerCopies copies) {
    this.metadata = metadata;
    this.config = config;
    this.givenNodes = givenNodes;
    isAnyRunning = copies.nodeIds().stream().map(copies::of).anyMatch(BrokerCopy::mayStillRun);
  }

  /** A note for each, by the metadata log or else by a description. */
  public SortedMap<TopicPartition, NotExamined> among(Predicate<TopicPartition> isSelected) {
    SortedMap<TopicPartition, NotExamined> notes = new TreeMap<>();
    Stream.concat(
            config.describedPartitions().stream(),
            metadata.topics().stream()
                .flatMap(topic ->
                    topic.partitions().keySet().stream()
                        .map(number -> new TopicPartition(topic.name(), number))))
        .filter(isSelected)
        .forEach(partition -> noteOn(partition).ifPresent(note -> notes.put(partition, note)));
    return notes;
  }

  private Optional<NotExamined> noteOn(TopicPartition partition) {
    Placement placement = Placement.of(partition, metadata, config);
    Optional<PartitionHistory> history = metadata.partition(partition);
    if (!placement.isOffline() || (history.isPresent() && !metadata.isReadToTheEnd())) {
      return Optional.empty();
    }
    List<Integer> needed =
        placement.awaitedLeaders().isEmpty()
            ? history.map(each -> each.last().lastKnownElr()).orElse(List.of())
            : placement.awaitedLeaders();
    if (history.isPresent()
        && !isAnyRunning
        && needed.stream()
            .noneMatch(node -> hasCrashed.computeIfAbsent(node, metadata::endsWithoutShutdown))) {
      return Optional.empty();
    }
    boolean isUnseen = !needed.isEmpty() && Collections.disjoint(needed, givenNodes);
    String why =
        needed.isEmpty()
            ? "no replica is known to be eligible"
            : "only broker "
                + Words.or(needed.stream().sorted().map(Object::toString).toList())
                + " is eligible"
                + (isUnseen ? ", and was not compared" : "");
    return Optional.of(
        new NotExamined(
            null,
            Shown.partition(partition),
            "there is no leader; " + why,
            isUnseen,
            !isUnseen,
            NotExamined.Cause.NO_LEADER));
  }
}
