package org.logdiff.analysis.diagnosis.assess;

import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.report.ReplicaEvidence;

/** Turns a topic's settings into the form in which reports and plans have them. */
public final class ReportedSettings {
  private ReportedSettings() {}

  public static ReplicaEvidence.Setting of(ConfigValue value, TopicConfiguration configuration) {
    return new ReplicaEvidence.Setting(
        value.key().kafkaName(),
        value.text(),
        value.from(),
        value.origin() == ConfigOrigin.TOPIC,
        configuration.valueToRestore(value.key()).orElse(null));
  }

  /** The name that overrides the setting at the topic: the strongest, if the value came by that. */
  public static String nameAtTopic(ConfigKey key, ReplicaEvidence.Setting setting) {
    String strongest = key.topicNames().getFirst();
    return setting.from().contains(" as " + strongest) ? strongest : key.kafkaName();
  }

  /** A setting of which no earlier value is known. A pause is no value to go back to. */
  public static ReplicaEvidence.Setting withoutHistory(
      String name, String value, String from, boolean isOfTopic) {
    String toRestore = isOfTopic && !CompactionPause.isPause(name, value) ? value : null;
    return new ReplicaEvidence.Setting(name, value, from, isOfTopic, toRestore);
  }
}
