package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first screen says when "correct" rests on a lack of traces in the files. */
class NamedAssumptionTest {
  @ParameterizedTest
  @CsvSource({"lost-tombstone-and-abort-zookeeper, true", "lost-tombstone, false"})
  void onlyWhereNoMetadataLogProvesIt(String sample, boolean isAssumed) {
    String dir = "samples/captured/" + sample + "/kafka";
    TestConsole test = TestConsole.screen();
    Program.run(test.console, new String[] {dir + 1, dir + 2, dir + 3, "-p", "foo-0"});
    String screen = test.out().replaceAll("\\s+", " ");

    assertTrue(screen.contains("are correct"), screen);
    assertEquals(
        isAssumed,
        screen.contains("assumes that a broker had no outage if its files show none"),
        screen);
  }
}
