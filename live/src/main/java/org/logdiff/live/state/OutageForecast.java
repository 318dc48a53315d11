package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.ReportedTransactions;
import org.logdiff.live.ReportedTransactions.Transaction;
import org.logdiff.live.Scope;
import org.logdiff.live.state.PartitionState.Presence;
import org.logdiff.live.state.StateSummary.Remembered;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * The result of {@code risk --metadata-only}.
 *
 * <p>No cleaner passes the high watermark, so a cleaner reaches a record that a replica lacks only
 * after the replica has left the ISR. It then keeps a tombstone or marker for {@code
 * delete.retention.ms} ({@code LogCleanerManager.cleanableOffsets}, {@code Cleaner.cleanSegments},
 * Kafka 4.4.0). So nothing is lost before that time has passed since the replica was last seen in
 * the ISR. The forecast is this earliest time; it does not know whether anything was deleted.
 *
 * @param partitions those that it is about, in order
 * @param outages the most urgent first
 * @param gaps of the partitions that no comparison has read since
 * @param longOpen the transactions that have been open on all replicas for too long
 * @param errors the stored errors, without those of the stuck transactions
 * @param hidden the partitions that the brokers no longer show to this client. They keep their last
 *     observed outages, stuck transactions and pause, and their time runs on
 * @param shortTopics the topics whose horizon is too short for a warning, in order
 * @param pausedTopics the topics whose compaction is paused, in order
 * @param known how many outages, transactions and stored errors {@code --known} mutes
 */
