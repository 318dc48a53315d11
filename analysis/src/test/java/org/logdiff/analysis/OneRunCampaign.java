package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.words.PlanOutline;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.disk.EvidenceView;

/**
 * Compares each broken {@link RealLife life} once, with nothing but the log dirs, and carries that
 * plan out. The owner of the data answers truthfully, about each key, and in a second try only
 * about the sample.
 *
 * <pre>OneRunCampaign [eventful] FIRST_SEED COUNT</pre>
 *
 * <p>Exit status 1 if a plan does harm. A value that should exist may leave the log only after the
 * sample, and only if it is among the saved values.
 */
final class OneRunCampaign {
  private static final int SEEDS_SHOWN = 8;

  /** How the one plan ends. */
  enum End {
    /** Every replica serves exactly the keys that should exist, and nobody was asked anything. */
    REPAIRED,
    /** The same, after the owner has decided the keys. */
    REPAIRED_AFTER_ANSWER,
    /** The plan has no procedure, and leaves the repair to the owner. */
    LEFT_TO_OWNER,
    ASKS_ABOUT_THE_PAST,
    NOT_REPAIRED
  }

  final Map<End, List<Long>> ends = new EnumMap<>(End.class);
  final SortedMap<String, List<Long>> failures = new TreeMap<>();
  private int broken;
  private int withError;
  private int questions;

  private final OnlySaved afterSample = new OnlySaved();

  /** The keys that should exist, and whose values are only in the saved file afterwards. */
  private static final class OnlySaved {
    private int keys;
    private int lives;

    void add(int count) {
      keys += count;
      lives += count > 0 ? 1 : 0;
    }

    @Override
    public String toString() {
      return keys + " keys in " + lives + " lives";
    }
  }

  public static void main(String[] arguments) {
    int first = arguments[0].equals("eventful") ? 1 : 0;
    OneRunCampaign campaign =
        of(
            first == 1 ? RealLife::of : RealLife::ordinary,
            Long.parseLong(arguments[first]),
            Integer.parseInt(arguments[first + 1]));
    System.out.println(campaign);
    campaign.ends.forEach(OneRunCampaign::print);
    campaign.failures.forEach(OneRunCampaign::print);
    System.exit(campaign.failures.isEmpty() ? 0 : 1);
  }

  private static void print(Object kind, List<Long> seeds) {
    System.out.printf(
        "%6d %s; seeds %s%n", seeds.size(), kind, seeds.stream().limit(SEEDS_SHOWN).toList());
  }

  static OneRunCampaign of(LongFunction<RealLife> lives, long firstSeed, int count) {
    OneRunCampaign campaign = new OneRunCampaign();
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      try {
        campaign.add(lives.apply(seed), seed);
      } catch (RuntimeException e) {
        campaign.fail(Tally.THROWN + e + " at " + e.getStackTrace()[0], seed);
      }
    }
    return campaign;
  }

  private void add(RealLife life, long seed) {
    if (new HarmCheck(life.aftermath()).lacking().isEmpty()) {
      return;
    }
    broken++;
    ComparisonReport report = life.compare(Knowledge.NO_METADATA);
    withError +=
        report.partitions().stream()
                .flatMap(partition -> partition.findings().stream())
                .anyMatch(finding -> finding.severity() == Severity.ERROR)
            ? 1
            : 0;
    Plan plan = Comparison.resultOf(new EvidenceView(), report).plan();
    if (Stream.of(PlanOutline.of(plan.steps()), PlanOutline.inFull(plan.steps()))
        .flatMap(List::stream)
        .anyMatch(OneRunCampaign::hidesCondition)) {
      fail("a step depends on the answer, and its title does not say so", seed);
    }
    RepairCheck check = new RepairCheck(life, seed, Knowledge.NO_METADATA, plan);
    RepairCheck.Outcome outcome = check.carryOut(0, Operator.Mishap.NONE, null);
    outcome.problems().forEach(problem -> fail(problem, seed));
    ends.computeIfAbsent(endOf(plan, outcome), any -> new ArrayList<>()).add(seed);
    if (outcome.keysOnlySaved() > 0) {
      fail("a key that should exist is on no replica after a true answer", seed);
    }
    if (plan.actionsAndAlternatives().stream()
        .anyMatch(each -> each.type() == ClusterAction.ASK_ABOUT_KEYS)) {
      questions++;
      RepairCheck.Outcome sampled =
          check.carryOut(0, Operator.Mishap.OWNER_CHECKS_ONLY_SAMPLE, null);
      sampled.problems().forEach(problem -> fail(problem + ", after the sample", seed));
      afterSample.add(sampled.keysOnlySaved());
    }
  }

  private static boolean hidesCondition(PlanOutline.Line line) {
    List<Precondition> needed =
        line.step().actions().stream().flatMap(each -> each.preconditions().stream()).toList();
    if (needed.contains(Precondition.SOURCE_HAS_DECIDED_KEYS)) {
      return !line.title().matches("If the answer .*|After the answer.* (only if|up to) .*");
    }
    return line.step().phase() == Phase.REBUILD
        && needed.contains(Precondition.KEYS_DECIDED)
        && !line.title().contains("the answer");
  }

  private static End endOf(Plan plan, RepairCheck.Outcome outcome) {
    if (has(plan, ClusterAction.DECIDE)) {
      return End.ASKS_ABOUT_THE_PAST;
    }
    if (outcome.shouldAskedKeyExist() || has(plan, ClusterAction.CHOOSE_VALUES)) {
      return End.LEFT_TO_OWNER;
    }
    if (!outcome.doAllServeTheTruth()) {
      return End.NOT_REPAIRED;
    }
    return plan.steps().stream().anyMatch(step -> step.phase() == Phase.ASK_OWNERS)
        ? End.REPAIRED_AFTER_ANSWER
        : End.REPAIRED;
  }

  private static boolean has(Plan plan, ActionType type) {
    return plan.actions().stream().map(Action::type).anyMatch(type::equals);
  }

  private void fail(String kind, long seed) {
    failures.computeIfAbsent(kind, any -> new ArrayList<>()).add(seed);
  }

  int count(End end) {
    return ends.getOrDefault(end, List.of()).size();
  }

  double repairedShare() {
    return (double) (count(End.REPAIRED) + count(End.REPAIRED_AFTER_ANSWER)) / Math.max(1, broken);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d broken, %d with an error, %.1f %% repaired after one run; %d samples, after which %s"
            + " are only in the saved values",
        broken,
        withError,
        100 * repairedShare(),
        questions,
        afterSample);
  }
}
