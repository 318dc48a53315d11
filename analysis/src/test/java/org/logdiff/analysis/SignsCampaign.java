package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import org.logdiff.analysis.SignTrial.FirstCause;
import org.logdiff.analysis.SignTrial.Outcome;
import org.logdiff.analysis.SignTrial.Premise;
import org.logdiff.analysis.SignTrial.Sign;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;

/**
 * Counts what each {@link Sign} would do to the broken partitions that stay undecided, as a proof
 * and to rank the causes. The second form prints the signs in real log dirs.
 *
 * <pre>
 * SignsCampaign [eventful] FIRST_SEED COUNT [KNOWLEDGE [SIGN...]]
 * SignsCampaign files LOG_DIR...</pre>
 */
final class SignsCampaign {
  private static final int SEEDS_SHOWN = 6;
  private static final long MEMORY_BYTES = 16 << 20;
  private static final int LISTED_FINDINGS = 1000;

  /** What can happen in a life. */
  private enum Count {
    APPLIES,
    IS_RIGHT,
    IS_FALSE,
    AS_PROOF_DECIDES,
    AS_PROOF_CALLS_A_WRONG_REPLICA_CORRECT,
    AS_RANK_CORRECTS_THE_FIRST_CAUSE,
    AS_RANK_SPOILS_THE_FIRST_CAUSE
  }

  private final Map<FirstCause, List<Long>> undecided = new EnumMap<>(FirstCause.class);
  private final Map<FirstCause, List<Long>> undecidedIfFresh = new EnumMap<>(FirstCause.class);
  private final Map<String, Map<Count, List<Long>>> counts = new LinkedHashMap<>();

  private final List<Sign> signs;

  private SignsCampaign(List<Sign> signs) {
    this.signs = signs;
  }

  public static void main(String[] arguments) {
    if (arguments[0].equals("files")) {
      printSigns(Arrays.stream(arguments).skip(1).map(SignsCampaign::logDirs).toList());
      return;
    }
    int at = arguments[0].equals("eventful") ? 1 : 0;
    LongFunction<RealLife> lives = at == 1 ? RealLife::of : RealLife::withRandomWrites;
    long firstSeed = Long.parseLong(arguments[at]);
    Knowledge knowledge =
        arguments.length > at + 2
            ? Knowledge.valueOf(arguments[at + 2].toUpperCase(Locale.ROOT))
            : Knowledge.NO_METADATA;
    List<Sign> chosen =
        Arrays.stream(arguments)
            .skip(at + 3L)
            .map(name -> Sign.valueOf(name.toUpperCase(Locale.ROOT)))
            .toList();
    SignsCampaign campaign = new SignsCampaign(chosen.isEmpty() ? List.of(Sign.values()) : chosen);
    for (long seed = firstSeed; seed < firstSeed + Long.parseLong(arguments[at + 1]); seed++) {
      campaign.add(seed, lives.apply(seed), knowledge);
    }
    print("Undecided partitions, by their first cause", campaign.undecided);
    print("The same, with fresh delete horizons", campaign.undecidedIfFresh);
    campaign.counts.forEach(SignsCampaign::print);
  }

  private void add(long seed, RealLife life, Knowledge knowledge) {
    if (new HarmCheck(life.aftermath()).lacking().isEmpty()) {
      return;
    }
    SignTrial trial = new SignTrial(life, knowledge);
    if (!trial.isUndecided()) {
      return;
    }
    add(undecided, trial.firstCause(), seed);
    for (Sign sign : signs) {
      add(sign.name(), seed, trial, sign);
    }
    if (!signs.contains(Sign.DELETE_HORIZONS)) {
      return;
    }
    SignTrial.withFreshHorizons(life)
        .map(fresh -> new SignTrial(fresh, knowledge))
        .filter(SignTrial::isUndecided)
        .ifPresent(fresh -> {
          add(undecidedIfFresh, fresh.firstCause(), seed);
          add("FRESH_DELETE_HORIZONS", seed, fresh, Sign.DELETE_HORIZONS);
        });
  }

