package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;

/**
 * One {@link Event} happens between any two operations of a repair. If a run ends with status 0,
 * every replica has what the producers were told, and the settings and replica lists are as their
 * owners have left them. Otherwise the run says what is wrong, and no live value is lost.
 *
 * <p>{@code -Dlogdiff.repairs} sets the number of seeds, and {@code -Dlogdiff.seed} the first one.
 */
@Tag(Effort.SLOW)
class RepairLawTest {
  private static final int EVENTS_PER_SEED = 3;
  private static final Pattern READ =
      Pattern.compile("describe|exists|brokers|settings|log-dirs|fetch|producers|sleep");

  @TempDir Path directory;

  /**
   * For each event, the operations of an undisturbed repair before which it can happen. Most
   * operations only read, so they are grouped by the number of other operations before them.
   */
  private final Map<Event, Map<Long, List<Integer>>> chances = new EnumMap<>(Event.class);

  static IntStream seeds() {
    int first = Integer.getInteger("logdiff.seed", 0);
    return IntStream.range(first, first + Integer.getInteger("logdiff.repairs", Effort.of(4, 400)));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aRepairEndsWithTheTruthOrSaysWhatIsWrong(int seed) throws IOException {
    List<Executable> cases = new ArrayList<>(List.of(repairUndisturbed(seed)));
    Random random = Site.random(seed + (1L << 32));
    List<Event> events =
        chances.keySet().stream()
            .flatMap(event -> Collections.nCopies(event.weight, event).stream())
            .toList();
    for (int i = 0; i < EVENTS_PER_SEED; i++) {
      Event event = Disturbance.oneOf(events, random);
      List<Integer> group = Disturbance.oneOf(List.copyOf(chances.get(event).values()), random);
      cases.add(repair(seed, event, Disturbance.oneOf(group, random), random.nextLong()));
    }
    assertAll("seed " + seed + ", " + Site.of(seed), cases);
  }

  /** Few seeds are unlikely to draw these, in which all replicas can end up equally wrong. */
  @ParameterizedTest(name = "seed {0}, {1}")
  @CsvSource({"4, SOURCE_MISSES_TOMBSTONES", "7, LEADER_DIES_DURING_COPY"})
  void theLawHoldsIfTheEventTakesItsFirstChance(int seed, Event event) throws IOException {
    assertAll(Site.of(seed).toString(), repair(seed, event, 0, 0));
  }

  private Executable repairUndisturbed(int seed) throws IOException {
    try (StagedRepair repair = new StagedRepair(directory, seed)) {
      repair.beforeOperation = _ -> noteChances(repair);
      RepairJudge judge = new RepairJudge(repair);
      if (repair.asksFirst()) {
        judge.judge(repair.run(false));
      }
      Map<String, Map<Integer, Long>> servedBefore = repair.servedBytes();
      Host.Run run = repair.run(true);
      judge.judge(run);
      judge.expectEnd(run);
      judge.expectTwoFetchesSince(servedBefore);
      return judge.verdict("no event");
    }
  }

  private void noteChances(StagedRepair repair) {
    int operation = repair.operations.size() - 1;
    long group =
        repair.operations.stream()
            .limit(operation)
            .filter(each -> !READ.matcher(each).lookingAt())
            .count();
    for (Event event : Event.values()) {
      if (!Disturbance.targets(event, repair).isEmpty()) {
        chances
            .computeIfAbsent(event, _ -> new TreeMap<>())
            .computeIfAbsent(group, _ -> new ArrayList<>())
            .add(operation);
      }
    }
  }

  /** After a stop, the operator starts the brokers, and runs the same plan or a new one. */
  private Executable repair(int seed, Event event, int operation, long details) throws IOException {
    try (StagedRepair repair = new StagedRepair(directory, seed)) {
      Random random = new Random(details);
      Disturbance disturbance = new Disturbance(repair, event, operation, random);
      RepairJudge judge = new RepairJudge(repair);
      if (repair.asksFirst()) {
        judge.judge(repair.run(false));
      }
      Host.Run run = repair.run(true);
      judge.judge(run);
      boolean isPlanNew = false;
      // A plan that is made while a spare broker copies can need a further round.
      for (int retries = event.isHarmless ? 2 : 1; retries > 0 && run.status() != 0; retries--) {
        repair.startBrokers();
        if (!repair.topics.isEmpty() && (isPlanNew || random.nextBoolean())) {
          isPlanNew = true;
          repair.planAgain();
        }
        run = repair.run(true);
        judge.judge(run);
      }
      if (event.isHarmless) {
        judge.expectEnd(run);
      }
      assertTrue(disturbance.hasHappened(), "the repair has ended before " + event);
      return judge.verdict(disturbance.toString());
    }
  }
}
