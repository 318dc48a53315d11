package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.CompactOnlyTopic;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.FetchFit;

/** The words for the settings that cost a partition its records or a replica. */
record SettingWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  /** The step copies no value to the topic, because the files do not show which one is intended. */
  Advice equalizeRetention() {
    List<String> differences =
        subject.findings().stream()
            .map(finding -> finding.detail().logStart().unequalSettings())
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    return new AdviceBuilder(
            "Give all brokers the same cleanup.policy and retention for " + subject.topics())
        .say(
            "The topic leaves these settings to its brokers, and "
                + String.join(". Also, ", differences)
                + ". With less retention, a rebuilt replica would delete the records again. See what each broker has.",
            TOOLS.showBrokerSettings(
                Stream.of(
                        ConfigKey.CLEANUP_POLICY, ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES)
                    .flatMap(key -> key.brokerNames().stream())
                    .toList()))
        .say(
            "Note which retention the topic has of its own, if any.",
            TOOLS.describeConfig(subject.topicNames()))
        .say(
            "Turn retention off until the brokers agree. This deletes nothing, and is enough to go on with the next step.",
            TOOLS.alterConfig(
                subject.topicNames(),
                new TreeMap<>(Map.of("retention.ms", "-1", "retention.bytes", "-1")),
                List.of()))
        .say(
            "When the plan is done, correct the properties file or the dynamic setting of each broker that is wrong, and restart that broker if you have changed its file. Then give the topic its earlier retention back. Compare the other topics of that broker too.")
        .risk("The logs grow while retention is off.");
  }

  Advice raiseSegmentBytes() {
    return new AdviceBuilder(
            "Raise segment.bytes of " + subject.topics() + ", then restart " + subject.broker())
        .say("Note the present value.", TOOLS.describeConfig(subject.topicNames()))
        .say(
            "It must be at least the broker's replica.fetch.max.bytes. This sets Kafka's default. If the topic has internal.segment.bytes, set that instead.",
            TOOLS.alterConfig(
                subject.topicNames(),
                Map.of(FetchFit.SEGMENT_BYTES, ConfigKey.SEGMENT_BYTES.defaultText()),
                List.of()))
        .say(
            "The follower has marked the partition as failed, and fetches it again only after a restart or a change of the leader. So restart "
                + subject.broker()
                + ", or move the leadership to another replica in the ISR. Once the follower is in the ISR, you can set the earlier value again.")
        .build();
  }

  Advice compactStateTopic() {
    boolean isKnownByName =
        subject.topicNames().stream().allMatch(topic -> CompactOnlyTopic.named(topic).isPresent());
    AdviceBuilder advice =
        new AdviceBuilder(
                isKnownByName
                    ? "Set cleanup.policy=compact on " + subject.topics()
                    : "Only if Kafka or Kafka Connect keeps its state in "
                        + subject.topics()
                        + ", set cleanup.policy=compact")
            .say(
                "Retention must not apply to a topic of a coordinator or of Kafka Connect. logdiff knows a topic of Connect only by its keys, so check its name in the workers' properties first. In any other topic, compaction would remove all but the last record of each key.",
                TOOLS.alterConfig(
                    subject.topicNames(), Map.of("cleanup.policy", "compact"), List.of()));
    subject.topicNames().stream()
        .map(topic -> CompactOnlyTopic.named(topic).orElse(CompactOnlyTopic.CONNECT))
        .distinct()
        .forEach(kind -> advice.say("If its first offsets are gone, " + kind.rescue() + "."));
    return advice.build();
  }
}
