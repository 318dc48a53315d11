package org.logdiff.live.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.logdiff.analysis.fetched.ObservedHistory;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ClusterListing;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.ListedPartition;
import org.logdiff.live.Observation;

/**
 * A comparison with a state file: it takes partitions in the order of need, and stores verdicts.
 */
public final class StateSchedule implements FetchSchedule {
  private final SharedState shared;
  private final Limits limits;
  private final PartitionSelection selection;
  private final long startMs;
  private final LongSupplier clock;
  private final Map<TopicPartition, Compared> compared = new HashMap<>();
  private ClusterListing listing;
  private Choice choice;
  private OptionalLong resumedRunMs = OptionalLong.empty();
  private long bytesOfEvidence = -1;
  private boolean isStopped;

  /**
   * @param budgetBytes of the replicas that one run compares; empty for no limit
   * @param maxAgeMs after which a verdict no longer counts
   */
  public record Limits(OptionalLong budgetBytes, long maxAgeMs) {}

  /**
   * @param observation of the selection, which the state has already
   */
  public StateSchedule(
      SharedState shared,
      Observation observation,
      PartitionSelection selection,
      Limits limits,
      LongSupplier clock) {
    this.shared = shared;
    this.limits = limits;
    this.selection = selection;
    this.clock = clock;
    startMs = observation.atMs();
  }

  /** The schedule that such a run would have, for {@code --estimate}. It changes no file. */
  public static FetchSchedule preview(
      ClusterState state, Observation observation, PartitionSelection selection, Limits limits) {
    state.add(observation);
    return listing ->
        Choice.of(listing, state, limits, interrupted(state, selection), observation.atMs())
            .taken();
  }

  private static OptionalLong interrupted(ClusterState state, PartitionSelection selection) {
    Long sinceMs = state.unfinishedRuns.get(nameOf(selection));
    return sinceMs == null ? OptionalLong.empty() : OptionalLong.of(sinceMs);
  }

  /** The state file stores it. */
  private static String nameOf(PartitionSelection selection) {
    return "topics="
        + selection.topicGlobs().stream().sorted().collect(Collectors.joining(","))
        + " partitions="
        + selection.partitions().stream().sorted().collect(Collectors.joining(","));
  }

  @Override
  public synchronized List<TopicPartition> choose(ClusterListing listed) throws IOException {
    if (!Objects.equals(listed.clusterId(), shared.state().clusterId())) {
      throw new IOException(
          "the brokers of --bootstrap-server belong to two clusters, %s and %s"
              .formatted(shared.state().clusterId(), listed.clusterId()));
    }
    listing = listed;
    resumedRunMs = interrupted(shared.state(), selection);
    shared.changeNow(state -> state.unfinishedRuns.putIfAbsent(nameOf(selection), startMs));
    choice = Choice.of(listing, shared.state(), limits, resumedRunMs, startMs);
    return choice.taken();
  }

  /** The first call comes after the coordinators' topics, which the budget does not count. */
  @Override
  public synchronized boolean wantsMore(long fetchedBytes) {
    if (bytesOfEvidence < 0) {
      bytesOfEvidence = fetchedBytes;
    }
    isStopped |=
        !choice.areSizesKnown()
            && fetchedBytes - bytesOfEvidence >= limits.budgetBytes().orElse(Long.MAX_VALUE);
    return !isStopped;
  }

  @Override
  public synchronized void compared(List<Compared> part) throws IOException {
    List<Compared> results = List.copyOf(part);
    // The reports are not kept: there may be 100,000 of them.
    results.forEach(
        each ->
            compared.put(
                each.partition(),
                new Compared(each.partition(), each.described(), Optional.empty())));
    shared.changeSoon(state -> results.forEach(each -> store(each, state)));
  }

  private void store(Compared result, ClusterState state) {
    state.change(result.partition(), before -> after(result, before));
  }

