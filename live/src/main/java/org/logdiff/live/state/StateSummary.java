package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Scope;
import org.logdiff.live.state.PartitionState.Presence;

/**
 * What all runs with one state file know together, of all its partitions or of those that one run
 * selects.
 *
 * @param clusterId null if the brokers report none
 * @param atMs when this run ended
 * @param partitions by standing, with an entry for each; without those that have one replica and no
 *     error
 * @param comparedNow how many of them this run has compared
 * @param oldestVerdictMs empty if no partition has a verdict
 * @param findings of earlier runs, which this run has neither reported again nor ended
 * @param errors all that {@code --known} does not mute, also those of this run
 * @param mutedErrors with the number of errors that {@code --known} mutes as their count
 * @param knownFindings how many findings of earlier runs {@code --known} mutes
 * @param withOneReplica how many partitions have nothing to compare
 * @param vanished the partitions with findings that are deleted, hidden or no longer compacted
 * @param outdated the reason for each partition with that standing
 * @param gaps of the outdated partitions that no run observed for some time
 * @param awaited by node id, the partitions without a verdict whose replica on that broker is out
 *     of the ISR
 */
public record StateSummary(
    String clusterId,
    long atMs,
    long maxAgeMs,
    Map<Standing, List<TopicPartition>> partitions,
    int comparedNow,
    OptionalLong oldestVerdictMs,
    List<Remembered> findings,
    List<Remembered> errors,
    List<Remembered> mutedErrors,
    long knownFindings,
    int withOneReplica,
    List<TopicPartition> vanished,
    Map<TopicPartition, Recheck> outdated,
    Map<TopicPartition, Gap> gaps,
    Map<Integer, List<TopicPartition>> awaited,
    Run run) {

  /** The two ways out for a hidden partition. */
  public static final String IF_HIDDEN =
      "the ACL is: --operation Read --topic NAME, or give up the topic with --exclude-topic NAME";

  /**
   * What this run has done.
   *
   * @param reportedAtMs for each partition of its report, the time of the findings
   * @param resumedRunMs when the interrupted run began that this one has continued
   * @param overBudget the partitions that are larger than the whole budget
   * @param postponed the partitions that were left out because a broker is down
   */
  public record Run(
      long startMs,
      Map<TopicPartition, Long> reportedAtMs,
      OptionalLong resumedRunMs,
      List<TopicPartition> overBudget,
      List<TopicPartition> postponed) {}

  /**
   * @param count without those that {@code --known} mutes
   * @param isLeftOnBroker whether the blamed broker is no longer assigned, and may still have its
   *     log
   * @param isReleased whether they had stuck transactions, which no replica has open any more
   */
  public record Remembered(
      TopicPartition partition,
      StoredVerdict.StoredFindings stored,
      int count,
      boolean isHidden,
      boolean isLeftOnBroker,
      boolean isReleased) {
    static Remembered of(
        TopicPartition name, PartitionState state, StoredVerdict.StoredFindings stored, int count) {
      return new Remembered(
          name,
          stored,
          count,
          state.presence() == Presence.HIDDEN,
          stored.isLeftOnBroker(state.history().last().replicas()),
          !stored.symptoms().stuck().isEmpty()
              && state.blockage().releasedAtMs() != StoredVerdict.NEVER);
    }

    /** Whether a comparison of its partition can give the proof and a plan. */
    public boolean canBeShown() {
      return !isHidden && !isLeftOnBroker && stored.doubt() == StoredVerdict.Doubt.NONE;
    }
  }

  private static final String ERROR_COUNTS =
      "the error counts until a comparison proves the repair";
  private static final String NO_VERDICT = "the state file has no current verdict";

  /**
   * Of the whole state, without a run.
   *
   * @param scope of the scheduled runs, for the topics that they exclude or name
   * @param known the fingerprints of muted findings
   */
  public static StateSummary of(
      ClusterState state, Scope scope, long maxAgeMs, Set<String> known, long nowMs) {
    Run none = new Run(nowMs, Map.of(), OptionalLong.empty(), List.of(), List.of());
    return of(state, name -> true, scope, maxAgeMs, known, nowMs, none);
  }

  static StateSummary of(
      ClusterState state,
      Predicate<TopicPartition> isWanted,
      Scope scope,
      long maxAgeMs,
      Set<String> known,
      long nowMs,
      Run run) {
    Map<Standing, List<TopicPartition>> partitions = new EnumMap<>(Standing.class);
    for (Standing standing : Standing.values()) {
      partitions.put(standing, new ArrayList<>());
    }
    Cadence cadence = state.cadence();
    long oldestMs = Math.min(run.startMs(), nowMs - maxAgeMs);
    List<Remembered> findings = new ArrayList<>();
    List<Remembered> errors = new ArrayList<>();
    List<Remembered> mutedErrors = new ArrayList<>();
    List<TopicPartition> vanished = new ArrayList<>();
    Map<TopicPartition, Recheck> outdated = new TreeMap<>();
    Map<TopicPartition, Gap> gaps = new TreeMap<>();
    Map<Integer, List<TopicPartition>> awaited = new TreeMap<>();
    LongStream.Builder verdictTimesMs = LongStream.builder();
    long knownFindings = 0;
    int comparedNow = 0;
    int withOneReplica = 0;
    for (Map.Entry<TopicPartition, PartitionState> entry : state.partitions.entrySet()) {
      TopicPartition name = entry.getKey();
      PartitionState own = entry.getValue();
      StoredVerdict verdict = own.verdict();
      if (!isWanted.test(name)) {
        continue;
      }
      if (own.presence() != Presence.COMPACTED && !verdict.findings().isEmpty()) {
        vanished.add(name);
      }
      if (!counts(name, own, scope, known)) {
        continue;
      }
      long reportedAtMs = run.reportedAtMs().getOrDefault(name, StoredVerdict.NEVER);
      for (StoredVerdict.StoredFindings each : verdict.findings()) {
        int count = each.countWithout(known);
        if (count > 0 && each.severity() == Severity.ERROR) {
          errors.add(Remembered.of(name, own, each, count));
        }
        if (count < each.count() && each.severity() == Severity.ERROR) {
          mutedErrors.add(Remembered.of(name, own, each, each.count() - count));
        }
        if (each.foundAtMs() != reportedAtMs || each.isOfProbe()) {
          knownFindings += each.count() - count;
          if (count > 0) {
            findings.add(Remembered.of(name, own, each, count));
          }
        }
      }
      Standing standing = Standing.of(own, cadence, oldestMs, known);
      if (own.history().last().replicas().size() < 2 && standing != Standing.INCONSISTENT) {
        withOneReplica++;
        continue;
      }
      partitions.get(standing).add(name);
      comparedNow += reportedAtMs == StoredVerdict.NEVER ? 0 : 1;
      if (verdict.decidedAtMs() != StoredVerdict.NEVER) {
        verdictTimesMs.add(verdict.decidedAtMs());
      }
      if (standing == Standing.OUTDATED) {
        outdated.put(name, Recheck.whyOutdated(own, cadence).orElseThrow());
        Gap.sinceRead(own, cadence).ifPresent(gap -> gaps.put(name, gap));
      }
      if (standing.awaitsComparison()) {
        own.absentReplicas()
            .forEach(node -> awaited.computeIfAbsent(node, any -> new ArrayList<>()).add(name));
      }
    }
    findings.sort(Comparator.comparing(each -> each.stored().severity()));
    return new StateSummary(
        state.clusterId(),
        nowMs,
        maxAgeMs,
        partitions,
        comparedNow,
        verdictTimesMs.build().min(),
        findings,
        errors,
        mutedErrors,
        knownFindings,
        withOneReplica,
        vanished,
        outdated,
        gaps,
        awaited,
        run);
  }

  /** Only the deletion of its topic takes a partition with an error out of the account. */
  static boolean counts(TopicPartition name, PartitionState state, Scope scope, Set<String> known) {
    if (state.presence() == Presence.DELETED) {
      return false;
    }
    return state.verdict().hasErrors(known)
        || (state.presence() == Presence.UNCOMPACTED ? scope.names(name) : !scope.excludes(name));
  }

  /** Over all its partitions. */
  public Verdict verdict() {
    if (count(Standing.INCONSISTENT) > 0) {
      return Verdict.INCONSISTENT;
    }
    return withoutVerdict() > 0 ? Verdict.UNDETERMINED : Verdict.CONSISTENT;
  }

  /** Whether the verdict of a report is also about partitions that the report does not have. */
  public static boolean widens(ComparisonReport report) {
    return report.notExamined().stream()
        .anyMatch(note -> note.has(NotExamined.Cause.OTHER_PARTITIONS));
  }

  /** Empty if no partition has a verdict. */
  public OptionalLong oldestVerdictAgeMs() {
    return oldestVerdictMs.stream().map(ms -> Math.max(0, atMs - ms)).findFirst();
  }

  public int total() {
    return partitions.values().stream().mapToInt(List::size).sum();
  }

  public int count(Standing standing) {
    return partitions.get(standing).size();
  }

  /** The partitions that count as consistent only because {@code --known} mutes their errors. */
  public List<TopicPartition> muted() {
    Set<TopicPartition> names =
        mutedErrors.stream().map(Remembered::partition).collect(Collectors.toSet());
    return partitions.get(Standing.CONSISTENT).stream().filter(names::contains).toList();
  }

  /** How many partitions have neither an error nor a verdict that counts. */
  public int withoutVerdict() {
    return total() - count(Standing.INCONSISTENT) - count(Standing.CONSISTENT);
  }

  /** The outdated partitions by reason, the most urgent reason first. */
  public Map<Recheck, List<TopicPartition>> outdatedByReason() {
    Map<Recheck, List<TopicPartition>> byReason = new EnumMap<>(Recheck.class);
    outdated.forEach(
        (name, why) -> byReason.computeIfAbsent(why, any -> new ArrayList<>()).add(name));
    return byReason;
  }

  /** The partitions in which an earlier run has found an error that this run does not report. */
  public List<TopicPartition> withEarlierErrors() {
    return findings.stream()
        .filter(each -> each.stored().severity() == Severity.ERROR)
        .map(Remembered::partition)
        .distinct()
        .toList();
  }

  /**
   * The report of this run, with a verdict for all selected partitions. The added notes have no
   * names, so that they need no redaction.
   */
  public ComparisonReport appliedTo(ComparisonReport report) {
    List<NotExamined> notes = new ArrayList<>(report.notExamined());
    int errors = withEarlierErrors().size();
    if (errors > 0) {
      notes.add(
          new NotExamined(
                  null,
                  Figures.count(errors, "partition") + " in which an earlier run found an error",
                  ERROR_COUNTS,
                  true)
              .withCause(NotExamined.Cause.OTHER_PARTITIONS));
    }
    if (withoutVerdict() > 0 || total() == 0) {
      notes.add(
          new NotExamined(
                  null,
                  total() == 0
                      ? "the cluster"
                      : Figures.number(withoutVerdict())
                          + " of "
                          + Figures.count(total(), "partition"),
                  total() == 0 ? "no selected partition has two replicas" : NO_VERDICT,
                  true)
              .withCause(NotExamined.Cause.OTHER_PARTITIONS));
    }
    return new ComparisonReport(
        errors > 0
            ? Verdict.INCONSISTENT
            : ComparisonReport.verdict(report.partitions(), report.failures(), notes),
        report.partitions(),
        report.failures(),
        notes,
        report.otherReplicasNotCompared(),
        report.ofStarts(),
        report.otherMissingNodeIds());
  }

  /**
   * The report of {@code risk}, which is not green while the state has an error that it cannot see.
   *
   * @param state that the run has observed
   */
  public static RiskReport appliedTo(
      RiskReport report, SharedState state, Scope scope, Set<String> known) {
    int errors = of(state.state(), scope, 0, known, report.atMs()).count(Standing.INCONSISTENT);
    if (errors == 0) {
      return report;
    }
    NotExamined note =
        new NotExamined(
            null,
            Figures.count(errors, "partition") + " for which the state file has an error",
            ERROR_COUNTS,
            true);
    return new RiskReport(
        report.atMs(),
        report.answer() == Answer.NOT_AT_RISK ? Answer.UNDETERMINED : report.answer(),
        report.partitions(),
        report.failures(),
        Stream.concat(report.notExamined().stream(), Stream.of(note)).toList(),
        report.ofStarts());
  }
}
