package org.logdiff.cli.risk;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.OutageForecast.Outage;
import org.logdiff.live.state.OutageForecast.Stage;

/**
 * The outages of one broker that are in one stage, as sentences.
 *
 * @param outages the most urgent first
 */
public record OutageWords(
    int node, Stage stage, List<Outage> outages, boolean isRunning, long nowMs) {
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 60 * MINUTE_MS;
  private static final long DAY_MS = 24 * HOUR_MS;

  /** The most urgent first. */
  public static List<OutageWords> of(OutageForecast forecast) {
    Map<Stage, Map<Integer, List<Outage>>> groups =
        forecast.outages().stream()
            .collect(
                Collectors.groupingBy(
                    Outage::stage,
                    TreeMap::new,
                    Collectors.groupingBy(
                        each -> each.absence().node(), TreeMap::new, Collectors.toList())));
    return groups.values().stream()
        .flatMap(byNode -> byNode.entrySet().stream())
        .map(each ->
            new OutageWords(
                each.getKey(),
                each.getValue().get(0).stage(),
                each.getValue(),
                forecast.observation().runningBrokers().contains(each.getKey()),
                forecast.observation().atMs()))
        .sorted(
            Comparator.comparing(OutageWords::stage)
                .thenComparingLong(each -> each.first().leftMs()))
        .toList();
  }

  public Outage first() {
    return outages.get(0);
  }

  /** What is at risk, and from when, as seen at some time since the observation. */
  public String warning(long atMs) {
    long leftMs = leftMs(atMs);
    return (leftMs > 0
            ? "in " + Figures.duration(leftMs) + ", compaction can"
            : "compaction can now")
        + " remove tombstones and transaction markers that broker "
        + node
        + " has not received.";
  }

  /** Of the most urgent partition, at some time since the observation. */
  public long leftMs(long atMs) {
    return first().leftMs() - Math.max(0, atMs - nowMs);
  }

  /** What has happened, and what to do about it. */
  String text() {
    return stage.answer() == Answer.NOT_AT_RISK || stage == Stage.RETURNED
        ? fact()
        : fact() + " " + action();
  }

  /** What to do, in sentences that follow {@link #fact}. */
  public String action() {
    return switch (stage) {
      case OVERDUE ->
          "Pause compaction now. "
              + (isRunning
                  ? "Then compare the replicas."
                  : "Before you start the broker, run logdiff start with its log dirs and --bootstrap-server.");
      case DUE, START_UNKNOWN -> remedy() + ", or pause compaction.";
      case EARLY, PAUSED -> remedy() + ".";
      case PAUSED_LATE, TOO_SHORT -> "When the broker is back in the ISR, compare the replicas.";
      case RETURNED -> "Compare the replicas.";
    };
  }

  /** What has happened. */
  public String fact() {
    return first().isHidden() && !first().absence().isOver()
        ? factOfStage()
            + " This assumes that nothing has changed since "
            + Times.readable(first().absence().lastMs())
            + ", when this client could last see "
            + first().partition()
            + "."
        : factOfStage();
  }

  private String factOfStage() {
    ObservedAbsence absence = first().absence();
    String out = "Broker " + node + " has been out of the ISR of " + partitions();
    String kept =
        (first().horizonMs() > ObservedAbsence.assumed(absence.deleteRetentionMs())
                ? "delete.retention.ms plus the compaction lag ("
                : "delete.retention.ms (")
            + amount(first().horizonMs())
            + ")";
    return switch (stage) {
      case OVERDUE ->
          out
              + " for "
              + bound()
              + Figures.duration(nowMs - absence.sinceMs())
              + ", which is longer than "
              + kept
              + ". It may already have missed tombstones or transaction markers.";
      case DUE -> out + " for " + bound() + share() + ".";
      case START_UNKNOWN ->
          out
              + " since "
              + Times.readable(absence.firstMs())
              + " or earlier; no run saw it leave. It can miss tombstones and transaction markers once it has been out for "
              + kept
              + ".";
      case PAUSED_LATE ->
          out
              + " since "
              + Times.readable(absence.firstMs())
              + (absence.earliestMs().isEmpty() ? " or earlier" : "")
              + ". Compaction is paused, but the pause may have come too late.";
      case RETURNED ->
          "Broker "
              + node
              + " was out of the ISR of "
              + partitions()
              + " until "
              + Times.readable(absence.endedMs().orElseThrow())
              + (absence.earliestMs().isEmpty()
                  ? "; no run saw it leave, so the length of the outage is not known"
                  : ", possibly for longer than " + kept)
              + ". It may have missed tombstones or transaction markers, and no run has compared its replicas since.";
      case EARLY ->
          out
              + " for "
              + bound()
              + share()
              + (absence.deleteRetentionMs() == ObservedPeriod.UNKNOWN
                  ? ". If delete.retention.ms is Kafka's default, it"
                  : ". It")
              + " cannot miss anything before "
              + Times.readable(nowMs + Math.min(first().leftMs(), Long.MAX_VALUE - nowMs))
              + ".";
      case PAUSED ->
          out
              + " since "
              + Times.readable(absence.firstMs())
              + ". Compaction was paused in time, so it misses nothing.";
      case TOO_SHORT ->
          (outages.stream().allMatch(each -> each.absence().isOver())
                  ? "Broker " + node + " was out of the ISR of " + partitions()
                  : out)
              + " for which no warning can come in time. It may have missed tombstones or transaction markers. The first comparison after its return takes these partitions first.";
    };
  }

  /** Those that mute all these outages. */
  public List<String> fingerprints() {
    return outages.stream().map(Outage::fingerprint).distinct().toList();
  }

  public String names() {
    return Phrases.partitions(outages.stream().map(each -> each.partition().toString()).toList());
  }

  /** Whether the times in the text are not those of all its partitions. */
  boolean isMixed() {
    return stage.isCountingDown()
        && outages.get(outages.size() - 1).leftMs() - first().leftMs()
            >= unitMs(first().horizonMs());
  }

  private String partitions() {
    return Figures.count(outages.size(), "compacted partition");
  }

  private String remedy() {
    if (isRunning && first().isHidden()) {
      return "Check that broker " + node + " is back in the ISR";
    }
    return !isRunning
        ? "Start broker " + node
        : first().absence().isNewReplica()
            ? "Let the new replicas of broker " + node + " catch up faster"
            : "Broker " + node + " is running: find out why it does not catch up";
  }

  /** The time is counted from the last observation in the ISR, which can be long before it left. */
  private String bound() {
    ObservedAbsence absence = first().absence();
    if (absence.earliestMs().isEmpty()) {
      return "at least ";
    }
    return absence.firstMs() - absence.sinceMs() > first().horizonMs() / 4 ? "up to " : "";
  }

  /** As in {@code 18 of 24 hours}. */
  private String share() {
    long retentionMs = first().horizonMs();
    long goneMs = retentionMs - first().leftMs();
    long unitMs = unitMs(retentionMs);
    return (goneMs < unitMs ? Figures.duration(goneMs) : Long.toString(goneMs / unitMs))
        + " of "
        + amount(retentionMs);
  }

  private static long unitMs(long ms) {
    if (ms >= 4 * DAY_MS) {
      return DAY_MS;
    }
    return ms >= 4 * HOUR_MS ? HOUR_MS : ms >= 4 * MINUTE_MS ? MINUTE_MS : ms >= 1000 ? 1000 : 1;
  }

  private static String amount(long ms) {
    long unitMs = unitMs(ms);
    String unit =
        Map.of(DAY_MS, "day", HOUR_MS, "hour", MINUTE_MS, "minute", 1000L, "second")
            .getOrDefault(unitMs, "millisecond");
    return Figures.count(ms / unitMs, unit);
  }
}
