package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * Consumers that waited at a stuck LSO may have missed tombstones, which no repair writes again.
 */
class StuckConsumersTest {
  @ParameterizedTest
  @CsvSource({"stuck-lso-tv2-killed, true", "lost-tombstone, false"})
  void thePlanHasThemRefillTheirStores(String sample, boolean hasStep) throws IOException {
    JsonNode plan = JsonRun.of(Samples.named(sample).directory(), "-p", "foo-0").at("/plan");

    assertEquals(hasStep, plan.findValuesAsString("type").contains("restore-stuck-consumers"));
  }
}
