package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.Life;
import org.logdiff.analysis.model.OldCleanerBug;
import org.logdiff.analysis.model.Plant;
import org.logdiff.analysis.model.Planted;
import org.logdiff.analysis.model.Planting;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.TopicConfig;
import org.logdiff.analysis.report.ComparisonReport;

/** What is to hold for random histories of a kind. */
enum HistoryProperty {
  TELLS_JUST_THE_LOSSES_WITHOUT_TRANSACTIONS(HistoryOptions.small()),
  TELLS_JUST_THE_LOSSES_WITH_TRANSACTIONS(HistoryOptions.small().withTransactions()),
  TELLS_JUST_THE_LOSSES_WITH_CLUSTER_METADATA(HistoryOptions.small().withTransactions()),
  IS_SILENT_WHERE_NOTHING_NEEDED_IS_CLEANED(
      HistoryOptions.small().withTransactions().withoutLoss()),
  IS_SILENT_ON_REPLICAS_NEVER_AWAY(HistoryOptions.small().withTransactions().withoutOutages()),
  SAYS_THE_SAME_AT_HIGH_OFFSETS_WITH_OTHER_KEYS_AND_REPLICAS(
      HistoryOptions.small().withTransactions()),
  DOES_NO_HARM_WHERE_REPLICAS_ARE_MADE_ANEW(HistoryOptions.small().withLives(Life.MADE_ANEW)),
  DOES_NO_HARM_WHERE_REPLICAS_ARE_MADE_ANEW_WITH_CLUSTER_METADATA(
      HistoryOptions.small().withLives(Life.MADE_ANEW)),
  DOES_NO_HARM_AFTER_UNCLEAN_ELECTIONS(HistoryOptions.small().withLives(Life.UNCLEAN_ELECTIONS)),
  DOES_NO_HARM_AFTER_UNCLEAN_ELECTIONS_WITH_CLUSTER_METADATA(
      HistoryOptions.small().withLives(Life.UNCLEAN_ELECTIONS)),
  DOES_NO_HARM_AFTER_CLEAN_ELECTIONS(afterCleanElections()),
  DOES_NO_HARM_AFTER_CLEAN_ELECTIONS_WITH_CLUSTER_METADATA(afterCleanElections()),
  DOES_NO_HARM_IN_ALL_LIVES(inAllLives()),
  DOES_NO_HARM_IN_ALL_LIVES_WITH_CLUSTER_METADATA(inAllLives()),
  DOES_NO_HARM_ON_TWO_TO_FIVE_REPLICAS_WITH_CLUSTER_METADATA(inAllLives()),
  DOES_NO_HARM_ON_CHANGED_DISKS_WITH_CLUSTER_METADATA(
      HistoryOptions.small().withLives(Life.MADE_ANEW)),
  DOES_NO_HARM_AFTER_OLD_CLEANER_BUGS_WITH_CLUSTER_METADATA(
      HistoryOptions.small().withLives(Life.MADE_ANEW)),
  IS_SILENT_ON_REPLICAS_MADE_ANEW_WITHOUT_LOSS(
      HistoryOptions.small()
          .withLives(Life.MADE_ANEW, Life.CLOCKS_OFF, Life.PROPERTIES_FILES)
          .withoutLoss()),
  FINDS_THE_WITHHELD_TOMBSTONE(Plant.TOMBSTONE, HistoryOptions.small()),
  FINDS_THE_WITHHELD_ABORT(Plant.ABORT, HistoryOptions.small().withTransactions()),
  FINDS_THE_WITHHELD_COMMIT(Plant.COMMIT, HistoryOptions.small().withTransactions()),
  FINDS_THE_WITHHELD_LAST_COMMIT(Plant.LAST_COMMIT, HistoryOptions.small().withTransactions()),
  FINDS_THE_ABORT_GONE_BEFORE_CATCH_UP(
      Plant.ABORT_BEFORE_CATCH_UP, HistoryOptions.small().withTransactions()),
  FINDS_THE_COMMIT_GONE_BEFORE_CATCH_UP(
      Plant.COMMIT_BEFORE_CATCH_UP, HistoryOptions.small().withTransactions());

