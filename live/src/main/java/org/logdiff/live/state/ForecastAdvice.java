package org.logdiff.live.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.plan.words.Command;
import org.logdiff.analysis.plan.words.KafkaTools;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.live.Observation;

/**
 * The commands that a forecast calls for. They are those of the plans, so a later comparison
 * recognises the pause and can undo it.
 *
 * @param topicsToPause in order
 * @param noteDown shows the lags of the topics whose settings logdiff may not read
 * @param resumeInForce undoes the pauses that are in force already
 */
public record ForecastAdvice(
    List<String> topicsToPause,
    List<Command> noteDown,
    List<Command> pause,
    List<Command> resumeInForce) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  public static ForecastAdvice of(OutageForecast forecast) {
    Map<String, Observation.TopicSettings> settings = forecast.observation().settings();
    List<String> topics =
        forecast.outages().stream()
            .filter(
                each ->
                    each.stage().isCountingDown() && each.stage().answer() != Answer.NOT_AT_RISK)
            .map(each -> each.partition().topic())
            .distinct()
            .sorted()
            .toList();
    List<String> unread = topics.stream().filter(each -> !settings.get(each).wereRead()).toList();
    return new ForecastAdvice(
        topics,
        unread.isEmpty() ? List.of() : List.of(TOOLS.describeConfig(unread)),
        byLags(topics, settings, TOOLS::pauseCompaction),
        byLags(forecast.pausedTopics(), settings, TOOLS::resumeCompaction));
  }

  /** One command for all topics that have the same lags. */
  private static List<Command> byLags(
      List<String> topics,
      Map<String, Observation.TopicSettings> settings,
      BiFunction<List<String>, Map<String, String>, Command> command) {
    return topics.stream()
        .collect(
            Collectors.groupingBy(
                topic -> settings.get(topic).lagsBeforePause(),
                LinkedHashMap::new,
                Collectors.toList()))
        .entrySet()
        .stream()
        .map(same -> command.apply(same.getValue(), same.getKey()))
        .toList();
  }
}