  private PartitionState after(Compared result, PartitionState before) {
    long atMs = result.described().describedAtMs();
    if (atMs < before.verdict().triedAtMs()) {
      return before; // another run has compared it later
    }
    if (result.report().isEmpty()) {
      return before.with(before.verdict().afterFailure(atMs));
    }
    PartitionReport report = result.report().get();
    ObservedHistory history = before.history();
    if (!history.isOfTopic(report.topicId())) {
      return before; // the topic was created again
    }
    boolean hasAllReplicas =
        result.described().unread().isEmpty()
            && report.background().coverage().replicasNotCompared() == 0;
    StoredVerdict verdict = before.verdict().after(startMs, atMs, report, hasAllReplicas);
    boolean isClean =
        verdict.verdict() == Verdict.CONSISTENT
            && verdict.findings().isEmpty()
            && result.described().isr().containsAll(result.described().replicas());
    return before.with(verdict).with(isClean ? history.agreedAt(startMs) : history);
  }

  /**
   * Stores the end of the run.
   *
   * @param report of the whole run, which can have more findings than the reports of its parts
   * @param known the fingerprints of muted findings
   */
  public synchronized StateSummary finish(ComparisonReport report, Set<String> known)
      throws IOException {
    long nowMs = clock.getAsLong();
    Set<TopicPartition> reported = new HashSet<>();
    List<Compared> withFindings = new ArrayList<>();
    for (PartitionReport each : report.partitions()) {
      TopicPartition name = new TopicPartition(each.topic(), each.number());
      reported.add(name);
      if (compared.containsKey(name) && !each.findings().isEmpty()) {
        withFindings.add(new Compared(name, compared.get(name).described(), Optional.of(each)));
      }
    }
    shared.changeNow(
        state -> {
          withFindings.forEach(each -> store(each, state));
          // Else a topic that may not be read would be first in every run, and use up its budget.
          for (TopicPartition name : isStopped ? List.<TopicPartition>of() : choice.taken()) {
            if (!compared.containsKey(name)) {
              state.change(name, before -> before.with(before.verdict().afterFailure(startMs)));
            }
          }
          state.unfinishedRuns.remove(nameOf(selection));
        });
    return summary(nowMs, reported, known);
  }

  private StateSummary summary(long nowMs, Set<TopicPartition> reported, Set<String> known) {
    ClusterState state = shared.state();
    Map<Standing, List<TopicPartition>> partitions = new EnumMap<>(Standing.class);
    for (Standing standing : Standing.values()) {
      partitions.put(standing, new ArrayList<>());
    }
    List<StateSummary.Remembered> findings = new ArrayList<>();
    List<Long> verdictTimes = new ArrayList<>();
    List<ListedPartition> comparable = Choice.comparable(listing);
    for (ListedPartition listed : comparable) {
      TopicPartition name = listed.name();
      Optional<PartitionState> own = state.of(name, listed.topicId());
      StoredVerdict verdict = own.map(PartitionState::verdict).orElse(StoredVerdict.NONE);
      long oldestMs = Math.min(startMs, nowMs - limits.maxAgeMs());
      partitions
          .get(own.map(each -> Standing.of(each, oldestMs, known)).orElse(Standing.NEVER_COMPARED))
          .add(name);
      if (verdict.decidedAtMs() != StoredVerdict.NEVER) {
        verdictTimes.add(verdict.decidedAtMs());
      }
      for (StoredVerdict.StoredFindings each : verdict.findings()) {
        boolean isInReport =
            reported.contains(name)
                && compared.containsKey(name)
                && each.foundAtMs() == compared.get(name).described().describedAtMs();
        if (!isInReport && each.countWithout(known) > 0) {
          findings.add(new StateSummary.Remembered(name, each, each.countWithout(known)));
        }
      }
    }
    findings.sort(Comparator.comparing(each -> each.stored().severity()));
    Set<TopicPartition> listed =
        listing.selected().stream().map(ListedPartition::name).collect(Collectors.toSet());
    return new StateSummary(
        state.clusterId(),
        nowMs,
        limits.maxAgeMs(),
        partitions,
        (int) comparable.stream().filter(each -> reported.contains(each.name())).count(),
        verdictTimes.stream().mapToLong(Long::longValue).min(),
        findings,
        resumedRunMs,
        choice.overBudget(),
        listing.selected().size() - comparable.size(),
        state.partitions.keySet().stream()
            .filter(name -> selection.takes(name) && !listed.contains(name))
            .filter(name -> !state.partitions.get(name).verdict().findings().isEmpty())
            .toList());
  }
}