  private final HistoryOptions options;
  private final Optional<Plant> plant;

  HistoryProperty(HistoryOptions options) {
    this.options = options;
    this.plant = Optional.empty();
  }

  HistoryProperty(Plant plant, HistoryOptions options) {
    this.options = options.withoutOutages();
    this.plant = Optional.of(plant);
  }

  /** Those that need no applications; with them it is a {@link RealLife}. */
  private static EnumSet<Life> allLives() {
    return EnumSet.range(Life.MADE_ANEW, Life.PROPERTIES_FILES);
  }

  private static HistoryOptions inAllLives() {
    return HistoryOptions.small().withLives(allLives().toArray(Life[]::new));
  }

  private static HistoryOptions afterCleanElections() {
    return HistoryOptions.small()
        .withLives(
            allLives().stream()
                .filter(life -> life != Life.UNCLEAN_ELECTIONS)
                .toArray(Life[]::new));
  }

  /** Whether its histories have one loss each, and planting it costs several times a history. */
  boolean isPlanted() {
    return plant.isPresent();
  }

  /** Of these every other history is without transactions. */
  private boolean isJudgedByHarm() {
    return !options.lives().isEmpty();
  }

  private boolean hasClusterMetadata() {
    return name().endsWith("_WITH_CLUSTER_METADATA")
        || this == IS_SILENT_ON_REPLICAS_MADE_ANEW_WITHOUT_LOSS;
  }

