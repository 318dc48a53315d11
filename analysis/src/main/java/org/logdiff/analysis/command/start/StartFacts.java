package org.logdiff.analysis.command.start;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.LogTails;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** Joins what the replays of starts find to what the comparison says of the same partitions. */
final class StartFacts {
  private final EvidenceView view;
  private final ComparedReplicas compared;
  private final GivenConfig given;
  private final List<Broker> started;

  /** By the name of the partition. */
  private final Map<String, PartitionFacts> ofComparison = new LinkedHashMap<>();

  /** By the names of the partition and of the broker. */
  private final Map<String, PartitionFacts> ofOne = new LinkedHashMap<>();

  /** By the name of the partition. They know that the started brokers do not run. */
  private final Map<String, ElectionForecast> forecasts = new HashMap<>();

  StartFacts(
      EvidenceView view, ComparedReplicas compared, GivenConfig given, List<Broker> started) {
    this.view = view;
    this.compared = compared;
    this.given = given;
    this.started = started;
    for (PartitionReport partition : compared.partitions()) {
      ofComparison.put(
          partition.partition(),
          PartitionFacts.of(SlimCopies.of(view), partition).withAboutToStart(started));
    }
  }

  /**
   * @param partition the name of a directory, or {@link Assessment#LOG_DIR}
   */
  void add(String partition, Broker broker, List<Finding> findings) {
    Optional<String> replica =
        Stream.ofNullable(ofComparison.get(partition))
            .flatMap(facts -> facts.replicas().stream())
            .filter(each -> new Broker(each.name(), each.nodeId()).isSame(broker))
            .map(ReplicaSummary::name)
            .findFirst();
    String key = replica.isPresent() ? partition : partition + " " + broker.name();
    if (replica.isPresent()) {
      List<Finding> named = findings.stream().map(each -> each.withReplica(replica.get())).toList();
      ofComparison.put(key, ofComparison.get(key).withFindings(named));
      return;
    }
    Placement placement =
        TopicPartition.parse(partition)
            .map(each -> Placement.of(each, compared.metadata(), given))
            .orElse(Placement.UNKNOWN);
    ofOne.put(
        key,
        PartitionFacts.ofDirectory(
                SlimCopies.of(view), partition, broker, null, findings, placement)
            .withAboutToStart(started));
  }

  void addForecasts(Map<String, ElectionForecast> more) {
    forecasts.putAll(more);
  }

  /** Leaves out findings of the comparison about segments that the broker will not serve. */
  void drop(String partition, Predicate<Finding> isGone) {
    ofComparison.computeIfPresent(
        partition,
        (name, facts) ->
            facts.without(
                facts.findings().stream()
                    .filter(isGone)
                    .map(Finding::fingerprint)
                    .collect(Collectors.toSet())));
  }

  /** Without the ISR, no finding says that a short replica may be elected. */
  private boolean needsLongerTail(PartitionFacts facts) {
    return !facts.placement().isKnown()
        && !facts.topic().equals(PartitionStart.METADATA_TOPIC)
        && facts.replicas().stream().map(ReplicaSummary::logEndOffset).distinct().count() > 1
        && new LogTails(Assessment.of(facts), started).lowestOffset().isPresent();
  }

  /** The partitions with findings, and those that a save of the tails has to name. */
  List<PartitionFacts> all() {
    Map<String, PartitionFacts> all = new LinkedHashMap<>(ofOne);
    all.putAll(ofComparison);
    all.values().removeIf(facts -> facts.findings().isEmpty() && !needsLongerTail(facts));
    all.replaceAll((key, facts) ->
        forecasts.containsKey(facts.partition())
            ? facts.with(forecasts.get(facts.partition()))
            : facts);
    return List.copyOf(all.values());
  }
}
