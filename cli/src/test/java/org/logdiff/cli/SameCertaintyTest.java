package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.logdiff.cli.OldCluster.assertSays;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No format is surer than the screen, and the manual's queries also work on an old cluster. */
class SameCertaintyTest {
  @TempDir static Path folder;
  private static String screen;

  @BeforeAll
  static void compare() throws IOException {
    OldCluster cluster = new OldCluster(folder).with(OldCluster.PROBABLE_TOMBSTONE, "foo", 2);
    screen =
        cluster.screen(
            "--verbose",
            "--json",
            path("evidence.json"),
            "--incident",
            path("ticket.json"),
            "--markdown",
            path("summary.md"),
            "--junit",
            path("junit.xml"),
            "--report",
            path("page.html"));
    Program.run(
        TestConsole.pipe().console,
        "fleet",
        cluster.logDirs().getParent().toString(),
        "--out",
        path("rows"));
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "evidence.json",
        "ticket.json",
        "summary.md",
        "junit.xml",
        "page.html",
        "rows/clusters/old.jsonl"
      })
  void aProbableLossIsNotStatedAsAFact(String file) throws IOException {
    String text = Files.readString(folder.resolve(file));
    assertSays(screen, "is probably wrong", "probably, ");
    assertSays(text, file.endsWith(".md") ? "probably missed" : "probably, ");
    if (file.contains(".json")) {
      assertSays(
          text.replaceAll("\\s", ""),
          "\"certainty\":\"probable\"",
          "\"probablyWrong\":[\"kafka2\"]");
    }
  }

  @Test
  void theQueriesOfTheManualAnswerForProbableAndProvenLosses(@TempDir Path proven)
      throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v jq").start().waitFor() == 0, "needs jq");
    Program.run(
        TestConsole.pipe().console,
        "samples/captured/lost-abort-marker-read-tv2-killed",
        "--json",
        proven.resolve("evidence.json").toString(),
        "--incident",
        proven.resolve("ticket.json").toString());

    assertSays(
        answers(folder),
        "foo-0 error probable lost-",
        "kafka2 foo-0 (probably)",
        "\"brokerId\": 2, \"certainty\": \"probable\", \"count\": 1");
    assertSays(
        answers(proven),
        "foo-0 error proven lost-abort-marker",
        "kafka2 foo-0 foo-0",
        "has-read",
        "\"brokerId\": 2, \"certainty\": \"proven\", \"count\": 1, \"type\": \"abort\"");
  }

  private static String answers(Path documents) throws Exception {
    String queries =
        Pattern.compile("(?m)^ *jq [^'\\n]*'[^']*'.*")
            .matcher(
                Files.readString(Path.of("docs/reference/json.md"))
                    + Files.readString(Path.of("docs/07-browsing.md")))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining("\n"));
    Process shell =
        new ProcessBuilder("sh", "-ec", queries)
            .directory(documents.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor(), output);
    return output;
  }
}
