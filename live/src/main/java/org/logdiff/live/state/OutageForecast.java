package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.fetched.ObservedAbsence;
import org.logdiff.analysis.fetched.ObservedPeriod;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.analysis.report.Words;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.OpenTransactions;
import org.logdiff.live.OpenTransactions.Transaction;
import org.logdiff.live.state.PartitionState.OpenSince;

/**
 * The result of {@code risk --metadata-only}.
 *
 * <p>No cleaner passes the high watermark, so a cleaner reaches a record that a replica lacks only
 * after the replica has left the ISR. It then keeps a tombstone or marker for {@code
 * delete.retention.ms} ({@code LogCleanerManager.cleanableOffsets}, {@code Cleaner.cleanSegments},
 * Kafka 4.4.0). So nothing is lost before that time has passed since the replica was last seen in
 * the ISR. The forecast is this earliest time; it does not know whether anything was deleted.
 *
 * @param outages the most urgent first
 * @param longOpen the transactions that have been open on all replicas for too long
 */
public record OutageForecast(
    Observation observation,
    int compactedPartitions,
    List<Outage> outages,
    List<Transaction> stuck,
    List<LongOpen> longOpen,
    List<NotExamined> notExamined) {

  /** The default of {@code transaction.max.timeout.ms}. */
  private static final long LONG_OPEN_MS = 900_000;

  /** How far an outage has come, the most urgent first. The rows are those of docs/state.md. */
  public enum Stage {
    /** Row a: the time is up, so the replica may already have missed something. */
    OVERDUE(Answer.AT_RISK),
    /** Row b: half of the time is gone. */
    DUE(Answer.AT_RISK),
    /** Row c: the replica was outside the ISR at the first observation. */
    START_UNKNOWN(Answer.UNDETERMINED),
    /** Row d: compaction was paused after the time was up, or the start is unknown. */
    PAUSED_LATE(Answer.UNDETERMINED),
    /** Row e: the replica is back after the time was up, and has not been compared since. */
    RETURNED(Answer.UNDETERMINED),
    /** Row f: less than half of the time is gone. */
    EARLY(Answer.NOT_AT_RISK),
    /** Row g: compaction was paused in time. */
    PAUSED(Answer.NOT_AT_RISK);

    private final Answer answer;

    Stage(Answer answer) {
      this.answer = answer;
    }

    public Answer answer() {
      return answer;
    }

    /** Whether the replica is outside the ISR while the cleaners go on. */
    public boolean isCountingDown() {
      return this == OVERDUE || this == DUE || this == START_UNKNOWN || this == EARLY;
    }
  }

  /**
   * One replica's absence from the ISR.
   *
   * @param leftMs until a cleaner can remove something that the replica lacks; negative if that
   *     time has passed. If the start of the absence is unknown, there may be less time
   */
  public record Outage(
      TopicPartition partition, ObservedAbsence absence, Stage stage, long leftMs) {
    /** Never negative. */
    public long secondsLeft() {
      return Math.max(0, leftMs / 1000);
    }
  }

  /**
   * @param sinceMs when a run first saw it, or the timestamp of its last record if it was already
   *     open at the first run
   */
  public record LongOpen(Transaction transaction, long sinceMs) {}

  /** Adds an observation and the open transactions to a state. */
  public static void record(Observation observation, OpenTransactions open, ClusterState state) {
    state.add(observation);
    Map<TopicPartition, List<Transaction>> byPartition =
        open.openOnAll().stream().collect(Collectors.groupingBy(Transaction::partition));
    Set<TopicPartition> unanswered =
        open.unanswered().values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    for (Observation.Partition partition : observation.partitions()) {
      List<Transaction> own = byPartition.getOrDefault(partition.name(), List.of());
      if (!own.isEmpty() || (partition.leader() >= 0 && !unanswered.contains(partition.name()))) {
        state.change(
            partition.name(),
            before ->
                before.withOpen(
                    own.stream().map(each -> since(each, before, observation.atMs())).toList()));
      }
    }
  }

  /** A producer's timestamps can be anything, so they count only if no earlier run has looked. */
  private static OpenSince since(Transaction transaction, PartitionState state, long nowMs) {
    boolean goesByTimestamp =
        state.openTransactions().isEmpty() && transaction.lastTimestampMs() >= 0;
    return state.openTransactions().orElse(List.of()).stream()
        .filter(each -> each.firstOffset() == transaction.firstOffset())
        .filter(each -> each.producerId() == transaction.producerId())
        .findFirst()
        .orElse(
            new OpenSince(
                transaction.producerId(),
                transaction.firstOffset(),
                goesByTimestamp ? Math.min(nowMs, transaction.lastTimestampMs()) : nowMs));
  }

  /**
   * @param state in which the observation and the transactions are {@linkplain #record recorded}
   */
  public static OutageForecast of(
      Observation observation, OpenTransactions open, ClusterState state) {
    long nowMs = observation.atMs();
    List<Outage> outages = new ArrayList<>();
    int compacted = 0;
    for (Observation.Partition partition : observation.partitions()) {
      if (observation.settingsOf(partition.name()).mayBeCompacted()) {
        compacted++;
        if (partition.replicas().size() > 1) {
          addOutages(partition.name(), state.of(partition.name()).orElseThrow(), nowMs, outages);
        }
      }
    }
    outages.sort(Comparator.comparing(Outage::stage).thenComparingLong(Outage::leftMs));
    List<LongOpen> longOpen = new ArrayList<>();
    for (Transaction each : open.openOnAll()) {
      long sinceMs = since(each, state.of(each.partition()).orElseThrow(), nowMs).sinceMs();
      if (nowMs - sinceMs > LONG_OPEN_MS) {
        longOpen.add(new LongOpen(each, sinceMs));
      }
    }
    longOpen.sort(Comparator.comparingLong(LongOpen::sinceMs));
    return new OutageForecast(
        observation, compacted, outages, open.stuck(), longOpen, notes(observation, open, outages));
  }

  private static void addOutages(
      TopicPartition partition, PartitionState state, long nowMs, List<Outage> outages) {
    Map<Integer, Outage> byNode = new TreeMap<>();
    for (ObservedAbsence absence : Recheck.outagesSinceRead(state)) {
      byNode.put(absence.node(), outage(partition, absence, Stage.RETURNED, nowMs));
    }
    for (ObservedAbsence absence : state.history().absences()) {
      if (!absence.isOver()) {
        Stage stage = stage(absence, state.history().last().isPaused(), nowMs);
        // A second outage must not hide that the first has not been checked.
        if (stage.compareTo(Stage.RETURNED) > 0 && byNode.containsKey(absence.node())) {
          outages.add(byNode.get(absence.node()));
        }
        byNode.put(absence.node(), outage(partition, absence, stage, nowMs));
      }
    }
    outages.addAll(byNode.values());
  }

  private static Outage outage(
      TopicPartition partition, ObservedAbsence absence, Stage stage, long nowMs) {
    return new Outage(
        partition, absence, stage, absence.assumedRetentionMs() - goneMs(absence, nowMs));
  }

  /** Another run's observation can be a little later than this run's. */
  private static long goneMs(ObservedAbsence absence, long nowMs) {
    return Math.max(0, nowMs - absence.sinceMs());
  }

  private static Stage stage(ObservedAbsence absence, boolean isPaused, long nowMs) {
    if (isPaused) {
      return absence.mayHaveOutlastedRetention() ? Stage.PAUSED_LATE : Stage.PAUSED;
    }
    long goneMs = goneMs(absence, nowMs);
    if (goneMs >= absence.assumedRetentionMs()) {
      return Stage.OVERDUE;
    }
    if (goneMs >= absence.assumedRetentionMs() / 2) {
      return Stage.DUE;
    }
    return absence.earliestMs().isEmpty() ? Stage.START_UNKNOWN : Stage.EARLY;
  }

  private static List<NotExamined> notes(
      Observation observation, OpenTransactions open, List<Outage> outages) {
    List<NotExamined> notes = new ArrayList<>();
    for (String name : observation.unmatched()) {
      notes.add(
          new NotExamined(
              null, name, "it does not exist, or this client may not describe it", true));
    }
    if (observation.partitions().isEmpty() && notes.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "the cluster",
              "it has no compacted topic that this client may describe; the ACL is: --operation Read --topic NAME",
              true));
    }
    List<String> unread =
        observation.settings().keySet().stream()
            .filter(topic -> !observation.settings().get(topic).wereRead())
            .filter(
                topic ->
                    observation.settings().get(topic).deleteRetentionMs() == ObservedPeriod.UNKNOWN)
            .sorted()
            .toList();
    if (!unread.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "the settings of " + Words.some(unread, 3),
              "this client may not read them, so logdiff assumes compaction with a delete.retention.ms of 24 hours; the ACL is: --operation DescribeConfigs --topic NAME, or give --config delete.retention.ms=MS",
              outages.stream()
                  .anyMatch(each -> each.absence().deleteRetentionMs() == ObservedPeriod.UNKNOWN)));
    }
    open.unanswered()
        .forEach(
            (reason, partitions) ->
                notes.add(
                    new NotExamined(
                        null,
                        "the open transactions of "
                            + Words.some(partitions.stream().map(Object::toString).toList(), 3),
                        reason.why(),
                        !reason.isUnsupported())));
    return notes;
  }

  /** Over all partitions. */
  public Answer answer() {
    Set<Answer> answers =
        outages.stream().map(each -> each.stage().answer()).collect(Collectors.toSet());
    if (!stuck.isEmpty() || answers.contains(Answer.AT_RISK)) {
      return Answer.AT_RISK;
    }
    return answers.contains(Answer.UNDETERMINED)
            || !longOpen.isEmpty()
            || notExamined.stream().anyMatch(NotExamined::leavesVerdictOpen)
        ? Answer.UNDETERMINED
        : Answer.NOT_AT_RISK;
  }

  /** The topics whose compaction is paused, in order. */
  public List<String> pausedTopics() {
    return observation.settings().keySet().stream()
        .filter(topic -> observation.settings().get(topic).isPaused())
        .sorted()
        .toList();
  }
}
