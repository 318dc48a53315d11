package org.logdiff.live.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.ClusterListing;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.ListedPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.Scope;
import org.logdiff.live.state.PartitionState.FetchedSize;
import org.logdiff.live.state.PartitionState.Presence;

/**
 * A comparison with a state file: it takes partitions in the order of need, and stores verdicts.
 */
public final class StateSchedule implements FetchSchedule {
  private final EvidenceView view;
  private final SharedState shared;
  private final Request request;
  private final long startMs;
  private final LongSupplier clock;

  /** Without the reports: there may be 100,000 of them. */
  private final Map<TopicPartition, PartitionRead> reads = new HashMap<>();

  private final List<TopicPartition> overBudget = new ArrayList<>();
  private Set<TopicPartition> unsized;
  private Choice choice;
  private OptionalLong resumedRunMs = OptionalLong.empty();
  private long uncountedBytes;
  private boolean isCounting;
  private boolean isStopped;

  /**
   * @param budgetBytes of the replicas that one run compares; empty for no limit
   * @param maxAgeMs after which a verdict no longer counts
   */
  public record Limits(OptionalLong budgetBytes, long maxAgeMs) {
    public static final long DEFAULT_MAX_AGE_MS = 7 * 86_400_000L;
  }

  /**
   * @param hasDirectories whether the log dirs of stopped brokers are given beside the cluster
   * @param known the fingerprints of muted findings
   */
  public record Request(Scope scope, Limits limits, boolean hasDirectories, Set<String> known) {}

  /**
   * What the state knows at the end of a run.
   *
   * @param selected decides the run's verdict
   * @param whole is for the metrics, which must not depend on what one run selects
   */
  public record Summaries(StateSummary selected, StateSummary whole) {}

  /**
   * @param observation which the state has already
   */
  public StateSchedule(
      EvidenceView view,
      SharedState shared,
      Observation observation,
      Request request,
      LongSupplier clock) {
    this.view = view;
    this.shared = shared;
    this.request = request;
    this.clock = clock;
    startMs = observation.atMs();
  }

  /** The schedule that such a run would have, for {@code --estimate}. It changes no file. */
  public static FetchSchedule preview(
      ClusterState state, Observation observation, Request request) {
    state.add(observation);
    return new FetchSchedule() {
      @Override
      public boolean insistsOn(TopicPartition partition) {
        return isUnsettled(state, partition);
      }

      @Override
      public List<TopicPartition> choose(ClusterListing listing) {
        return Choice.of(listing, state, request, interrupted(state, request), observation.atMs())
            .taken();
      }
    };
  }

  /**
   * For {@code risk}, which takes every partition, stores the errors that it finds, and ends none.
   */
  public static FetchSchedule storingErrors(
      EvidenceView view, SharedState shared, Observation observation, Set<String> known) {
    return new FetchSchedule() {
      @Override
      public List<TopicPartition> choose(ClusterListing listing) throws IOException {
        return FetchSchedule.ALL.choose(listing);
      }

      @Override
      public void compared(List<Compared> part) throws IOException {
        List<Consumer<ClusterState>> changes = new ArrayList<>();
        for (Compared each : part) {
          if (each.report().filter(own -> own.verdict() == Verdict.INCONSISTENT).isPresent()) {
            PartitionRead read =
                PartitionRead.of(view, each, observation.atMs(), Optional.empty(), known);
            changes.add(state ->
                state.change(each.partition(), before -> read.withErrorsOf(each.report(), before)));
          }
        }
        if (!changes.isEmpty()) {
          shared.changeNow(state -> changes.forEach(change -> change.accept(state)));
        }
      }
    };
  }

  @Override
  public boolean insistsOn(TopicPartition partition) {
    return isUnsettled(shared.state(), partition);
  }

  /** A change of {@code cleanup.policy} repairs nothing. */
  static boolean isUnsettled(ClusterState state, TopicPartition partition) {
    return state
        .of(partition)
        .filter(own -> own.presence() == Presence.COMPACTED || !own.verdict().findings().isEmpty())
        .isPresent();
  }

  private static OptionalLong interrupted(ClusterState state, Request request) {
    Long sinceMs = state.unfinishedRuns.get(nameOf(request));
    return sinceMs == null ? OptionalLong.empty() : OptionalLong.of(sinceMs);
  }

  /** The state file stores it. */
  private static String nameOf(Request request) {
    PartitionSelection selection = request.scope().selection();
    return "topics="
        + selection.topicGlobs().stream().sorted().collect(Collectors.joining(","))
        + " partitions="
        + selection.partitions().stream().sorted().collect(Collectors.joining(","));
  }

  @Override
  public synchronized List<TopicPartition> choose(ClusterListing listing) throws IOException {
    if (!Objects.equals(listing.clusterId(), shared.state().clusterId())) {
      throw new IOException(
          "the brokers of --bootstrap-server belong to two clusters, %s and %s"
              .formatted(shared.state().clusterId(), listing.clusterId()));
    }
    resumedRunMs = interrupted(shared.state(), request);
    shared.changeNow(state -> state.unfinishedRuns.putIfAbsent(nameOf(request), startMs));
    choice = Choice.of(listing, shared.state(), request, resumedRunMs, startMs);
    overBudget.addAll(choice.overBudget());
    unsized =
        listing.selected().stream()
            .filter(each -> each.fetchBytes().isEmpty())
            .map(ListedPartition::name)
            .collect(Collectors.toSet());
    return choice.taken();
  }

