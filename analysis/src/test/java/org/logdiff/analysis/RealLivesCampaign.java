package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.OperatorStatement.Outage;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;

/**
 * Judges many {@link RealLife lives} with each {@link Knowledge}, or lays one on a disk:
 *
 * <pre>
 * RealLivesCampaign [eventful] FIRST_SEED COUNT [KNOWLEDGE...] [--no-shrinking | --shrink-dead-ends]
 * RealLivesCampaign [eventful] lay DIRECTORY KNOWLEDGE SEED [HISTORY]</pre>
 *
 * <p>The lives are {@linkplain RealLife#ordinary ordinary}. Eventful ones are short, and full of
 * rare events.
 *
 * <p>Prints each kind of failure, of inexact claim and of dead end with its count and first seeds,
 * and for the first two the shortest history of the first seed. Exit status 1 if any failed that is
 * no {@link ExpectedFailure}.
 */
final class RealLivesCampaign {
  private static final int LIVES_PER_STEP = 5000;
  private static final int SEEDS_SHOWN = 6;
  private static final int LIVES_PER_SUBSET_CHECK_IN_TESTS = 8;

  private final LongFunction<RealLife> lives;

  private final List<ExpectedFailure> expected;

  private RealLivesCampaign(LongFunction<RealLife> lives, List<ExpectedFailure> expected) {
    this.lives = lives;
    this.expected = expected;
  }

  public static void main(String[] arguments) throws IOException {
    if (arguments[0].equals("eventful")) {
      new RealLivesCampaign(RealLife::of, ExpectedFailure.ALL)
          .run(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else {
      new RealLivesCampaign(RealLife::ordinary, List.of()).run(arguments);
    }
  }

  private void run(String[] arguments) throws IOException {
    if (arguments[0].equals("lay")) {
      long seed = Long.parseLong(arguments[3]);
      RealLife life = lives.apply(seed);
      lay(
          arguments.length > 4
              ? life.with(History.history(life.history().config(), arguments[4]))
              : life,
          Path.of(arguments[1]),
          knowledge(arguments[2]));
      return;
    }
    List<String> options = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
    boolean shrinksFailures = !options.remove("--no-shrinking");
    boolean shrinksDeadEnds = options.remove("--shrink-dead-ends");
    Set<Knowledge> knowledges =
        options.isEmpty()
            ? EnumSet.allOf(Knowledge.class)
            : EnumSet.copyOf(options.stream().map(RealLivesCampaign::knowledge).toList());
    Map<Knowledge, Tally> tallies =
        judge(lives, Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]), knowledges, 1);
    tallies.forEach((knowledge, tally) -> {
      System.out.println("\n" + knowledge + ": " + tally);
      System.out.println("Probable offsets that were right: " + tally.hints);
      for (ExpectedFailure each : expected) {
        if (each.removeFrom(knowledge, tally)) {
          System.out.println("Expected: " + each.kind() + "; seed " + each.seed());
        }
      }
      System.out.println("Failures:");
      print(tally.failures, knowledge, shrinksFailures, RealLivesCampaign::fails);
      System.out.println("Inexact:");
      print(tally.inexact, knowledge, shrinksFailures, RealLivesCampaign::isInexact);
      System.out.println("Dead ends:");
      print(tally.deadEnds, knowledge, shrinksDeadEnds, RealLivesCampaign::isDeadEnd);
    });
    System.exit(
        tallies.entrySet().stream()
                .allMatch(each ->
                    each.getKey() == Knowledge.ONE_FORGOTTEN || each.getValue().failures.isEmpty())
            ? 0
            : 1);
  }