public record OutageForecast(
    Observation observation,
    List<TopicPartition> partitions,
    int compactedPartitions,
    List<Outage> outages,
    Map<TopicPartition, Gap> gaps,
    List<Stuck> stuck,
    List<LongOpen> longOpen,
    List<Remembered> errors,
    List<TopicPartition> hidden,
    List<String> shortTopics,
    List<String> pausedTopics,
    int known,
    List<NotExamined> notExamined) {

  /** The default of {@code transaction.max.timeout.ms}. */
  private static final long LONG_OPEN_MS = 900_000;

  private static final String IF_UNREAD =
      "the ACL is: --operation DescribeConfigs --topic NAME, or give --config delete.retention.ms=MS";

  /**
   * How far an outage has come, the most urgent first. The rows are those of
   * docs/reference/monitoring.md.
   */
  public enum Stage {
    /** The time is up, so the replica may already have missed something. */
    OVERDUE(Answer.AT_RISK),
    /** Half of the time is gone. */
    DUE(Answer.AT_RISK),
    /** It was outside the ISR at the first observation, or was assigned to a stopped broker. */
    START_UNKNOWN(Answer.UNDETERMINED),
    /** Compaction was paused after the time was up, or the start is unknown. */
    PAUSED_LATE(Answer.UNDETERMINED),
    /** The replica is back after the time was up, and has not been compared since. */
    RETURNED(Answer.UNDETERMINED),
    /** Less than half of the time is gone. */
    EARLY(Answer.NOT_AT_RISK),
    /** Compaction was paused in time. */
    PAUSED(Answer.NOT_AT_RISK),
    /** The time is too short for a warning, so the next comparison takes the partition. */
    TOO_SHORT(Answer.NOT_AT_RISK);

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
   * @param horizonMs the least time for which the cleaners keep what the replica lacks
   * @param leftMs until a cleaner can remove something that the replica lacks; negative if that
   *     time has passed. If the start of the absence is unknown, there may be less time
   * @param fingerprint the same for all replicas that one observation saw leave a broker's ISRs; it
   *     changes when the replica is back
   * @param isHidden whether the partition is hidden, so that the replica may have returned unseen
   */
  public record Outage(
      TopicPartition partition,
      ObservedAbsence absence,
      Stage stage,
      long horizonMs,
      long leftMs,
      String fingerprint,
      boolean isHidden) {
    /** When the time is up, in seconds since 1970. The sum in milliseconds could overflow. */
    public long deadlineSeconds() {
      return absence.sinceMs() / 1000 + horizonMs / 1000;
    }

    /** Never negative. */
    public long secondsLeft() {
      return Math.max(0, leftMs / 1000);
    }
  }

  /**
   * @param fingerprints that together mute it
   */
  public record Stuck(Transaction transaction, List<String> fingerprints) {}

  /**
   * @param sinceMs when a run first saw it
   * @param isByTimestamp whether no earlier run has looked, and {@code sinceMs} is the timestamp of
   *     its last record. That is a reason to look closer, and proves nothing
   */
  public record LongOpen(
      Transaction transaction, long sinceMs, boolean isByTimestamp, String fingerprint) {}

  /**
   * Of the partitions that a run selects.
   *
   * @param known the fingerprints that are muted
   */
  public static OutageForecast of(StateObserver.Watched run, Scope scope, Set<String> known) {
    return new Builder(run, known).of(scope, scope::takes);
  }

  /** Of all partitions of the state, for the metrics. */
  public static OutageForecast ofWholeState(
      StateObserver.Watched run, Scope scope, Set<String> known) {
    return new Builder(run, known).of(scope, name -> true);
  }

  private static final class Builder {
    private final Observation observation;
    private final ReportedTransactions open;
    private final ClusterState state;
    private final Cadence cadence;
    private final Set<String> known;
    private final List<Outage> outages = new ArrayList<>();
    private final Map<TopicPartition, Gap> gaps = new TreeMap<>();
    private final SortedSet<String> shortTopics = new TreeSet<>();
    private int muted;

    Builder(StateObserver.Watched run, Set<String> known) {
      observation = run.observation();
      open = run.open();
      state = run.state();
      cadence = state.cadence();
      this.known = known;
    }

    OutageForecast of(Scope scope, Predicate<TopicPartition> isWanted) {
      List<TopicPartition> partitions = new ArrayList<>();
      List<TopicPartition> hidden = new ArrayList<>();
      List<Remembered> errors = new ArrayList<>();
      SortedSet<String> paused = new TreeSet<>();
      List<Stuck> stuck = stuck(name -> isWanted.test(name) && !scope.excludes(name));
      Set<String> ofStuck =
          stuck.stream().flatMap(each -> each.fingerprints().stream()).collect(Collectors.toSet());
      SortedSet<String> withLostSettings =
          state.uncompactedTopics.unreadIn(observation).stream()
              .filter(scope::takes)
              .map(TopicPartition::topic)
              .collect(Collectors.toCollection(TreeSet::new));
      int compacted = 0;
      for (Map.Entry<TopicPartition, PartitionState> entry : state.partitions.entrySet()) {
        TopicPartition name = entry.getKey();
        PartitionState own = entry.getValue();
        if (!isWanted.test(name) || !StateSummary.counts(name, own, scope, known)) {
          continue;
        }
        partitions.add(name);
        addErrors(name, own, ofStuck, errors);
        Observation.TopicSettings settings = observation.settingsOf(name);
        boolean isHidden = own.presence() == Presence.HIDDEN;
        boolean isObserved =
            !isHidden && settings != null && settings.mayBeCompacted() && !scope.excludes(name);
        if (isHidden) {
          hidden.add(name);
        }
        compacted += isObserved ? 1 : 0;
        if (isObserved && own.hasLostSettings()) {
          withLostSettings.add(name.topic());
        }
        if (isHidden || own.hasLostSettings()
            ? own.isPaused()
            : settings != null && settings.isPaused()) {
          paused.add(name.topic());
        }
        if ((isObserved || (isHidden && !scope.excludes(name)))
            && own.history().last().replicas().size() > 1) {
          addOutages(name, own);
        }
      }
      outages.sort(Comparator.comparing(Outage::stage).thenComparingLong(Outage::leftMs));
      List<LongOpen> longOpen = longOpen();
      return new OutageForecast(
          observation,
          partitions,
          compacted,
          outages,
          gaps,
          stuck,
          longOpen,
          errors,
          hidden,
          List.copyOf(shortTopics),
          List.copyOf(paused),
          muted,
          notes(observation, open, outages, hidden, withLostSettings));
    }

    private void addErrors(
        TopicPartition name, PartitionState own, Set<String> ofStuck, List<Remembered> errors) {
      for (StoredFindings each : own.verdict().findings()) {
        if (each.severity() == Severity.ERROR) {
          int count = each.countWithout(known);
          muted += each.count() - count;
          if (count > 0 && !(each.isOfProbe() && ofStuck.contains(each.fingerprint()))) {
            errors.add(Remembered.of(name, own, each, count));
          }
        }
      }
    }

    private List<Stuck> stuck(Predicate<TopicPartition> isWanted) {
      List<Transaction> lastSeen =
          state.partitions.values().stream()
              .filter(own -> own.presence() != Presence.DELETED)
              .flatMap(own -> own.blockage().stuck().stream())
              .filter(each -> isWanted.test(each.partition()))
              .toList();
      List<Stuck> all = new ArrayList<>();
      for (Transaction each : lastSeen) {
        PartitionState own = state.of(each.partition()).orElseThrow();
        List<String> fingerprints =
            each.openOn().stream()
                .flatMap(node -> TransactionRecords.findingsOf(each, node, own).stream())
                .filter(stored -> stored.countWithout(known) > 0)
                .map(StoredFindings::fingerprint)
                .toList();
        if (!fingerprints.isEmpty()) {
          all.add(new Stuck(each, fingerprints));
        }
      }
      return all;
    }

    private List<LongOpen> longOpen() {
      List<LongOpen> all = new ArrayList<>();
      for (Transaction each : open.openOnAll()) {
        PartitionState own = state.of(each.partition()).orElseThrow();
        boolean isByTimestamp = state.watchTimesMs.size() == 1 && each.lastTimestampMs() >= 0;
        long sinceMs =
            isByTimestamp
                ? each.lastTimestampMs()
                : TransactionRecords.since(each, own, observation.atMs()).sinceMs();
        String fingerprint =
            TransactionRecords.fingerprint(FindingKind.OPEN_ON_ALL_REPLICAS, each, "all", own);
        if (observation.atMs() - sinceMs > LONG_OPEN_MS && !mutes(fingerprint)) {
          all.add(new LongOpen(each, sinceMs, isByTimestamp, fingerprint));
        }
      }
      all.sort(Comparator.comparingLong(LongOpen::sinceMs));
      return all;
    }

    private boolean mutes(String fingerprint) {
      muted += known.contains(fingerprint) ? 1 : 0;
      return known.contains(fingerprint);
    }

    private void addOutages(TopicPartition partition, PartitionState own) {
      ObservedPeriod last = own.history().last();
      if (!cadence.canWarn(own.horizonMs(last.deleteRetentionMs(), Long.MAX_VALUE))) {
        shortTopics.add(partition.topic());
      }
      Gap.sinceRead(own, cadence).ifPresent(gap -> gaps.put(partition, gap));
      List<Outage> all = new ArrayList<>();
      Map<Integer, Outage> byNode = new TreeMap<>();
      for (ObservedAbsence absence : Recheck.outagesSinceRead(own)) {
        Outage outage = outage(partition, own, absence);
        byNode.merge(
            absence.node(),
            outage,
            (earlier, later) -> later.stage() == Stage.TOO_SHORT ? earlier : later);
      }
      for (ObservedAbsence absence : own.absences()) {
        if (!absence.isOver()) {
          Outage outage = outage(partition, own, absence);
          Outage earlier = byNode.put(absence.node(), outage);
          // A second outage must not hide that the first has not been checked.
          if (earlier != null
              && earlier.stage() == Stage.RETURNED
              && (outage.stage().compareTo(Stage.RETURNED) > 0
                  || known.contains(outage.fingerprint()))) {
            all.add(earlier);
          }
        }
      }
      all.addAll(byNode.values());
      all.stream().filter(each -> !mutes(each.fingerprint())).forEach(outages::add);
    }

    private Outage outage(TopicPartition partition, PartitionState own, ObservedAbsence absence) {
      long horizonMs = own.horizonMs(absence);
      // Another run's observation can be a little later than this run's.
      long goneMs = Math.max(0, observation.atMs() - absence.sinceMs());
      return new Outage(
          partition,
          absence,
          stage(own, absence, horizonMs, goneMs),
          horizonMs,
          horizonMs - goneMs,
          Fingerprint.of(
              FindingKind.TOMBSTONE_AT_RISK,
              absence.isOver() ? "returned" : "out of the ISR",
              observation.clusterId(),
              "node " + absence.node(),
              null,
              absence.firstMs()),
          own.presence() == Presence.HIDDEN);
    }

    private Stage stage(PartitionState own, ObservedAbsence absence, long horizonMs, long goneMs) {
      boolean isPaused = !absence.isOver() && own.isPaused();
      if (isPaused && !own.mayHaveMissed(absence)) {
        return Stage.PAUSED;
      }
      if (!cadence.canWarn(horizonMs)) {
        return Stage.TOO_SHORT;
      }
      if (absence.isOver() || isPaused) {
        return isPaused ? Stage.PAUSED_LATE : Stage.RETURNED;
      }
      if (goneMs >= horizonMs / 2) {
        return goneMs >= horizonMs ? Stage.OVERDUE : Stage.DUE;
      }
      // A stopped broker that is given a replica can have a log of an earlier assignment.
      boolean mayHaveOldLog =
          absence.isNewReplica() && !observation.runningBrokers().contains(absence.node());
      return absence.earliestMs().isEmpty() || mayHaveOldLog ? Stage.START_UNKNOWN : Stage.EARLY;
    }
  }

  private static List<NotExamined> notes(
      Observation observation,
      ReportedTransactions open,
      List<Outage> outages,
      List<TopicPartition> hidden,
      SortedSet<String> withLostSettings) {
    List<NotExamined> notes = new ArrayList<>();
    for (String name : observation.unmatched()) {
      notes.add(
          new NotExamined(
              null, name, "it does not exist, or this client may not describe it", true));
    }
    if (!hidden.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              Words.some(hidden.stream().map(Object::toString).toList(), 3),
              "hidden from this client, and not known to be deleted; " + StateSummary.IF_HIDDEN,
              true));
    }
    if (observation.partitions().isEmpty() && notes.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "the cluster",
              "it has no compacted topic that this client may describe; the ACL is: --operation Read --topic NAME",
              true));
    }
    if (!withLostSettings.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "the settings of " + Words.some(List.copyOf(withLostSettings), 3),
              "this client may not read them now, so logdiff goes by the last known settings and would not notice a change; "
                  + IF_UNREAD,
              true));
    }
    List<String> unread =
        observation.partitions().stream()
            .map(each -> each.name().topic())
            .distinct()
            .filter(topic -> observation.settings().get(topic).areUnknown())
            .filter(topic -> !withLostSettings.contains(topic))
            .sorted()
            .toList();
    if (!unread.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "the settings of " + Words.some(unread, 3),
              "this client may not read them, so logdiff assumes compaction with a delete.retention.ms of 24 hours; "
                  + IF_UNREAD,
              outages.stream()
                  .anyMatch(each -> each.absence().deleteRetentionMs() == ObservedPeriod.UNKNOWN)));
    }
    open.unanswered()
        .forEach((reason, partitions) ->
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
    if (!stuck.isEmpty() || !errors.isEmpty() || answers.contains(Answer.AT_RISK)) {
      return Answer.AT_RISK;
    }
    return answers.contains(Answer.UNDETERMINED)
            || !gaps.isEmpty()
            || !longOpen.isEmpty()
            || notExamined.stream().anyMatch(NotExamined::leavesVerdictOpen)
        ? Answer.UNDETERMINED
        : Answer.NOT_AT_RISK;
  }

  /** Whether the brokers hide a watched partition from this client, or show it no topic at all. */
  public boolean isBlind() {
    return !hidden.isEmpty()
        || (observation.partitions().isEmpty() && observation.others().isEmpty());
  }
}