  /** The first call comes after the coordinators' topics, which the budget does not count. */
  @Override
  public synchronized OptionalLong leftBytes(long fetchedBytes) {
    OptionalLong budgetBytes = request.limits().budgetBytes();
    if (choice.areSizesKnown() || budgetBytes.isEmpty()) {
      return OptionalLong.empty();
    }
    if (!isCounting) {
      isCounting = true;
      uncountedBytes = fetchedBytes;
    }
    long leftBytes = budgetBytes.getAsLong() - (fetchedBytes - uncountedBytes);
    isStopped |= leftBytes <= 0;
    return OptionalLong.of(leftBytes);
  }

  @Override
  public synchronized void outgrew(TopicPartition partition, long fetchedBytes) throws IOException {
    isStopped = true;
    if (fetchedBytes > request.limits().budgetBytes().orElseThrow()) {
      overBudget.add(partition);
    }
    FetchedSize size = new FetchedSize(fetchedBytes, false, startMs);
    shared.changeSoon(state -> state.change(partition, before -> before.with(size)));
  }

  @Override
  public synchronized void compared(List<Compared> part) throws IOException {
    Map<TopicPartition, PartitionRead> own = new HashMap<>();
    for (Compared each : part) {
      own.put(
          each.partition(),
          PartitionRead.of(
              view, each, startMs, shared.state().of(each.partition()), request.known()));
    }
    reads.putAll(own);
    List<Compared> results = List.copyOf(part);
    shared.changeSoon(state ->
        results.forEach(each ->
            state.change(
                each.partition(),
                before -> own.get(each.partition()).storedIn(sized(each, before), each.report()))));
  }

  private PartitionState sized(Compared result, PartitionState before) {
    if (!unsized.contains(result.partition())) {
      return before.with(FetchedSize.UNKNOWN);
    }
    return result
        .report()
        .filter(report -> result.described().unread().isEmpty())
        .map(report -> report.replicas().stream().mapToLong(ReplicaSummary::bytes).sum())
        .map(bytes -> before.with(new FetchedSize(bytes, true, startMs)))
        .orElse(before);
  }

  /** The muted fingerprints, with those of the lost markers that they stand for in the state. */
  public Set<String> knownWithAliases() {
    Set<String> all = new HashSet<>(request.known());
    shared.state().partitions.values().stream()
        .flatMap(each -> each.verdict().findings().stream())
        .filter(StoredAliases::areOfMarkers)
        .forEach(each -> all.addAll(StoredAliases.lastingOfMuted(each, request.known())));
    return all;
  }

  /** See {@link StoredOutcomes}. */
  public ComparisonReport withStoredOutcomes(ComparisonReport report) {
    return StoredOutcomes.addedTo(report, shared.state());
  }

  /**
   * Stores the end of the run.
   *
   * @param report of the whole run, which can have more findings than the reports of its parts
   */
  public synchronized Summaries finish(ComparisonReport report) throws IOException {
    long nowMs = clock.getAsLong();
    Map<TopicPartition, PartitionReport> reports = new HashMap<>();
    for (PartitionReport each : report.partitions()) {
      reports.put(new TopicPartition(each.topic(), each.number()), each);
    }
    shared.changeNow(state -> {
      reports.forEach((name, each) -> {
        if (reads.containsKey(name) && !each.findings().isEmpty()) {
          state.change(name, before -> reads.get(name).storedIn(before, Optional.of(each)));
        }
      });
      // Else a topic that may not be read would be first in every run, and use up its budget.
      for (TopicPartition name : isStopped ? List.<TopicPartition>of() : choice.taken()) {
        if (!reads.containsKey(name)) {
          state.change(
              name,
              before ->
                  before.verdict().triedAtMs() > startMs
                      ? before
                      : before.with(before.verdict().afterFailure(startMs)));
        }
      }
      state.unfinishedRuns.remove(nameOf(request));
    });
    Map<TopicPartition, Long> reportedAtMs = new HashMap<>();
    reports.keySet().stream()
        .filter(reads::containsKey)
        .forEach(name -> reportedAtMs.put(name, reads.get(name).described().describedAtMs()));
    StateSummary.Run run =
        new StateSummary.Run(
            startMs, reportedAtMs, resumedRunMs, List.copyOf(overBudget), choice.postponed());
    Scope scope = request.scope();
    List<StateSummary> both =
        Stream.of(false, true)
            .map(isWhole ->
                StateSummary.of(
                    shared.state(),
                    name -> isWhole || scope.takes(name),
                    scope,
                    request.limits().maxAgeMs(),
                    request.known(),
                    nowMs,
                    run))
            .toList();
    return new Summaries(both.get(0), both.get(1));
  }
}
