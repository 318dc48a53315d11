package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * No sentence and no script vouches for a replica that was not given. {@code SubsetCheck} has the
 * law for the plans.
 */
class UnseenReplicaLawTest {
  private static final String BOTH_WRONG = "two-late-replicas";

  private static final String LINE =
      "\tTopic: %s\tPartition: 0\tLeader: 1\tReplicas: %s\tIsr: %<s\n";

  @TempDir Path folder;

  static Stream<String> samples() {
    return Stream.concat(
            Stream.of(BOTH_WRONG, "lost-tombstone-and-abort-zookeeper"),
            Effort.oneIn(6, 0, Samples.names()).stream())
        .distinct()
        .filter(name -> Samples.named(name).brokers().size() == 3)
        .filter(name -> Files.exists(Samples.named(name).broker("kafka1").resolve("foo-0")));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void eachPairOfLogDirsLeavesTheThirdReplicaUnknown(String sample) throws IOException {
    for (int unseen = 1; unseen <= 3; unseen++) {

      Path script = folder.resolve(unseen + ".sh");
      String text =
          without(
              Samples.named(sample),
              unseen,
              "-p",
              "foo-0",
              "--plan",
              "--verbose",
              "--plan-script",
              script);

      String verdict = text.lines().findFirst().orElseThrow();
      assertTrue(
          verdict.contains("Broker " + unseen + " was not compared")
              || verdict.contains("There may be more replicas"),
          text);
      assertFalse(
          text.matches("(?is).*(broker|and) " + unseen + " (is|are) (correct|wrong).*"), text);
      assertFalse(
          text.matches("(?s).*(only it has|a value only on broker \\d[^,.]*\\.|Not affected:).*"),
          text);
      if (verdict.contains("not compared, and is the leader")) {
        assertFalse(text.contains("Not happening now"), text);
      }
      for (Matcher list = Pattern.compile("\"replicas\":\\[([\\d,]+)]").matcher(text);
          list.find(); ) {
        assertTrue(list.group(1).contains(Integer.toString(unseen)), text);
      }
      checkScript(Files.readString(script), unseen);
    }
  }

  /**
   * The third word of a row has the brokers that may lead, and a rebuild's fourth the assignment.
   */
  private static void checkScript(String script, int unseen) {
    Matcher step =
        Pattern.compile("(?s)' (move_leadership|rebuild\\w* \\d) <<'END-OF:ROWS'\n(.*?)END-OF:ROWS")
            .matcher(script);
    while (step.find()) {
      for (String row :
          step.group(2).lines().filter(line -> line.matches("\\S+ \\d+ [\\d,]+( .*)?")).toList()) {
        String[] words = row.split(" ", -1);
        assertFalse(words[2].contains(Integer.toString(unseen)), step.group());
        if (step.group(1).startsWith("rebuild") && words.length > 3 && words[3].contains(",")) {
          assertTrue(words[3].contains(Integer.toString(unseen)), step.group());
        }
      }
    }
  }

  @Test
  void twoWrongReplicasWaitForTheThirdUnlessItIsLost() throws IOException {
    Path script = folder.resolve("plan.sh");
    Path keys = folder.resolve("keys.jsonl");
    String text =
        without(
            Samples.named(BOTH_WRONG),
            1,
            "-p",
            "foo-0",
            "--plan-script",
            script,
            "--disputed-keys",
            keys);
    assertTrue(
        text.contains(
            "Broker 1 was not compared, and is the leader. The present effect is unknown"),
        text);
    assertTrue(
        text.contains("2. Compare again with broker 1; the repair of foo-0 depends on it."), text);
    assertFalse(text.contains("\n  3. "), text);
    assertTrue(Files.readString(script).contains("depends on it\n  task: ask-question"));
    assertTrue(Files.size(keys) > 0);

    String declined = without(Samples.named(BOTH_WRONG), 1, "-p", "foo-0", "--cannot-answer");
    assertTrue(
        declined.contains("resume compaction") && !declined.contains("depends on it"), declined);
  }

  @Test
  void aKeyThatOnlyOneGivenReplicaLacksWaitsForTheThirdOrForItsOwner() {
    Sample sample = Samples.named("lost-tombstone");
    String text = without(sample, 3, "-p", "foo-0", "--deleted-keys", "-");
    assertTrue(text.contains("\tprobably-deleted") && !text.contains("\tdeleted"), text);

    text = without(sample, 3, "-p", "foo-0");
    assertTrue(text.contains("Compare again with broker 3; the repair of foo-0 depends"), text);
    // All brokers are stopped.
    assertFalse(text.contains("Pause compaction") || text.contains("ebuild foo-0"), text);

    text = without(sample, 3, "-p", "foo-0", "--cannot-answer");
    assertTrue(
        text.matches("(?s).*whether the key should exist.*rebuild foo-0 on broker 2.*"), text);
  }

  @Test
  void aRepairFromOneSourceWaitsForTheThirdUnlessItIsLost() {
    Sample sample = Samples.named("lost-abort-marker-tv2-killed");
    String text = without(sample, 3, "-p", "foo-0");
    assertTrue(text.contains("Compare again with broker 3; the repair of foo-0 depends"), text);
    text = without(sample, 3, "-p", "foo-0", "--plan", "--cannot-answer");
    assertTrue(text.contains("Start brokers 1 and 3, and let broker 1 lead foo-0"), text);
    assertTrue(text.contains("Rebuild foo-0 on broker 2"), text);
  }

  @Test
  void aBrokerThatOnlyAnUncomparedPartitionLacksIsNamed() throws IOException {
    Sample sample =
        Samples.named("lost-tombstone-and-abort-zookeeper").copyTo(folder.resolve("copy"));
    Files.createFile(
        Files.createDirectory(sample.broker("kafka1").resolve("solo-0"))
            .resolve("0".repeat(20) + ".log"));

    Path topics =
        Files.writeString(
            folder.resolve("topics.txt"),
            LINE.formatted("foo", "1,2,3") + LINE.formatted("solo", "1,4,5"));
    String text = without(sample, 2, "--config", topics);
    assertTrue(text.contains("Brokers 2, 4 and 5 were not compared"), text);
  }

  @Test
  void aPartitionWithAllItsReplicasIsRepairedWhileAnotherWaits() throws IOException {
    Sample sample =
        Samples.named("lost-tombstone-and-abort-zookeeper").copyTo(folder.resolve("copy"));
    for (Path logDir : sample.brokers()) {
      Path twin = Files.createDirectory(logDir.resolve("twin-0"));
      try (Stream<Path> files = Files.list(logDir.resolve("foo-0"))) {
        for (Path file : files.filter(each -> !each.endsWith("partition.metadata")).toList()) {
          Files.copy(file, twin.resolve(file.getFileName()));
        }
      }
      Files.delete(logDir.resolve(".kafka_cleanshutdown"));
    }
    Path topics =
        Files.writeString(
            folder.resolve("topics.txt"),
            LINE.formatted("foo", "1,2,3") + LINE.formatted("twin", "1,2"));
    Path keys = folder.resolve("keys.jsonl");
    String text =
        without(sample, 3, "-t", "foo", "-t", "twin", "--config", topics, "--disputed-keys", keys);
    assertTrue(
        text.matches(
            "(?s).*with broker 3; the repair of foo-0 depends on it.*should exist.*After the answer, rebuild twin-0 on.*"),
        text);
    String saved = Files.readString(keys);
    assertTrue(saved.contains("twin") && !saved.contains("foo"), saved);
  }

  private static String without(Sample sample, int unseen, Object... options) {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        Stream.concat(
                sample.brokers().stream().filter(logDir -> !logDir.endsWith("kafka" + unseen)),
                Stream.of(options))
            .map(Object::toString)
            .toArray(String[]::new));
    return test.out() + test.err();
  }
}
