package org.logdiff.analysis.command.start;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.LogTails;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.words.ReleasedRecords;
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

  /** For each finding that was added, the key of its partition in one of those maps. */
  private final Map<Finding, String> keys = new IdentityHashMap<>();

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
    findings.forEach(finding -> keys.put(finding, key));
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

  /** An error of the check, which is reported under another summary than it was added with. */
  void reportAs(Finding added, Finding reported) {
    keys.put(reported, keys.get(added));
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
    return List.copyOf(byKey().values());
  }

  private Map<String, PartitionFacts> byKey() {
    Map<String, PartitionFacts> all = new LinkedHashMap<>(ofOne);
    all.putAll(ofComparison);
    all.values().removeIf(facts -> facts.findings().isEmpty() && !needsLongerTail(facts));
    all.replaceAll(
        (key, facts) ->
            forecasts.containsKey(facts.partition())
                ? facts.with(forecasts.get(facts.partition()))
                : facts);
    return all;
  }

  /**
   * Gives the findings of the replays their remedies. The findings of the comparison keep theirs.
   *
   * @param results of {@link #all}, in the same order
   */
  List<StartReport.StartedBroker> withRemedies(
      List<StartReport.StartedBroker> brokers, List<PartitionResult> results) {
    Map<String, List<Finding>> remedied = new HashMap<>();
    Iterator<PartitionResult> next = results.iterator();
    byKey().keySet().forEach(key -> remedied.put(key, ReleasedRecords.findings(next.next())));
    List<StartReport.StartedBroker> all = new ArrayList<>();
    for (StartReport.StartedBroker broker : brokers) {
      List<Finding> findings = new ArrayList<>();
      Map<String, List<Finding>> replayed = new LinkedHashMap<>();
      for (Finding finding : broker.findings()) {
        String key = keys.get(finding);
        (key == null ? findings : replayed.computeIfAbsent(key, any -> new ArrayList<>()))
            .add(finding);
      }
      replayed.forEach(
          (key, own) -> findings.addAll(ReleasedRecords.withRemedies(own, remedied.get(key))));
      List<StartReport.ReplicaError> errors = new ArrayList<>();
      for (StartReport.ReplicaError error : broker.replicaErrors()) {
        List<Finding> planned = remedied.get(keys.get(error.finding()));
        errors.add(
            planned == null
                ? error
                : new StartReport.ReplicaError(
                    error.partition(),
                    ReleasedRecords.withRemedies(List.of(error.finding()), planned).get(0),
                    error.isOfPreferredLeader()));
      }
      all.add(broker.with(findings, errors));
    }
    return all;
  }
}
