package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.evidence.config.ConfigKey.SEGMENT_BYTES;
import static org.logdiff.analysis.evidence.config.ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.CopySetting;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.analysis.evidence.config.NodeFile;

/** The settings that could keep a dropped replica from coming back, or let it lead too early. */
final class CopySettingWords {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  private final Subject subject;

  /** Only the topics that need a change. */
  private final Map<String, Map<ConfigKey, CopySetting>> byTopic = new LinkedHashMap<>();

  CopySettingWords(Subject subject) {
    this.subject = subject;
    for (Target target : subject.targets()) {
      for (CopySetting each : CopySetting.of(target)) {
        byTopic
            .computeIfAbsent(target.assessment().topic(), _ -> new TreeMap<>())
            .putIfAbsent(each.key(), each);
      }
    }
  }

  /** A sentence for the first screen, without its full stop; empty if there is nothing to say. */
  String remark() {
    String topics = topicsWith(SEGMENT_BYTES);
    return topics.isEmpty()
        ? ""
        : "First raise segment.bytes of " + topics + ", or the copy can fail";
  }

  /** Changes what the evidence shows to be in the way, and has the operator check the rest. */
  AdviceBuilder before(AdviceBuilder advice) {
    if (!byTopic.isEmpty()) {
      advice
          .say(
              reasons() + "Note down the present settings.", TOOLS.describeConfig(byTopic.keySet()))
          .say(
              "Change the settings for the time of the rebuild.",
              commands(CopySettingWords::change));
    }
    return advice
        .say(
            "Check that unclean elections are off, that segment.bytes is at least replica.fetch.max.bytes, and that no replica's broker has cordoned all its log dirs.",
            TOOLS.showTopicSettings(
                subject.topicNames(),
                List.of(FetchFit.SEGMENT_BYTES, UNCLEAN_LEADER_ELECTION_ENABLE.kafkaName())),
            TOOLS.showBrokerSettings(List.of(FetchFit.FETCH_MAX_BYTES, NodeFile.CORDONED_LOG_DIRS)))
        .ifFails(
            "If a setting fails the check, change it with kafka-configs.sh --alter until the replica is back in the ISR, as with --add-config unclean.leader.election.enable=false for the topic. Otherwise the replica may not come back, or may be elected with half its log.");
  }

  AdviceBuilder after(AdviceBuilder advice, String when) {
    return byTopic.isEmpty()
        ? advice
        : advice.say(
            when + " restore the settings, if this gives those that you noted.",
            commands(CopySettingWords::restore));
  }

  private String reasons() {
    String small = topicsWith(SEGMENT_BYTES);
    String unclean = topicsWith(UNCLEAN_LEADER_ELECTION_ENABLE);
    return (small.isEmpty()
            ? ""
            : "The segment.bytes of %s is below what one fetch can return, and a new replica that gets such a fetch stops copying (KAFKA-17375). "
                .formatted(small))
        + (unclean.isEmpty()
            ? ""
            : "An unclean election in %s could make the half-copied replica the leader, and the others would then truncate their logs. "
                .formatted(unclean));
  }

  private String topicsWith(ConfigKey key) {
    List<String> topics =
        byTopic.keySet().stream().filter(topic -> byTopic.get(topic).containsKey(key)).toList();
    return topics.isEmpty() ? "" : Subject.few(topics, "topics");
  }

  /** One command for all topics with the same settings. */
  private List<Command> commands(BiFunction<List<String>, List<CopySetting>, Command> command) {
    return byTopic.keySet().stream()
        .collect(
            Collectors.groupingBy(
                topic -> List.copyOf(byTopic.get(topic).values()),
                LinkedHashMap::new,
                Collectors.toList()))
        .entrySet()
        .stream()
        .map(same -> command.apply(same.getValue(), same.getKey()))
        .toList();
  }

  private static Command change(List<String> topics, List<CopySetting> settings) {
    Map<String, String> set = new TreeMap<>();
    settings.forEach(each -> set.put(each.name(), each.value()));
    return TOOLS.alterConfig(topics, set, List.of());
  }

  private static Command restore(List<String> topics, List<CopySetting> settings) {
    Map<String, String> set = new TreeMap<>();
    List<String> deleted = new ArrayList<>();
    for (CopySetting each : settings) {
      each.earlier()
          .ifPresentOrElse(value -> set.put(each.name(), value), () -> deleted.add(each.name()));
    }
    return TOOLS.alterConfig(topics, set, deleted);
  }
}
