package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpectedFailureTest {
  @Test
  void eachExpectedFailureStillHappensAndIsExplained() throws IOException {
    String explanations =
        Files.readString(Path.of("src/test/resources/org/logdiff/analysis/known-faults.txt"));
    for (ExpectedFailure failure : ExpectedFailure.ALL) {
      RealLife life = RealLife.of(failure.seed());
      assertTrue(explanations.contains("\n" + failure.seed() + ":"), failure::toString);
      for (Knowledge knowledge : failure.knowledges()) {
        Tally tally = new Tally();
        tally.add(failure.seed(), life, knowledge);
        assertTrue(failure.removeFrom(knowledge, tally), failure + " is mended for " + knowledge);
        assertEquals(Map.of(), tally.failures);
      }
    }
  }
}
