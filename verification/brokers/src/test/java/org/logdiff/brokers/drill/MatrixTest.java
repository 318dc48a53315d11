package org.logdiff.brokers.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MatrixTest {
  private static final List<Drill> USUAL =
      Setup.USUAL.stream().flatMap(name -> Matrix.of(Setup.named(name), 5, 1).stream()).toList();

  @Test
  void theUsualSetupsCoverEveryMishap() {
    assertEquals(
        Set.of(Mishaps.values()),
        USUAL.stream().map(drill -> drill.mishaps().get(0)).collect(Collectors.toSet()));
  }

  @Test
  void thePrintedNameOfADrillRunsItAgain() {
    USUAL.forEach(drill -> assertEquals(drill, Drill.named(drill.toString(), 99)));
  }

  @Test
  void theTableOfStepsNamesDrillsAsTheyPrintThemselvesAndTrialsThatExist() {
    DrilledSteps.drills().forEach(name -> assertEquals(name, Drill.named(name, 99).toString()));
    DrilledSteps.trials().forEach(name -> assertTrue(Trials.named(name).isPresent(), name));
  }

  @Test
  void aTrialThatHasNotRunHasLeftItsStepsOut() {
    assertEquals(List.of("raise-max-message-bytes"), DrilledSteps.leftOutBy("oversized-batch"));
  }

  @Test
  void theSeedDecidesThePairs() {
    assertEquals(pairs(1), pairs(1));
    assertNotEquals(pairs(1), pairs(2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4.4-zk/clean-stop",
        "3.3-tiered/clean-stop",
        "4.4/disk-dropped",
        "4.4/corrupt-batch+corrupt-batch",
        "4.4/flood",
        "4.4"
      })
  void anImpossibleDrillIsRefused(String name) {
    assertThrows(IllegalArgumentException.class, () -> Drill.named(name, 1));
  }

  private static List<List<Mishaps>> pairs(long seed) {
    return Matrix.pairs(Setup.named("4.4"), 5, seed).stream().map(Drill::mishaps).toList();
  }
}
