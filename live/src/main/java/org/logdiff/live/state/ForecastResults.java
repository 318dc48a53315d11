package org.logdiff.live.state;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.OutagePlanner;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;

/** Describes the partitions of a forecast to the planner. */
public final class ForecastResults {
  private ForecastResults() {}

  public static Result<OutageForecast> of(OutageForecast forecast) {
    Observation observation = forecast.observation();
    Set<String> pausedTopics = Set.copyOf(forecast.pausedTopics());
    Stream<TopicPartition> endangered =
        forecast.outages().stream()
            .filter(each ->
                each.stage().isCountingDown() && each.stage().answer() != Answer.NOT_AT_RISK)
            .sorted(Comparator.comparingLong(OutageForecast.Outage::leftMs))
            .map(OutageForecast.Outage::partition)
            .distinct();
    // The lags that end a pause are encoded in the topic's settings, which may be hidden.
    Stream<TopicPartition> paused =
        forecast.partitions().stream()
            .filter(each ->
                pausedTopics.contains(each.topic())
                    && observation.settingsOf(each) != null
                    && observation.settingsOf(each).wereRead());
    return OutagePlanner.resultOf(
        forecast, observed(endangered, observation), observed(paused, observation));
  }

  private static List<OutagePlanner.Observed> observed(
      Stream<TopicPartition> names, Observation observation) {
    boolean isUnderStrimzi = observation.strimziNamespace().isPresent();
    Map<TopicPartition, Observation.Partition> byName =
        Stream.concat(observation.partitions().stream(), observation.others().stream())
            .collect(Collectors.toMap(Observation.Partition::name, each -> each));
    return names
        .map(name ->
            byName.containsKey(name)
                ? observed(byName.get(name), observation, isUnderStrimzi)
                : hidden(name, isUnderStrimzi))
        .toList();
  }

  private static OutagePlanner.Observed hidden(TopicPartition name, boolean isUnderStrimzi) {
    return new OutagePlanner.Observed(
        name.toString(),
        null,
        isUnderStrimzi ? Placement.UNKNOWN.underStrimzi() : Placement.UNKNOWN,
        null);
  }

  private static OutagePlanner.Observed observed(
      Observation.Partition seen, Observation observation, boolean isUnderStrimzi) {
    Observation.TopicSettings settings = observation.settingsOf(seen.name());
    Placement placement =
        new Placement(
            seen.replicas(),
            seen.isr(),
            List.of(),
            seen.leader(),
            null,
            observation.atMs(),
            Set.copyOf(seen.isr()),
            Map.of());
    return new OutagePlanner.Observed(
        seen.name().toString(),
        seen.topicId(),
        isUnderStrimzi ? placement.underStrimzi() : placement,
        settings.wereRead() ? settings.lagsBeforePause() : null);
  }
}
