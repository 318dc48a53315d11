package org.logdiff.analysis.evidence.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.identity.ReplicaIdentities;
import org.logdiff.analysis.evidence.replica.intake.ForeignDescription;
import org.logdiff.analysis.evidence.replica.intake.ForeignDescription.Sign;
import org.logdiff.format.KafkaUuid;

/**
 * Compares one text of {@code --config} with the replicas. The comments name the rows of "Files of
 * another cluster" in docs/reference/settings.md.
 */
final class DescriptionCheck {
  private final int index;
  private final GivenText text;
  private final ReplicaIdentities replicas;
  private final List<ForeignDescription> differences = new ArrayList<>();
  private boolean hasSameId;
  private boolean hasFittingTopic;

  private DescriptionCheck(int index, GivenText text, ReplicaIdentities replicas) {
    this.index = index;
    this.text = text;
    this.replicas = replicas;
  }

  /** Either one difference for the whole text, or one for each topic that does not fit. */
  static List<ForeignDescription> of(int index, GivenText text, ReplicaIdentities replicas) {
    return new DescriptionCheck(index, text, replicas).run();
  }

  private List<ForeignDescription> run() {
    Set<String> clusterIds = text.clusterId() == null ? Set.of() : replicas.clusterIds();
    if (!clusterIds.isEmpty() && !clusterIds.contains(text.clusterId())) { // other cluster
      return List.of(
          new ForeignDescription(
              index, Sign.CLUSTER_ID, "", text.clusterId(), clusterIds.iterator().next(), true));
    }
    hasSameId = !clusterIds.isEmpty();
    text.checkableTopics().forEach(this::check);
    Optional<ForeignDescription> first =
        differences.stream()
            .filter(ForeignDescription::hasOtherId) // other topics
            .findFirst()
            .or(() ->
                differences.stream().filter(any -> !hasFittingTopic).findFirst()); // no topic fits
    return hasSameId || first.isEmpty() ? differences : List.of(first.get().forWholeText());
  }

  private void check(String topic) {
    List<ReplicaIdentities.Held> held = replicas.of(topic);
    String described = text.topicIds().getOrDefault(topic, "");
    // Before inter.broker.protocol.version 2.8, the tool prints an id of zeros.
    boolean hasId = KafkaUuid.parse(described).isPresent() && !described.matches("A+");
    String other = null;
    for (int i = 0; hasId && i < held.size(); i++) {
      Optional<String> found = held.get(i).topicId().get();
      if (found.equals(Optional.of(described))) {
        hasSameId = true;
        return;
      }
      other = other == null ? found.orElse(null) : other;
    }
    Optional<ForeignDescription> difference =
        other != null
            ? Optional.of(difference(Sign.TOPIC_ID, topic, described, other)) // recreated topic
            : held.stream()
                .flatMap(each -> misplaced(topic, each).stream())
                .findFirst(); // other replicas
    difference.ifPresent(differences::add);
    hasFittingTopic |= difference.isEmpty() && !held.isEmpty();
  }

  private Optional<ForeignDescription> misplaced(String topic, ReplicaIdentities.Held replica) {
    int count = text.partitionCounts().getOrDefault(topic, Integer.MAX_VALUE);
    if (replica.partition() >= count) {
      return Optional.of(
          difference(Sign.PARTITION_COUNT, topic, "" + count, "" + replica.partition()));
    }
    DescribedPartition described =
        text.partitions().getOrDefault(topic, Map.of()).get(replica.partition());
    return replica
        .nodeId()
        .filter(node -> described != null && !described.replicas().contains(node))
        .map(node ->
            difference(
                Sign.REPLICAS,
                topic,
                described.replicas().stream()
                    .map(Object::toString)
                    .collect(Collectors.joining(", ")),
                node.toString()));
  }

  private ForeignDescription difference(Sign sign, String topic, String described, String found) {
    return new ForeignDescription(index, sign, topic, described, found, false);
  }
}
