package org.logdiff.analysis.diagnosis.compare.cluster;

import static org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention.LONGEST_RESTART_MS;
import static org.logdiff.analysis.evidence.config.ConfigKey.DELETE_RETENTION_MS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FactSource;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention.Period;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedRetention;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Works out a partition's delete.retention.ms over time, and the source of each value.
 *
 * <p>For each broker that led during an absence, the first source that applies gives the value:
 *
 * <ul>
 *   <li>Known: the metadata log sets it for the topic or the brokers.
 *   <li>Known: a line of the text logs sets it for the topic. It may have held from the line
 *       before.
 *   <li>Known: the topic sets none, and the broker has logged its own value before the outage.
 *   <li>Known: the operator states it with {@code --config K=V}.
 *   <li>Seen later, so it may have been raised: in the broker's properties file, in its answer, at
 *       its next start, or by {@code DeleteHorizons}.
 *   <li>Only likely: Kafka's default.
 * </ul>
 *
 * <p>An absence has the shortest value that was in force during it, or is known to have been up to
 * 10 s before it.
 */
final class RetentionSources {
  private static final long EVER = Long.MIN_VALUE;
  private static final long FOR_EVER = Long.MAX_VALUE;

  private final TopicConfiguration configuration;

  /** The time of the partition's first record in the metadata log; FOR_EVER without one. */
  private final long recordedSinceMs;

  private final Optional<LoggedHistory> logs;
  private final boolean mayLackLines;

  /**
   * The brokers that were ever in the ISR. Only their cleaners can have made a replica miss
   * something.
   */
  private final List<Integer> nodes;

  /**
   * @param mayLackLines whether to take the lowest values that missing lines allow
   */
  RetentionSources(ClusterWord metadata, Optional<LoggedHistory> logs, boolean mayLackLines) {
    this.logs = logs;
    this.mayLackLines = mayLackLines;
    configuration = metadata.configuration();
    List<PartitionEvent> recorded = metadata.leadership().events();
    recordedSinceMs = recorded.isEmpty() ? FOR_EVER : recorded.get(0).timestampMs();
    nodes =
        Stream.concat(recorded.stream(), logs.stream().flatMap(each -> each.events().stream()))
            .flatMap(event -> Stream.concat(Stream.of(event.leader()), event.isr().stream()))
            .filter(node -> node >= 0)
            .distinct()
            .toList();
  }

  /** The topic's settings by the metadata log. Text logs add only the brokers' own values. */
  DeleteRetention byMetadataLog() {
    return new DeleteRetention(recorded());
  }

  /** The topic's settings by the text logs, and by the metadata log as far back as it reaches. */
  DeleteRetention byTextLogs() {
    LoggedRetention topic = logs.orElseThrow().retention();
    List<Period> ofBrokers = nodes.stream().flatMap(node -> ofBroker(node).stream()).toList();
    List<Period> all = new ArrayList<>();
    for (LoggedRetention.Period each : topic.periods(mayLackLines)) {
      all.addAll(
          each.valueMs().isPresent()
              ? List.of(logged(each))
              : within(ofBrokers, each.fromMs(), each.untilMs()));
    }
    Optional<ConfigValue> stated = configuration.statedForTopic(DELETE_RETENTION_MS);
    long presentMs = configuration.last(Optional.empty()).longValue(DELETE_RETENTION_MS);
    all.addAll(within(unknown(topic, stated, presentMs), EVER, recordedSinceMs));
    long knownSinceMs = Math.min(topic.knownSinceMs(), recordedSinceMs);
    if (mayLackLines || topic.isEmpty()) {
      all.addAll(within(beforeFirstLine(topic, ofBrokers), EVER, knownSinceMs));
    }
    if (recordedSinceMs != FOR_EVER) {
      all.addAll(within(recorded(), Math.min(topic.lastLineMs(), recordedSinceMs), FOR_EVER));
    }
    return new DeleteRetention(all);
  }

  private List<Period> beforeFirstLine(LoggedRetention topic, List<Period> ofBrokers) {
    LoggedRetention brokers = logs.orElseThrow().brokerRetention();
    ConfigValue present = configuration.last(Optional.empty()).value(DELETE_RETENTION_MS);
    long untilMs = topic.knownSinceMs();
    List<Period> periods = new ArrayList<>();
    FactSource source = FactSource.ASSUMPTION;
    if (configuration.statedForTopic(DELETE_RETENTION_MS).isPresent()) {
      source = FactSource.OPERATOR;
    } else if (topic.beginsWithStart(brokers, LONGEST_RESTART_MS)) {
      periods.add(new Period(EVER, untilMs, present.asLong(), FactSource.PRESENT_SETTING));
      untilMs -= LONGEST_RESTART_MS;
    } else if (topic.isEmpty()
        && !brokers.isEmpty()
        && recordedSinceMs == FOR_EVER
        && configuration.areOwnSettingsKnown()) {
      source = FactSource.PRESENT_SETTING; // on ZooKeeper, only a change of the topic is logged
    }
    periods.add(new Period(EVER, untilMs, present.asLong(), source));
    periods.addAll(within(ofBrokers, EVER, untilMs));
    return periods;
  }

