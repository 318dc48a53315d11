package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;

/** How the answers to many lives went with one {@link Knowledge}: the seeds of each kind. */
final class Tally {
  static final String THROWN = "thrown: ";

  final SortedMap<String, List<Long>> failures = new TreeMap<>();
  final SortedMap<String, List<Long>> deadEnds = new TreeMap<>();
  final SortedMap<String, List<Long>> inexact = new TreeMap<>();
  final HintCount hints = new HintCount();
  private long claims;
  private long keys;
  private long outages;
  private int lives;
  private int broken;
  private int subsets;

  void add(long seed, RealLife life, Knowledge knowledge) {
    HarmCheck truth = new HarmCheck(life.aftermath());
    ComparisonReport report = life.compare(knowledge);
    for (PartitionReport partition : report.partitions()) {
      KeyListCheck list = new KeyListCheck(life.aftermath());
      keys += list.mustBeListed().size();
      list.flaws(partition).forEach(kind -> add(inexact, kind, seed));
      hints.add(life.witnessed(), partition);
      claims += ClaimCheck.claims(partition);
      outages +=
          partition.findings().stream().mapToInt(each -> OutageCheck.outages(each).size()).sum();
      new OutageCheck(life.witnessed(), life.clocksAheadMs(knowledge))
          .flaws(partition)
          .forEach(kind ->
              add(
                  kind.startsWith(OutageCheck.Flaw.NO_REPLICA_THEN.name()) ? inexact : failures,
                  kind,
                  seed));
      for (String kind : new ClaimCheck(life.witnessed()).flaws(partition)) {
        add(kind.startsWith(ClaimCheck.Flaw.WRONG_OFFSET.name()) ? failures : inexact, kind, seed);
      }
    }
    lives++;
    broken += truth.lacking().isEmpty() ? 0 : 1;
    truth.kindsOfProblems(report).forEach(kind -> add(failures, kind, seed));
    new WithdrawalCheck(life).flaws(knowledge).forEach(kind -> add(failures, kind, seed));
    report.partitions().stream()
        .flatMap(partition -> DeadEnd.of(truth, partition).stream())
        .forEach(kind -> add(deadEnds, kind, seed));
  }

  /** Judges the plan for every subset of the log dirs, if the knowledge consists of those alone. */
  void addSubsets(long seed, RealLife life, Knowledge knowledge) {
    if (knowledge == Knowledge.METADATA || knowledge == Knowledge.NO_METADATA) {
      List<Set<String>> flaws = SubsetCheck.flaws(life, knowledge);
      subsets += flaws.size();
      flaws.stream().flatMap(Set::stream).distinct().forEach(kind -> add(failures, kind, seed));
    }
  }

  /** By the model or by logdiff: a campaign of hours goes on after it. */
  void addThrown(long seed, RuntimeException e) {
    add(failures, THROWN + e, seed);
  }

  private static void add(SortedMap<String, List<Long>> seeds, String kind, long seed) {
    seeds.computeIfAbsent(kind, any -> new ArrayList<>()).add(seed);
  }

  /** How often each kind of failure and of inexactness occurred. */
  SortedMap<String, Integer> counts() {
    SortedMap<String, Integer> counts = new TreeMap<>();
    failures.forEach((kind, seeds) -> counts.put(kind, seeds.size()));
    inexact.forEach((kind, seeds) -> counts.put(kind, seeds.size()));
    return counts;
  }

  int deadEndCount() {
    return deadEnds.values().stream().mapToInt(List::size).sum();
  }

  List<Long> failedSeeds() {
    return failures.values().stream().flatMap(List::stream).distinct().sorted().toList();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d lives, %d failed; %d broken, of these %d dead ends (%.1f %%); %d claims, %d outages and %d differing keys, %d inexact; %d subsets",
        lives,
        failedSeeds().size(),
        broken,
        deadEndCount(),
        100.0 * deadEndCount() / Math.max(1, broken),
        claims,
        outages,
        keys,
        inexact.values().stream().mapToInt(List::size).sum(),
        subsets);
  }
}
