package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** People read "broker 2", and its directory once. Programs go on reading the stored names. */
class BrokerNamesTest {
  private static final String LOST = "samples/captured/lost-abort-marker-read-tv2-killed";
  private static final String ZOOKEEPER = "samples/captured/lost-tombstone-and-abort-zookeeper";

  @TempDir Path folder;

  private static String run(String words) {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, words.split(" "));
    assertEquals("", test.err());
    return test.out();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        LOST,
        "risk " + LOST,
        "check samples/captured/stuck-lso-tv2-killed/kafka2",
        "start " + LOST + "/kafka2 --beside " + LOST + "/kafka1 " + LOST + "/kafka3",
        "usage " + LOST + "/kafka2",
        "txns " + LOST + "/kafka2 -p foo-0",
        "txns " + LOST + " --transactional-id payments",
        "clean " + LOST + "/kafka2 -p foo-0",
      })
  void theTextHasTheIdAndTheJsonTheStoredName(String words) throws IOException {
    Path json = folder.resolve("report.json");
    String text = run(words + " --json " + json);
    assertTrue(text.contains("roker 2 (kafka2)"), text);
    assertEquals(1, Pattern.compile("(?<!/)kafka2").matcher(text).results().count(), text);
    String document = Files.readString(json);
    assertTrue(document.contains("\"kafka2\""), document);
    assertFalse(document.matches("(?s).*\"broker \\d\".*"), document);
  }

  @Test
  void metricsKeepTheStoredName() {
    assertTrue(run(LOST + " --metrics -").contains("replica=\"kafka2\""));
    assertTrue(run("usage " + LOST + "/kafka2 --metrics -").contains("broker=\"kafka2\""));
  }

  @Test
  void awayTakesTheStoredNameAndTheId() {
    String words = "%s/kafka1 %<s/kafka2 --no-unclean-election".formatted(ZOOKEEPER);
    String byId = run(words + " --away 2");
    assertNotEquals(run(words), byId);
    assertEquals(byId, run(words + " --away kafka2"));
  }

  /** Such a name must not be mistaken for the word in "data of the transaction". */
  @Test
  void aDirectoryThatIsCalledLikeAWord() throws IOException {
    List<Path> brokers =
        Samples.named(Path.of(LOST).getFileName().toString()).copyTo(folder).brokers();
    Path data = Files.move(brokers.get(1), folder.resolve("data"));
    String words = brokers.get(0) + " " + data + " " + brokers.get(2) + " -p foo-0";
    assertEquals(
        run("%s/kafka1 %<s/kafka2 %<s/kafka3 -p foo-0".formatted(LOST))
            .replace("(kafka2)", "(data)"),
        run(words));
    JsonNode report = new ObjectMapper().readTree(run(words + " --json -"));
    assertEquals("data", report.at("/partitions/0/wrong/0").asString());
  }

  @Test
  void withoutNodeIdsTheDirectoriesGiveTheNames() throws IOException {
    List<Path> brokers = Samples.named("lost-tombstone").copyTo(folder).brokers();
    for (Path broker : brokers) {
      Files.delete(broker.resolve("meta.properties"));
    }
    String text = run("%s %s %s -p foo-0".formatted(brokers.toArray()));
    assertTrue(text.contains("kafka2") && !text.contains("roker 2 (kafka2)"), text);
  }

  @Test
  void aRedactedReportHasNoDirectory() throws IOException {
    String words =
        LOST + " --redact " + Files.writeString(folder.resolve("secret"), "0123456789abcdef");
    String text = run(words);
    assertTrue(text.contains("Broker 2 is wrong") && !text.contains("kafka2"), text);
    assertTrue(run(words + " --json -").contains("\"replica\" : \"node-2\""));
  }
}
