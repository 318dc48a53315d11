package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** What the comparison says about applications: on its first screen, and at the end of its plan. */
@Tag(Effort.SLOW)
class ApplicationsTest {
  private static final String STREAMS = "lost-in-streams-changelog";
  private static final String CHANGELOG = "carts-items-changelog-0";
  private static final String[] STATEMENTS = {"--away", "kafka2", "--no-unclean-election"};

  @TempDir Path cluster;

  /** Copies one partition of a sample's brokers under other names. */
  private void copy(String sample, String partition, String... names) throws IOException {
    for (Path broker : Samples.named(sample).brokers()) {
      Path logDir = Files.createDirectories(cluster.resolve(broker.getFileName().toString()));
      if (!Files.exists(logDir.resolve("meta.properties"))) {
        Files.copy(broker.resolve("meta.properties"), logDir.resolve("meta.properties"));
      }
      for (String name : names) {
        Files.createDirectory(logDir.resolve(name));
        try (Stream<Path> files = Files.list(broker.resolve(partition))) {
          for (Path file : files.toList()) {
            if (name.equals(partition) || !file.endsWith("partition.metadata")) {
              Files.copy(file, logDir.resolve(name).resolve(file.getFileName().toString()));
            }
          }
        }
      }
    }
  }

  private static String run(TestConsole test, Object path, String... options) {
    List<String> words = new ArrayList<>(List.of(path.toString()));
    words.addAll(List.of(options));
    Program.run(test.console, words.toArray(String[]::new));
    return test.out();
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> part + " is not in " + text);
    }
  }

  @Test
  void thePlanEndsWithTheApplicationsThatAWrongLeaderHasServed() {
    List<String> steps =
        run(TestConsole.pipe(), "samples/captured/" + STREAMS)
            .lines()
            .filter(line -> line.matches(" {2}\\d+\\. .*"))
            .map(line -> line.replaceFirst(" *\\d+\\. ", ""))
            .toList();
    assertEquals(
        List.of(
            "Check the consumer groups that are stored in __consumer_offsets-0.",
            "Have the Streams application carts restore its stores."),
        steps.subList(steps.size() - 2, steps.size()));
  }

  @ParameterizedTest
  @CsvSource({
    "carts-items-changelog-0, Have the Streams application carts-* restore its stores",
    "_schemas-0, Restart the Schema Registry instances that use _schemas"
  })
  void withoutTheMetadataLogTheStepStatesItsCondition(String partition, String title)
      throws IOException {
    copy("lost-tombstone", "foo-0", partition);
    assertHas(
        run(TestConsole.pipe(), cluster, STATEMENTS),
        title + ".\n     Do this only if a wrong replica has been the leader.");
    String undecided = run(TestConsole.pipe(), cluster);
    assertEquals(undecided.contains("--cannot-answer"), !undecided.contains(title), undecided);
  }

  @Test
  void theFirstScreenOfALargeIncidentHasTheTopicsAndPlanAddsTheOutageAndTheGravestEffect()
      throws IOException {
    for (String partition :
        List.of(
            "__cluster_metadata-0", "__consumer_offsets-0", "__transaction_state-0", CHANGELOG)) {
      copy(STREAMS, partition, partition);
    }
    copy(STREAMS, CHANGELOG, "a-0", "b-0", "b-1", "b-2", "c-0", "d-0");
    String screen = run(TestConsole.screen(), cluster, STATEMENTS);
    assertHas(screen.replaceAll("\\s+", " "), "transaction markers, such as", " b, ");
    String[] withPlan =
        Stream.concat(Stream.of(STATEMENTS), Stream.of("--plan")).toArray(String[]::new);
    assertHas(
        run(TestConsole.pipe(), cluster, withPlan),
        "was out of the ISR from 20",
        "gets no committed offset for foo-0");
    assertFalse(screen.contains("To mute"), screen);
  }

  @ParameterizedTest
  @CsvSource({"lost-group-offsets", STREAMS, "two-late-replicas", "behind", "unclean-election"})
  void theVerboseFormNeverRefersToItself(String sample) {
    String path = "samples/captured/" + sample;
    List<String> texts = new ArrayList<>(List.of(run(TestConsole.pipe(), path, "--verbose")));
    for (String command : List.of("risk", "check", "start", "txns", "usage")) {
      texts.add(run(TestConsole.pipe(), command, path, "--verbose"));
    }
    for (String text : texts) {
      assertFalse(text.matches("(?s).*(more with|see|Proof:) --verbose.*"), text);
    }
  }
}