  /**
   * Checks the histories of the seeds from the first one on.
   *
   * @return how many of each sort there were
   * @throws AssertionError for the first history for which it does not hold
   */
  SortedMap<String, Integer> check(long firstSeed, int count) {
    SortedMap<String, Integer> counts = new TreeMap<>();
    PlantedCheck answers = new PlantedCheck();
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      long each = seed;
      Histories.forEach(options(seed), seed, 1, history -> check(history, each, counts, answers));
    }
    counts.putAll(answers.counts());
    return counts;
  }

  /**
   * What is wrong with the answer to a written history. The seed chooses the cleaner's bug, and
   * what happens to a disk.
   */
  List<String> problemsOf(String history, long seed) {
    return problems(History.history(options(seed).config(), history), seed, new TreeMap<>());
  }

  /** What is planted is found in settled soil, and also where cleaners were still at work. */
  private HistoryOptions options(long seed) {
    if (this == DOES_NO_HARM_AFTER_OLD_CLEANER_BUGS_WITH_CLUSTER_METADATA) {
      return options
          .withTransactions()
          .withConfig(
              options
                  .config()
                  .withSegmentBytes(400)
                  .withKeysPerPass(3)
                  .withBug(OldCleanerBug.values()[(int) (seed % OldCleanerBug.values().length)]));
    }
    if (this == DOES_NO_HARM_ON_TWO_TO_FIVE_REPLICAS_WITH_CLUSTER_METADATA) {
      return (seed % 2 == 0 ? options : options.withTransactions())
          .withReplicas(List.of(2, 4, 5).get((int) (seed % 3)));
    }
    if (isJudgedByHarm()) {
      return seed % 2 == 0 ? options : options.withTransactions();
    }
    return plant.isPresent() && seed % 2 == 0 ? options.endingSettled() : options;
  }

  private void check(
      History history, long seed, SortedMap<String, Integer> counts, PlantedCheck answers) {
    List<String> problems = new ArrayList<>();
    if (plant.isPresent()) {
      Optional<Planted> planted = Planting.plant(history, plant.get(), seed);
      counts.merge(planted.isPresent() ? "planted" : "not planted", 1, Integer::sum);
      planted.ifPresent(p -> problems.addAll(problems(p, answers)));
    } else {
      problems.addAll(problems(history, seed, counts));
    }
    if (!problems.isEmpty()) {
      throw new AssertionError(String.join("\n", problems));
    }
  }

  private List<String> problems(Planted planted, PlantedCheck answers) {
    ComparisonReport report = HistoryCheck.compare(planted.aftermath());
    List<String> problems = HistoryCheck.problems(planted.aftermath(), report);
    if (plant.orElseThrow() != Plant.TOMBSTONE) {
      answers.check(planted, report).ifPresent(problems::add);
    }
    if (!problems.isEmpty()) {
      problems.add("planted: " + planted.history().text());
    }
    return problems;
  }

  private List<String> problems(History history, long seed, SortedMap<String, Integer> counts) {
    Aftermath aftermath = replay(history);
    DiskMishap mishap = new DiskMishap(seed);
    ComparisonReport report =
        hasClusterMetadata()
            ? ComparedHistory.compare(
                aftermath,
                logDirs -> {
                  NotedHistory.noted(history).apply(logDirs);
                  if (this == DOES_NO_HARM_ON_CHANGED_DISKS_WITH_CLUSTER_METADATA) {
                    mishap.apply(logDirs);
                  }
                })
            : HistoryCheck.compare(aftermath);
    if (isJudgedByHarm()) {
      HarmCheck harm = new HarmCheck(aftermath);
      mishap.replica().ifPresent(harm::alsoWrong);
      struckByBugs(history, aftermath).forEach(harm::alsoWrong);
      counts.merge(harm.answer(report), 1, Integer::sum);
      Optional<KnownLimit> limit = KnownLimit.of(aftermath, harm, report);
      if (limit.isPresent() && !aftermath.replicas().stream().allMatch(ReplicaState::inSync)) {
        counts.merge(limit.get().name(), 1, Integer::sum);
        return problems(KnownLimit.withAllReplicasBack(history), seed, new TreeMap<>());
      }
      return harm.problems(report).stream().map(problem -> problem + mishap).toList();
    }
    counts.merge(aftermath.truth().isHealthy() ? "healthy" : "with losses", 1, Integer::sum);
    return HistoryCheck.problems(aftermath, report, hasClusterMetadata());
  }

  private Aftermath replay(History history) {
    Aftermath aftermath = history.replay();
    return this == SAYS_THE_SAME_AT_HIGH_OFFSETS_WITH_OTHER_KEYS_AND_REPLICAS
        ? aftermath
            .shiftOffsets(1L << 33)
            .renameKeys(key -> "other-" + key)
            .permuteReplicas(permutation(aftermath))
        : aftermath;
  }

  /** Each node takes the place of the next. */
  private static int[] permutation(Aftermath aftermath) {
    int[] nodes = aftermath.replicas().stream().mapToInt(ReplicaState::nodeId).toArray();
    int[] rotated = new int[nodes.length];
    for (int i = 0; i < nodes.length; i++) {
      rotated[i] = nodes[(i + 1) % nodes.length];
    }
    return rotated;
  }

  /** The model's truth knows only what was never received. */
  private static List<String> struckByBugs(History history, Aftermath aftermath) {
    TopicConfig config = history.config();
    if (config.bugs().isEmpty()) {
      return List.of();
    }
    Aftermath fixed =
        new History(
                new TopicConfig(
                    config.deleteRetentionMs(),
                    config.minCompactionLagMs(),
                    config.segmentBytes(),
                    config.keysPerPass(),
                    config.producerIdExpirationMs(),
                    config.profile()),
                history.replicas(),
                history.events())
            .replay();
    return aftermath.replicas().stream()
        .filter(replica -> !replica.segments().equals(fixed.replica(replica.nodeId()).segments()))
        .map(replica -> "kafka" + replica.nodeId())
        .toList();
  }
}
