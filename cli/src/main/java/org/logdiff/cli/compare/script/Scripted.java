package org.logdiff.cli.compare.script;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;

/** The partitions and brokers of a comparison, as a script names them. */
final class Scripted {
  /** Kafka's Topic.LEGAL_CHARS. A line with any other name could be read as other lines. */
  private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]+");

  private Scripted() {}

  /** Whether a cluster can be asked about it. */
  static boolean isOfTopic(Assessment partition) {
    return partition.topicPartition().isPresent() && TOPIC.matcher(partition.topic()).matches();
  }

  static List<Target> targetsOfTopics(Action action) {
    return action.targets().stream()
        .filter(target -> isOfTopic(target.assessment()) && !target.assessment().isMetadataLog())
        .toList();
  }

  static TopicPartition partition(Assessment assessment) {
    return new TopicPartition(
        assessment.topic(), assessment.topicPartition().orElseThrow().partition());
  }

  static List<TopicPartition> partitions(Collection<Assessment> assessments) {
    return assessments.stream().map(Scripted::partition).toList();
  }

  static <T> Map<TopicPartition, T> byPartition(
      Stream<Assessment> partitions, Function<Assessment, T> value) {
    Map<TopicPartition, T> values = new LinkedHashMap<>();
    partitions.forEach(each -> values.computeIfAbsent(partition(each), any -> value.apply(each)));
    return values;
  }

  /** Those that the evidence shows. */
  static List<Integer> ids(List<AssessedReplica> replicas) {
    return replicas.stream().map(each -> each.broker().nodeId()).filter(Objects::nonNull).toList();
  }

  static Optional<String> clusterId(Collection<Assessment> compared) {
    return compared.stream().map(Assessment::clusterId).filter(Objects::nonNull).findFirst();
  }

  static Map<String, String> topicIds(Collection<Assessment> partitions) {
    Map<String, String> ids = new LinkedHashMap<>();
    for (Assessment each : partitions) {
      // One partition without an id must not switch off the check of its topic.
      ids.merge(
          each.topic(),
          Objects.requireNonNullElse(each.topicId(), RepairPlan.UNKNOWN),
          (one, other) -> one.equals(RepairPlan.UNKNOWN) ? other : one);
    }
    return ids;
  }

  /** The fingerprints of the findings that {@code --known} has muted. */
  static List<String> knownFindings(Collection<Assessment> partitions) {
    return LazyList.concat(
        partitions.stream()
            .map(each -> FurtherKeys.muting(each.facts().knownFindings(), each.findings()))
            .toList());
  }

  static RepairPlan.Deletions deletions(Collection<Assessment> partitions) {
    return new RepairPlan.Deletions(
        partitions.stream().anyMatch(Assessment::restsOnStatement)
            ? Ruling.Ground.STATEMENT
            : Ruling.Ground.COMPARISON,
        partitions.stream()
            .flatMap(each -> each.disputes().downstream().streamsReaders().stream())
            .distinct()
            .toList(),
        Map.of());
  }

  static String unlisted(Assessment partition) {
    return "the keys of "
        + partition.partition()
        + " for which the heap had no room. Compare again with a larger heap.";
  }
}