  private void add(String name, long seed, SignTrial trial, Sign sign) {
    Map<Count, List<Long>> seeds = counts.computeIfAbsent(name, any -> new EnumMap<>(Count.class));
    Outcome outcome = trial.outcome(sign).orElse(null);
    for (Count count : Count.values()) {
      List<Long> ofCount = seeds.computeIfAbsent(count, any -> new ArrayList<>());
      if (outcome != null && happens(count, trial.firstCause(), outcome)) {
        ofCount.add(seed);
      }
    }
  }

  private static boolean happens(Count count, FirstCause before, Outcome outcome) {
    return switch (count) {
      case APPLIES -> true;
      case IS_RIGHT -> outcome.isRight();
      case IS_FALSE -> !outcome.isRight();
      case AS_PROOF_DECIDES -> outcome.decides() && !outcome.trustsWrong();
      case AS_PROOF_CALLS_A_WRONG_REPLICA_CORRECT -> outcome.trustsWrong();
      case AS_RANK_CORRECTS_THE_FIRST_CAUSE ->
          before != FirstCause.TRUE && outcome.firstCause() == FirstCause.TRUE;
      case AS_RANK_SPOILS_THE_FIRST_CAUSE -> outcome.firstCause().compareTo(before) > 0;
    };
  }

  private static void add(Map<FirstCause, List<Long>> seeds, FirstCause cause, long seed) {
    seeds.computeIfAbsent(cause, any -> new ArrayList<>()).add(seed);
  }

  private static void print(String title, Map<?, List<Long>> seedsByKind) {
    System.out.println(title + ":");
    seedsByKind.forEach((kind, seeds) ->
        System.out.printf(
            "%6d %s; seeds %s%n", seeds.size(), kind, seeds.stream().limit(SEEDS_SHOWN).toList()));
  }

  private static List<Path> logDirs(String ofBroker) {
    return Arrays.stream(ofBroker.split(",", -1)).map(Path::of).toList();
  }

  /** Whether the topic has min.insync.replicas=2 is left to the reader. */
  private static void printSigns(List<List<Path>> brokers) {
    for (PartitionReport partition : compare(brokers, List.of(), Premise.NONE)) {
      if (partition.findings().stream().noneMatch(KindMeaning::asksWhoIsCorrect)) {
        continue;
      }
      Signs signs = Signs.of(partition);
      System.out.println(partition.partition() + ": " + answer(partition) + "; " + signs);
      Map<Sign, Premise> premises = new EnumMap<>(Sign.class);
      signs.onlyHolder().ifPresent(node -> premises.put(Sign.ONE_SIDED, Premise.away(node, false)));
      if (!signs.skipsEpoch()) {
        premises.put(Sign.NO_SKIPPED_EPOCH, Premise.CLEAN);
        signs
            .onlyHolder()
            .ifPresent(node ->
                premises.put(Sign.NO_SKIPPED_EPOCH_AND_ONE_SIDED, Premise.away(node, true)));
      }
      if (signs.leastRetentionMs() > 0) {
        premises.put(Sign.DELETE_HORIZONS, Premise.retention(signs.leastRetentionMs()));
      }
      premises.forEach((sign, premise) ->
          System.out.printf(
              "    by %s: %s%n",
              sign, answer(compare(brokers, List.of(partition.partition()), premise).get(0))));
    }
  }

  private static List<PartitionReport> compare(
      List<List<Path>> brokers, List<String> partitions, Premise premise) {
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(brokers)
            .partitions(partitions)
            .threads(1)
            .memoryBytes(MEMORY_BYTES)
            .listedFindings(LISTED_FINDINGS)
            .build()
            .with(premise.config(), false)
            .withStatement(premise.statement());
    return Comparison.run(request, Progress.NONE).partitions();
  }

  private static String answer(PartitionReport partition) {
    return "blamed " + SignTrial.blamed(partition) + ", correct " + Trust.of(partition).right();
  }
}
