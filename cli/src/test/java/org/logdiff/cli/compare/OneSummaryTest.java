package org.logdiff.cli.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

/** The text, the HTML page and the JUnit file say the same about a partition. */
class OneSummaryTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lost-tombstone | consumers will see deleted keys again if broker 2 becomes the leader. Broker 2 was the leader after its outage, first at 2026-11-30 21:41:31 UTC. Wrong: broker 2 Correct: broker 1 and broker 3 Since: broker 2 was out of the ISR
          lost-abort-marker-read-tv2-killed | aborted records if broker 2 becomes the leader. Wrong data has already been read. Broker 2 was the leader after its outage, first at 2026-12-25 01:25:17 UTC. Wrong: broker 2
          unclean-election | would destroy committed records. Has the only copy of some records: broker 1 In doubt: broker 2 and broker 3 Correct: not known
          """)
  void eachFormHasTheConsequenceAndTheStatesOfTheReplicas(String sample, String expected)
      throws IOException {
    for (String form : forms(sample)) {
      assertTrue(words(form).contains(words(expected)), form);
    }
  }

  @Test
  void thePageNamesBrokersAsTheTextDoes() throws IOException {
    String page = forms("lost-abort-marker-tv2-killed").get(1);
    assertTrue(page.contains("broker 2 (kafka2) becomes the leader"), page);
    assertFalse(page.contains(". broker "), page);
  }

  private List<String> forms(String sample) throws IOException {
    TestConsole test = TestConsole.pipe();
    Path page = folder.resolve("report.html");
    Path junit = folder.resolve("junit.xml");
    assertEquals(
        1,
        Program.run(
            test.console,
            "samples/captured/" + sample,
            "-p",
            "foo-0",
            "--verbose",
            "--report",
            page.toString(),
            "--junit",
            junit.toString()));
    return List.of(test.out(), Files.readString(page), Files.readString(junit));
  }

  /** Drops the markup, the layout, and the directory that follows a broker's first mention. */
  private static String words(String form) {
    return form.replaceAll("<[^>]*>|:|\\(kafka\\d\\)", " ")
        .replaceAll("\\s+", " ")
        .toLowerCase(Locale.ROOT);
  }
}
