package org.logdiff.analysis.risk;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.config.ConfigKey;
import org.logdiff.analysis.config.ReplicaConfig;
import org.logdiff.analysis.config.TopicConfiguration;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.analysis.report.OverallRemedy.Step;
import org.logdiff.analysis.report.RecordAtRisk;

/** What to do about what is at risk, in order. */
final class RiskRemedy {
  private static final String IF_IN_SYNC =
      " If kafka-topics.sh --describe shows it in the ISR, leave it running and read all replicas again.";

  private final String topic;
  private final String partition;
  private final long atMs;
  private final ReplicaConfig config;
  private final TopicConfiguration history;

  /** Replicas that are behind, with the time by which they must be back. */
  private final Map<String, Long> behind = new TreeMap<>();

  private final Set<String> uncertain = new TreeSet<>();
  private final Set<String> lost = new TreeSet<>();

  /**
   * @param partition as in {@code foo-0}
   * @param config of any replica
   */
  RiskRemedy(
      String topic, String partition, long atMs, ReplicaConfig config, TopicConfiguration history) {
    this.history = history;
    this.topic = topic;
    this.partition = partition;
    this.atMs = atMs;
    this.config = config;
  }

  /**
   * The steps; none if nothing is needed.
   *
   * @param kept what only the configuration keeps
   * @param ofReplicas findings about replicas that are behind
   */
  List<Step> steps(List<RecordAtRisk> atRisk, List<RecordAtRisk> kept, List<Finding> ofReplicas) {
    Stream.concat(atRisk.stream(), kept.stream()).forEach(this::sort);
    ofReplicas.stream().map(Finding::replica).filter(Objects::nonNull).forEach(uncertain::add);
    behind.keySet().removeAll(uncertain);
    List<Step> steps = new ArrayList<>();
    for (Finding finding : ofReplicas) {
      if (isLostAtStart(finding)) {
        finding.remedy().forEach(step -> steps.add(new Step(step, null)));
        uncertain.remove(finding.replica());
      }
    }
    boolean isStopped = isStopped(ConfigKey.MIN_COMPACTION_LAG_MS);
    if (!atRisk.isEmpty() && !isStopped) {
      steps.add(
          new Step(
              "Pause compaction first, so that what is left stays.",
              KafkaCommands.stopTheClock(topic)));
    }
    uncertain.forEach(replica -> steps.add(doNotStart(replica)));
    behind.forEach((replica, untilMs) -> steps.add(bringBack(replica, untilMs)));
    if (!lost.isEmpty()) {
      steps.add(
          new Step(
              "What "
                  + String.join(" and ", lost)
                  + " never received does not come by itself. Run the comparison (logdiff DIR DIR"
                  + " [DIR...]) for how to heal it while the copies are still there.",
              null));
    }
    if (!atRisk.isEmpty() || !kept.isEmpty() && isStopped) {
      steps.add(new Step("When all is healed, resume compaction.", resumeCompaction()));
    }
    return steps;
  }

  /** Whether a replica has records that its broker drops when it starts. */
  static boolean isLostAtStart(Finding finding) {
    return finding.kind() == FindingKind.ONLY_COPY
        || finding.kind() == FindingKind.POSSIBLY_COMMITTED_TAIL
        || finding.kind() == FindingKind.START_LOSES_RECORDS
        || (finding.kind() == FindingKind.CONFLICTING_RECORD && finding.replica() != null);
  }

  private void sort(RecordAtRisk record) {
    for (RecordAtRisk.Need need : record.needs()) {
      if (need.reason() == RecordAtRisk.Reason.LOST) {
        lost.add(need.replica());
      } else if (record.goneFrom().isEmpty() && record.earliestRemovalMs() > atMs) {
        behind.merge(need.replica(), record.earliestRemovalMs(), Math::min);
      } else {
        uncertain.add(need.replica());
      }
    }
  }

  private Step doNotStart(String replica) {
    return new Step(
        "Do not start "
            + replica
            + " with its "
            + partition
            + " as it is: it may not get all that it needs. Run the comparison (logdiff DIR DIR [DIR...]) for how to heal it."
            + IF_IN_SYNC,
        null);
  }

  private Step bringBack(String replica, long untilMs) {
    String by =
        untilMs == RemovalTimes.NEVER
            ? " back while compaction is paused"
            : " back before " + Instant.ofEpochMilli(untilMs);
    return new Step("Bring " + replica + by + ", and let it catch up." + IF_IN_SYNC, null);
  }

  private String resumeCompaction() {
    Map<String, String> before = new LinkedHashMap<>();
    for (ConfigKey key :
        List.of(ConfigKey.MIN_COMPACTION_LAG_MS, ConfigKey.MAX_COMPACTION_LAG_MS)) {
      history.valueToRestore(key).ifPresent(value -> before.put(key.kafkaName(), value));
    }
    return KafkaCommands.resumeCompaction(topic, before);
  }

  private boolean isStopped(ConfigKey key) {
    return config.longValue(key) >= KafkaCommands.NO_CLEANING_MS;
  }
}
