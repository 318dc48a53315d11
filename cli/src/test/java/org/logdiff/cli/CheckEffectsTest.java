package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** About a missed marker, {@code check} says of consumers what {@code txns} says. */
class CheckEffectsTest {
  @ParameterizedTest
  @CsvSource({
    "stuck-lso-gravestone-tv2-killed, true",
    "stuck-lso-aborted-gravestone-tv2-killed, true",
    "lost-abort-marker-gravestone-tv2-killed, false",
    "lost-commit-marker-gravestone-tv2-stopped, false"
  })
  void consumersAreStuckUntilALaterMarkerDecides(String sample, boolean isStuck) {
    String broker = "samples/captured/" + sample + "/kafka2";
    String checked = screen("check", broker);
    assertTrue(checked.contains("missed"), checked);
    assertFalse(checked.contains("No effect"), checked);
    assertEquals(isStuck, checked.contains("stuck"), checked);
    assertEquals(!isStuck, checked.contains("wrong outcome"), checked);
    String surveyed = screen("txns", broker, "-p", "foo-0");
    assertEquals(isStuck, surveyed.toLowerCase(Locale.ROOT).contains("stuck at"), surveyed);
  }

  private static String screen(String... arguments) {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, arguments);
    return test.out().replaceAll("\\s+", " ");
  }
}
