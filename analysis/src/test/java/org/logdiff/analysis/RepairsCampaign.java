package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;

/**
 * Carries out the plans for many {@link RealLife lives}: each alternative undisturbed, and one of
 * them with a mishap. The seed chooses that, and what the comparison knows.
 *
 * <pre>RepairsCampaign FIRST_SEED COUNT [--no-shrinking]</pre>
 *
 * <p>Prints each kind of failure with its count, its first seeds and its shortest history. Exit
 * status 1 if any failed, except after a false statement of the operator, which no rule can make
 * harmless.
 */
final class RepairsCampaign {
  private static final int LIVES_PER_STEP = 5000;
  private static final int SEEDS_SHOWN = 6;
  private static final String FALSE_STATEMENT = ", after a false statement";
  private static final List<Operator.Mishap> MISHAPS =
      List.copyOf(EnumSet.range(Operator.Mishap.OTHER_CLUSTER, Operator.Mishap.COPYING_PUT_OFF));

  private final SortedMap<String, List<Long>> failures = new TreeMap<>();
  private int plans;
  private int decided;
  private int runs;

  public static void main(String[] arguments) {
    RepairsCampaign campaign = of(Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
    System.out.println(campaign);
    campaign.failures.forEach((kind, seeds) -> {
      System.out.printf(
          "%6d %s; seeds %s%n", seeds.size(), kind, seeds.stream().limit(SEEDS_SHOWN).toList());
      if (arguments.length == 2) {
        long seed = seeds.get(0);
        History shortest =
            Histories.shrink(
                RealLife.of(seed).history(),
                history ->
                    new RepairsCampaign()
                        .problems(new RealLife(history, seed), seed)
                        .contains(kind.replace(FALSE_STATEMENT, "")));
        System.out.println(
            "         seed " + seed + ", " + knowledge(seed) + ": " + shortest.text());
        System.out.println(
            "         "
                + new RepairCheck(new RealLife(shortest, seed), seed, knowledge(seed))
                    .plan()
                    .actions());
      }
    });
    System.exit(
        campaign.failures.keySet().stream().allMatch(kind -> kind.endsWith(FALSE_STATEMENT))
            ? 0
            : 1);
  }

  static RepairsCampaign of(long firstSeed, int count) {
    RepairsCampaign campaign = new RepairsCampaign();
    for (int done = 1; done <= count; done++) {
      long seed = firstSeed + done - 1;
      for (String problem : campaign.problems(RealLife.of(seed), seed)) {
        String kind =
            knowledge(seed) == Knowledge.ONE_FORGOTTEN ? problem + FALSE_STATEMENT : problem;
        campaign.failures.computeIfAbsent(kind, any -> new ArrayList<>()).add(seed);
      }
      if (done % LIVES_PER_STEP == 0) {
        System.out.println("up to seed " + seed + ": " + campaign);
      }
    }
    return campaign;
  }

  /** RealLife takes the seed's remainder by three for how far the metadata is trimmed. */
  static Knowledge knowledge(long seed) {
    return Knowledge.values()[(int) (seed / 3 % Knowledge.OF_SHORT_LIVES.size())];
  }

  /** That a healthy life gets no error is for {@link RealLivesCampaign} to judge. */
  private Set<String> problems(RealLife life, long seed) {
    Set<String> problems = new TreeSet<>();
    if (life.aftermath().truth().isHealthy()) {
      return problems;
    }
    try {
      RepairCheck check = new RepairCheck(life, seed, knowledge(seed));
      if (check.ways() > 0) {
        plans++;
        decided += check.isDecided() ? 1 : 0;
        runs += check.ways() + 1;
        for (int way = 0; way < check.ways(); way++) {
          problems.addAll(check.problems(way, Operator.Mishap.NONE, null));
        }
        Operator.Mishap mishap = MISHAPS.get((int) (seed / 9 % MISHAPS.size()));
        check.problems((int) (seed % check.ways()), mishap, null).stream()
            .filter(problem -> !problems.contains(problem))
            .forEach(problem -> problems.add(problem + ", with " + mishap));
      }
    } catch (RuntimeException e) {
      problems.add(
          "thrown: " + e.toString().replaceAll("\\d+", "N") + " at " + e.getStackTrace()[0]);
    }
    return problems;
  }

  SortedMap<String, List<Long>> failures() {
    return failures;
  }

  int decided() {
    return decided;
  }

  @Override
  public String toString() {
    return "%d plans, %d of them without a decision to make; carried out %d times; %d lives failed"
        .formatted(
            plans,
            decided,
            runs,
            failures.values().stream().flatMap(List::stream).distinct().count());
  }
}
