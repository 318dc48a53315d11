package org.logdiff.analysis.check.start;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.Placement;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.plan.words.Remedies;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.TopicPartition;

/** Joins what the replays of starts find to what the comparison says of the same partitions. */
final class StartAssessments {
  private final ComparedReplicas compared;
  private final GivenConfig given;
  private final List<Broker> started;
  private final Map<String, Assessment> ofComparison = new LinkedHashMap<>();
  private final Map<String, Assessment> ofOne = new LinkedHashMap<>();

  StartAssessments(ComparedReplicas compared, GivenConfig given, List<Broker> started) {
    this.compared = compared;
    this.given = given;
    this.started = started;
    compared
        .partitions()
        .forEach(
            partition ->
                ofComparison.put(
                    partition.partition(), Assessment.of(partition).withStopped(started)));
  }

  /**
   * Returns the findings with their remedies.
   *
   * @param partition the name of a directory, or {@link Assessment#LOG_DIR}
   */
  List<Finding> add(String partition, Broker broker, List<Finding> findings) {
    Optional<AssessedReplica> replica =
        Optional.ofNullable(ofComparison.get(partition))
            .flatMap(
                known ->
                    known.replicas().stream()
                        .filter(each -> each.broker().isSame(broker))
                        .findFirst());
    Assessment assessment;
    if (replica.isPresent()) {
      assessment =
          ofComparison
              .get(partition)
              .withFindings(
                  findings.stream().map(each -> each.withReplica(replica.get().name())).toList());
      ofComparison.put(partition, assessment);
    } else {
      Placement placement =
          TopicPartition.parse(partition)
              .map(each -> Placement.of(each, compared.metadata(), given))
              .orElse(Placement.UNKNOWN);
      assessment =
          Assessment.ofOne(partition, broker, null, findings, placement).withStopped(started);
      ofOne.put(partition + " " + broker.name(), assessment);
    }
    Map<String, List<String>> remedies = new HashMap<>();
    Remedies.addedTo(assessment).forEach(each -> remedies.put(each.fingerprint(), each.remedy()));
    return findings.stream()
        .map(each -> each.withRemedy(remedies.get(each.fingerprint())))
        .toList();
  }

  /** Those with findings. */
  List<Assessment> all() {
    List<Assessment> all = new ArrayList<>(ofOne.values());
    ofComparison.values().stream().filter(each -> !each.findings().isEmpty()).forEach(all::add);
    return all;
  }
}