  private List<Period> recorded() {
    List<Period> periods = new ArrayList<>();
    for (int node : nodes) {
      List<TopicConfiguration.InForce> values =
          configuration.recordedHistory(DELETE_RETENTION_MS, node);
      for (int i = 0; i < values.size(); i++) {
        ConfigValue value = values.get(i).value();
        long fromMs = i == 0 ? EVER : values.get(i).fromMs();
        long untilMs = i + 1 == values.size() ? FOR_EVER : values.get(i + 1).fromMs();
        List<Period> inForce =
            value.setting().isPresent()
                ? List.of(new Period(EVER, FOR_EVER, value.asLong(), FactSource.EVIDENCE))
                : ofBroker(node);
        for (Period each : inForce) {
          // Brokers apply a setting before any later ISR change of the same metadata log. So only a
          // value that is known gets the margin for a slow broker.
          long delayMs =
              untilMs == FOR_EVER || each.source() == FactSource.ASSUMPTION
                  ? 0
                  : LoggedRetention.MOST_DELAY_MS;
          periods.addAll(within(List.of(each), fromMs, untilMs + delayMs));
        }
      }
    }
    return periods;
  }

  /** The value that a broker goes by for a topic that sets none. */
  private List<Period> ofBroker(int node) {
    Optional<LoggedRetention> all = logs.map(LoggedHistory::brokerRetention);
    Optional<LoggedRetention> own = all.map(each -> each.of(node)).filter(each -> !each.isEmpty());
    List<Period> periods = new ArrayList<>();
    own.ifPresent(lines -> lines.periods(mayLackLines).forEach(each -> periods.add(logged(each))));
    // A line whose broker is unknown may be this broker's.
    all.ifPresent(lines ->
        lines
            .of(-1)
            .lowestMs()
            .ifPresent(ms -> periods.add(new Period(EVER, FOR_EVER, ms, FactSource.EVIDENCE))));
    Optional<ConfigValue> stated =
        configuration
            .statedForBrokers(DELETE_RETENTION_MS)
            .or(() -> configuration.statedForTopic(DELETE_RETENTION_MS));
    Optional<ConfigValue> given =
        stated.or(() -> configuration.shownByBroker(DELETE_RETENTION_MS, node));
    long lowestMs =
        Stream.concat(
                given.stream().map(ConfigValue::asLong),
                all.stream().flatMap(lines -> lines.lowestMs().stream().boxed()))
            .min(Long::compare)
            .orElseGet(
                () -> configuration.at(Optional.of(node), EVER).longValue(DELETE_RETENTION_MS));
    FactSource source =
        stated.isPresent()
            ? FactSource.OPERATOR
            : given.isPresent() || own.isPresent()
                ? FactSource.PRESENT_SETTING
                : FactSource.ASSUMPTION;
    periods.add(
        new Period(
            EVER, own.map(LoggedRetention::knownSinceMs).orElse(FOR_EVER), lowestMs, source));
    all.ifPresent(lines ->
        Stream.of(node, -1)
            .forEach(each -> periods.addAll(unknown(lines.of(each), stated, lowestMs))));
    return periods.stream().map(each -> each.on(node)).toList();
  }

  /** After a line that could not be read, only the operator can say how low the value was. */
  private static List<Period> unknown(
      LoggedRetention lines, Optional<ConfigValue> stated, long likelyMs) {
    return lines.unknown().stream()
        .map(each ->
            new Period(
                each.fromMs(),
                each.untilMs(),
                stated.map(ConfigValue::asLong).orElse(likelyMs),
                stated.isPresent() ? FactSource.OPERATOR : FactSource.ASSUMPTION))
        .toList();
  }

  private static Period logged(LoggedRetention.Period period) {
    return new Period(
        period.fromMs(), period.untilMs(), period.valueMs().orElseThrow(), FactSource.EVIDENCE);
  }

  private static List<Period> within(List<Period> periods, long fromMs, long untilMs) {
    return periods.stream()
        .filter(each -> each.fromMs() <= untilMs && fromMs <= each.untilMs())
        .map(each ->
            new Period(
                Math.max(fromMs, each.fromMs()),
                Math.min(untilMs, each.untilMs()),
                each.valueMs(),
                each.source(),
                each.node()))
        .toList();
  }
}
