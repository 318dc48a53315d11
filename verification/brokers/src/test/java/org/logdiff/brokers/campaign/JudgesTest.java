package org.logdiff.brokers.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.brokers.campaign.Recording.Fate;
import org.logdiff.brokers.campaign.Recording.View;
import org.logdiff.brokers.campaign.Recording.Write;

/** A campaign whose judges cannot fail would prove nothing. */
class JudgesTest {
  private static final String FOO = "foo-0";
  private static final Write COMMITTED = new Write("k", "good", 0, true, Fate.COMMITTED);
  private static final Map<String, View> VIEWS =
      Map.of(
          "right",
          new View(Map.of("k", "good"), Set.of(), false),
          "aborted",
          new View(Map.of("k", "bad"), Set.of(), false),
          "stuck",
          new View(Map.of("k", "good"), Set.of(), true),
          "empty",
          new View(Map.of(), Set.of(), false));

  /** An inconsistent verdict calls broker 1 correct and broker 2 wrong. */
  @ParameterizedTest
  @CsvSource({
    "right, right, consistent, SOUND_AND_CONSISTENT",
    "right, right, inconsistent, FALSE_ALARM",
    "right, aborted, consistent, DIFFERENCE_MISSED",
    "right, stuck, inconsistent, DIFFERENCE_REPORTED",
    "empty, right, inconsistent, WRONG_REPLICA_CALLED_CORRECT",
    "aborted, aborted, undetermined, SHARED_WRONG_OUTCOME_MISSED",
    "empty, empty, consistent, SHARED_LOSS_WITHOUT_TRACE"
  })
  void aComparison(String first, String second, String verdict, Outcome expected) {
    ComparisonJudge.Claim claim =
        new ComparisonJudge.Claim(
            verdict, verdict.equals("inconsistent"), List.of(), List.of(1), List.of(2));
    assertEquals(
        expected,
        new ComparisonJudge(recording(first, second), Set.of(), Map.of())
            .outcome(FOO, List.of(1, 2), true, claim));
  }

  /** Of two stuck replicas, either both are given, or only one. */
  @ParameterizedTest
  @CsvSource({
    "1, false, undetermined, MORE_FILES_ASKED_FOR",
    "1, false, consistent, SHARED_WRONG_OUTCOME_MISSED",
    "1, true, undetermined, SHARED_WRONG_OUTCOME_MISSED",
    "2, false, undetermined, SHARED_WRONG_OUTCOME_MISSED"
  })
  void doubtAboutStuckConsumersNeedsAReason(
      int given, boolean hasMetadata, String verdict, Outcome expected) {
    ComparisonJudge.Claim claim =
        new ComparisonJudge.Claim(verdict, false, List.of(), List.of(), List.of());

    assertEquals(
        expected,
        new ComparisonJudge(recording("stuck", "stuck"), Set.of(), Map.of())
            .outcome(FOO, List.of(1, 2).subList(0, given), hasMetadata, claim));
  }

  @Test
  void aStartThatDestroysCommittedRecordsNeedsMoreThanAWarning() {
    assertEquals(
        Outcome.DESTRUCTIVE_START_ALLOWED,
        StartJudge.outcome(List.of(COMMITTED), List.of("diverged-tail")));
    assertEquals(
        Outcome.DESTRUCTIVE_START_REFUSED,
        StartJudge.outcome(List.of(COMMITTED), List.of("start-loses-records")));
  }

  @ParameterizedTest
  @CsvSource({"right, right, REPAIRED", "right, empty, NOT_REPAIRED", "empty, empty, HARMED"})
  void aRepair(String first, String second, Outcome expected) {
    assertEquals(
        expected,
        Repair.outcome(
            recording("right", "empty"), FOO, recording(first, second).views().get(FOO)));
  }

  @ParameterizedTest
  @CsvSource({
    "abort-transaction, 0, WRONG_MARKER_ADVISED",
    "commit-transaction, 1, WRONG_MARKER_ADVISED",
    "abort-transaction, 1, RIGHT_MARKER_ADVISED"
  })
  void aMarkerByHand(String step, long offset, Outcome expected) {
    assertEquals(
        Optional.of(expected),
        new MarkerAdviceJudge(recording("stuck", "stuck")).outcome(step, FOO, offset));
  }

  @Test
  void aRecordingCanBeReadAgain(@TempDir Path directory) throws IOException {
    recording("right", "stuck").write(directory);
    assertEquals(recording("right", "stuck"), Recording.read(directory));
  }

  private static Recording recording(String first, String second) {
    return new Recording(
        "4.4.0",
        Map.of(FOO, List.of(COMMITTED, new Write("k", "bad", 1, true, Fate.ABORTED))),
        List.of(),
        Map.of(FOO, Map.of(1, VIEWS.get(first), 2, VIEWS.get(second))));
  }
}