  private static Knowledge knowledge(String name) {
    return Knowledge.valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Of eventful lives. */
  static Map<Knowledge, Tally> judge(long firstSeed, int count, Set<Knowledge> knowledges) {
    return judge(RealLife::of, firstSeed, count, knowledges);
  }

  static Map<Knowledge, Tally> judge(
      LongFunction<RealLife> lives, long firstSeed, int count, Set<Knowledge> knowledges) {
    return judge(lives, firstSeed, count, knowledges, LIVES_PER_SUBSET_CHECK_IN_TESTS);
  }

  private static Map<Knowledge, Tally> judge(
      LongFunction<RealLife> lives,
      long firstSeed,
      int count,
      Set<Knowledge> knowledges,
      int livesPerSubsetCheck) {
    Map<Knowledge, Tally> tallies = new EnumMap<>(Knowledge.class);
    knowledges.forEach(knowledge -> tallies.put(knowledge, new Tally()));
    for (int done = 1; done <= count; done++) {
      long seed = firstSeed + done - 1;
      try {
        RealLife life = lives.apply(seed);
        tallies.forEach((knowledge, tally) -> tally.add(seed, life, knowledge));
        if (done % livesPerSubsetCheck == 0) {
          tallies.forEach((knowledge, tally) -> tally.addSubsets(seed, life, knowledge));
        }
      } catch (RuntimeException e) {
        tallies.values().forEach(tally -> tally.addThrown(seed, e));
      }
      if (done % LIVES_PER_STEP == 0) {
        tallies.forEach((knowledge, tally) ->
            System.out.printf(
                "up to seed %d, %s: %s; %s%n", seed, knowledge, tally, tally.counts()));
      }
    }
    return tallies;
  }

  private static boolean fails(String kind, Tally tally) {
    return tally.failures.containsKey(kind);
  }

  private static boolean isInexact(String kind, Tally tally) {
    return tally.inexact.containsKey(kind);
  }

  private static boolean isDeadEnd(String kind, Tally tally) {
    return tally.deadEnds.containsKey(kind);
  }

  private void print(
      SortedMap<String, List<Long>> seedsByKind,
      Knowledge knowledge,
      boolean shrinks,
      BiPredicate<String, Tally> isOfKind) {
    List<String> kinds = new ArrayList<>(seedsByKind.keySet());
    kinds.sort(Comparator.comparing(kind -> -seedsByKind.get(kind).size()));
    for (String kind : kinds) {
      List<Long> seeds = seedsByKind.get(kind);
      System.out.printf(
          "%6d %s; seeds %s%n", seeds.size(), kind, seeds.stream().limit(SEEDS_SHOWN).toList());
      if (shrinks && !kind.startsWith(Tally.THROWN)) {
        long seed = seeds.get(0);
        RealLife whole = lives.apply(seed);
        History shortest =
            Histories.shrink(
                whole.history(),
                history -> {
                  Tally tally = new Tally();
                  tally.add(seed, whole.with(history), knowledge);
                  tally.addSubsets(seed, whole.with(history), knowledge);
                  return isOfKind.test(kind, tally);
                });
        System.out.println("         seed " + seed + ": " + shortest.text());
      }
    }
  }

  private static void lay(RealLife life, Path directory, Knowledge knowledge) throws IOException {
    List<String> command = new ArrayList<>(List.of("bin/logdiff"));
    life.write(directory, knowledge).forEach(logDir -> command.add(logDir.toString()));
    command.add("--partition " + life.history().topic() + "-0");
    for (Map.Entry<String, String> log : life.textLogs(knowledge).entrySet()) {
      Path file = directory.resolve("logs").resolve(log.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, log.getValue());
    }
    if (!life.textLogs(knowledge).isEmpty()) {
      command.add("--broker-logs " + directory.resolve("logs"));
    }
    OperatorStatement statement = life.statement(knowledge);
    if (statement.hadNoUncleanElection()) {
      command.add("--no-unclean-election");
    }
    statement.outages().ifPresent(outages -> command.add("--away " + text(outages)));
    HarmCheck truth = new HarmCheck(life.aftermath());
    ComparisonReport report = life.compare(knowledge);
    System.out.println(life.history().text());
    System.out.println("in truth: " + life.aftermath().truth());
    System.out.println("lacking: " + truth.lacking() + ", sound: " + truth.sound());
    truth.problems(report).forEach(System.out::println);
    report.partitions().stream()
        .flatMap(partition -> new ClaimCheck(life.witnessed()).flaws(partition).stream())
        .forEach(System.out::println);
    report.partitions().stream()
        .flatMap(partition -> DeadEnd.of(truth, partition).stream())
        .forEach(kind -> System.out.println("dead end: " + kind));
    System.out.println(String.join(" ", command));
  }

  private static String text(List<Outage> outages) {
    return outages.isEmpty()
        ? "none"
        : String.join(" --away ", outages.stream().map(RealLivesCampaign::text).toList());
  }

  private static String text(Outage outage) {
    if (outage.fromMs() == Long.MIN_VALUE) {
      return outage.broker();
    }
    return outage.broker()
        + "="
        + Instant.ofEpochMilli(outage.fromMs())
        + ".."
        + (outage.untilMs() == Long.MAX_VALUE ? "" : Instant.ofEpochMilli(outage.untilMs()));
  }
}
