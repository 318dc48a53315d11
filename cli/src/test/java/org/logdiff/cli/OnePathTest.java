package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The screen, --plan and the page show one path, which lacks nothing that the JSON has. */
class OnePathTest {
  private static final Pattern IN_TEXT = Pattern.compile("(?m)^  (\\d+\\. .*)[.:]$");
  private static final Pattern ON_PAGE =
      Pattern.compile("<li><details[^>]*><summary>(.*?)(\\. <small>.*?)?</summary>");
  private static final String BELOW = "If something goes wrong";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lost-tombstone",
        "lost-abort-marker-read-tv2-killed",
        "lost-commit-marker-tv0-stopped",
        "stuck-lso-gravestone-tv2-killed",
        "lost-group-offsets",
        "two-late-replicas",
        "diverged-tail",
        "last-surviving-marker",
        "tombstone-gone-before-catch-up"
      })
  @Tag(Effort.SLOW)
  void allViewsHaveTheSameStepsAndNothingIsDropped(String sample) throws IOException {
    Path page = folder.resolve("page.html");
    Path json = folder.resolve("report.json");
    String plan = run(sample, "--plan", "--report=" + page, "--json=" + json);
    List<String> titles = titlesIn(plan);
    JsonNode steps = new ObjectMapper().readTree(json.toFile()).at("/plan/steps");

    assertFalse(titles.isEmpty(), plan);
    assertEquals(steps.size(), titles.size(), plan);
    assertEquals(titles, titlesIn(run(sample)));
    assertEquals(titles, titlesOn(Files.readString(page)));
    titles.forEach(title -> assertTrue(("  " + title + ".").length() <= 80, title));

    String path = plain(plan.split(BELOW, -1)[0]);
    String whole = plain(plan);
    String verbose = plain(run(sample, "--verbose"));
    for (JsonNode step : steps) {
      for (JsonNode action : step.get("actions")) {
        texts(action, "instructions").forEach(text -> assertTrue(whole.contains(text), text));
        texts(action, "instructions")
            .filter(text -> text.contains("Check that"))
            .forEach(text -> assertTrue(path.contains(text), text));
        texts(action, "undo")
            .forEach(text -> assertTrue(whole.contains(text) && !path.contains(text), text));
      }
      for (JsonNode other : step.get("alternatives")) {
        texts(other, "instructions").forEach(text -> assertTrue(verbose.contains(text), text));
      }
    }
    assertEquals(
        steps.valueStream().filter(step -> !step.get("alternatives").isEmpty()).count(),
        plan.lines().filter(line -> line.contains("--verbose shows how to")).count());
  }

  @Test
  void aStoppedBrokerIsRebuiltInOneWay() {
    String plan = run("lost-tombstone", "--plan");
    assertTrue(plan.contains("mv foo-0"), plan);
    assertFalse(plan.contains("without-2.json") || plan.contains("--remedy-script"), plan);
    assertTrue(plan.indexOf("KAFKA-20734") > plan.indexOf(BELOW), plan);
    assertTrue(plan.contains("- Steps 1 and 3: If logdiff start reports a fault"), plan);
  }

  private static Stream<String> texts(JsonNode action, String field) {
    return action.path(field).valueStream().map(each -> plain(each.get("text").asString()));
  }

  private static List<String> titlesIn(String text) {
    return IN_TEXT.matcher(text).results().map(each -> plain(each.group(1))).toList();
  }

  private static List<String> titlesOn(String page) {
    List<String> titles = new ArrayList<>();
    ON_PAGE
        .matcher(page.substring(page.indexOf("class=\"plan\"")).replaceAll("</?span[^>]*>", ""))
        .results()
        .forEach(each -> titles.add(plain(titles.size() + 1 + ". " + each.group(1))));
    return titles;
  }

  /** Each view names a broker's directory at its first mention, and the JSON names only that. */
  private static String plain(String text) {
    return text.replaceAll(" \\(kafka\\d\\)", "")
        .replaceAll("kafka(\\d)", "broker $1")
        .replaceAll("Broker (\\d)", "broker $1")
        .replace("&#39;", "'")
        .replaceAll("\\s+", " ");
  }

  private static String run(String sample, String... options) {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        Stream.concat(Stream.of(Samples.named(sample).directory().toString()), Stream.of(options))
            .toArray(String[]::new));
    return test.out();
  }
}
