package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the plan does while something is not known, on captures without their metadata log. */
class QuestionInPlanTest {
  private static final String VANISHED_ABORT = "vanished-abort-tv2-killed-cleaned";

  @TempDir Path folder;
  private final List<String> brokers = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"compare", "risk", "start"})
  @Tag(Effort.SLOW)
  void thePlanAsksAboutKeysOrElseHasACommandThatDecides(String command) throws IOException {
    copy(VANISHED_ABORT);
    String json = run(command, "--json", "-");
    List<JsonNode> asking = actions(json);
    int question = types(asking).indexOf("decide-keys");
    JsonNode aboutThePast =
        new ObjectMapper()
            .readTree(json).at("/plan/steps").findValues("alternatives").stream()
                .map(each -> each.path(each.size() - 1))
                .filter(each -> each.at("/type").asString().equals("decide"))
                .findFirst()
                .orElseThrow();

    assertTrue(question < types(asking).indexOf("write-for-consumers"));
    assertTrue(
        asking.subList(0, question).stream()
            // A start is needed under every answer.
            .filter(each -> !each.at("/type").asString().matches("move-leadership|catch-up"))
            .noneMatch(each -> each.at("/effect").asString().equals("destroys")));
    assertTrue(types(asking).stream().noneMatch(type -> type.startsWith("choose-")));

    List<String> printed = new ArrayList<>();
    aboutThePast
        .findValue("instructions")
        .findValues("commands")
        .forEach(all -> all.forEach(each -> printed.add(each.asString())));
    String last = printed.get(printed.size() - 1);
    assertTrue(last.startsWith("logdiff " + command) && last.endsWith(" --away BROKERS"), last);
    List<String> answer = List.of(last.replace("BROKERS", "2").split(" "));
    List<JsonNode> answered = actions(run(answer.subList(1, answer.size())));
    assertFalse(types(answered).contains("decide"));
    // Only broker 2 lacks the key, so no statement replaces the question about it.
    assertTrue(types(answered).contains("decide-keys"));
    assertEquals(
        List.of("kafka2"),
        answered.stream()
            .filter(each -> each.at("/type").asString().startsWith("rebuild-"))
            .map(each -> each.at("/broker").asString())
            .toList());
  }

  /** All brokers of the capture were shut down cleanly. */
  @Test
  void theAnsweredPlanStartsTheWrongReplicaLast() throws IOException {
    copy(VANISHED_ABORT);
    String screen = run("compare", "--away", "2");
    assertTrue(
        screen.matches(
            "(?s).*1\\. If the cluster is still down, start.*then broker 2, if unclean leader election is disabled\\.\n  2\\. .*"),
        screen);

    Files.delete(Path.of(brokers.get(0), ".kafka_cleanshutdown"));
    assertFalse(run("compare", "--away", "2").contains("still down"));
  }

  @Test
  void theScreenLeadsWithTheDifferenceAndAsksNothingAboutThePast() throws IOException {
    copy(VANISHED_ABORT);
    String screen = run("compare", "-k");

    assertTrue(
        screen.matches("(?s).*Brokers 1 and 3 have 1 extra key. .*whether the key should exist.*"),
        screen);
    assertFalse(
        screen.contains("--away") || screen.contains("--broker-logs") || screen.contains("correct"),
        screen);
  }

  @Test
  void theKeysOfASampleAreShownOnlyOnRequest() throws IOException {
    Samples.named("lost-tombstone-magic1-gzip")
        .brokers()
        .forEach(each -> brokers.add(each.toString()));
    String plan = run("compare", "-k", "--verbose");

    assertTrue(plan.matches("(?s).*should exist today:\\s+\"[^\"]+\" in topic .*"), plan);
    assertFalse(run("compare", "--verbose").contains("\" in topic "));
  }

  @Test
  void thePlanHasTheCommandForThePast() throws IOException {
    copy(VANISHED_ABORT);
    assertTrue(run("compare", "--plan").contains("--verbose shows how to decide by past outages"));
    String screen = run("compare", "--verbose");
    assertTrue(
        screen.contains(
            "logdiff compare " + String.join(" ", brokers) + " --verbose --away BROKERS"),
        screen);
    assertTrue(screen.contains("--cannot-answer"), screen);
  }

  @Test
  void answersWithOppositeResultsAreBothShownAndNeitherIsRecommended() throws IOException {
    copy(VANISHED_ABORT);
    String screen = run("compare", "--verbose").replaceAll(" \\(kafka\\d\\)", "");
    assertTrue(screen.contains("If the answers name just broker 2: broker 2 is wrong."), screen);
    assertTrue(
        screen.contains(
            "If the answers name just broker 1 and broker 3: broker 1 and broker 3 are wrong."),
        screen);
    assertFalse(screen.matches("(?s).*--away \\d.*"), screen);
  }

  @Test
  void aRebuildThatRestsOnAStatementSaysSoAndFirstExportsTheValues() throws IOException {
    copy(VANISHED_ABORT);
    String screen = run("compare", "--away", "2");
    assertTrue(
        screen.matches(
            "(?s).*Export the values of foo-0 on broker 2.*rebuild foo-0 on broker 2[^\n]*\n[^\n]*only if your statement is true.*"),
        screen);
    assertTrue(screen.contains("How sure: only as sure as your statement"), screen);

    String export =
        run("compare", "--away", "2", "--plan")
            .replaceAll("(?s).*logdiff (export \"[^\n]*) --out.*", "$1");
    String values =
        run(List.of(export.replace("\"${BROKER_LOG_DIR:?}\"", brokers.get(1)).split(" ")));
    Map<String, String> consumed = new TreeMap<>();
    Files.readAllLines(
            Samples.named(VANISHED_ABORT).directory().resolve("consume-kafka2-read_committed.tsv"))
        .forEach(line -> consumed.put(line.split("\t")[2], line.split("\t")[3]));
    consumed.values().removeIf("\\N"::equals);
    assertEquals(consumed.size(), values.lines().count(), values);
    consumed.values().forEach(value -> assertTrue(values.contains('"' + value + '"'), value));
  }

  @Test
  void theOwnersStillDecideTheKeysIfNobodyKnowsThePast() throws IOException {
    copy(VANISHED_ABORT);
    List<String> types = types(actions(run("compare", "--cannot-answer", "--json", "-")));
    assertTrue(types.containsAll(List.of("decide-keys", "write-keys")), types::toString);

    assertFalse(types.contains("decide"), types::toString);
  }

  @Test
  void anAnswerThatTheFilesContradictIsReplaced() throws IOException {
    copy(VANISHED_ABORT);
    String screen = run("compare", "--away=1", "--verbose");
    assertTrue(screen.contains(brokers.get(2) + " --verbose --away BROKERS"), screen);
    assertTrue(
        screen.contains(
            "contradict it: if it were true, nothing could explain why the replicas differ."),
        screen);
    assertFalse(screen.contains("--away=1"), screen);
  }

  @Test
  void aRedactedReportDoesNotRepeatThePaths() throws IOException {
    copy(VANISHED_ABORT);
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123");
    String plan = run("compare", "--redact", secret.toString(), "--verbose");
    assertTrue(plan.contains("logdiff DIR DIR... --away BROKERS"), plan);
    assertFalse(plan.contains(folder.toString()), plan);
  }

  @Test
  void aBrokerThatWouldTruncateIsNotStartedBeforeTheAnswer() throws IOException {
    copy("diverged-tail");
    List<String> asking = types(actions(run("compare", "--json", "-")));
    assertEquals("keep-stopped", asking.get(0));
    assertEquals("decide", asking.get(asking.size() - 1));
    assertFalse(asking.contains("start-broker"), asking::toString);
    assertTrue(
        types(actions(run("compare", "--cannot-answer", "--json", "-"))).contains("start-broker"));
    assertEquals(3, Program.run(new TestConsole().console, words("risk").toArray(String[]::new)));
  }

  @Test
  void aDeletedTopicIsSavedButNotCreatedBeforeTheAnswer() throws IOException {
    copy(VANISHED_ABORT);
    for (String broker : brokers) {
      Path deleted = Files.createDirectory(Path.of(broker, "gone-0." + "1".repeat(32) + "-delete"));
      String segment = "0".repeat(20) + ".log";
      Files.copy(
          Samples.named("not-compacted").broker("kafka1").resolve("foo-0").resolve(segment),
          deleted.resolve(segment));
    }
    List<String> asking = types(actions(run("start", "--json", "-")));
    assertTrue(asking.contains("save-discarded-directories"), asking::toString);
    assertTrue(
        asking.contains("decide-keys")
            && asking.indexOf("decide-keys") < asking.indexOf("recreate-topics"),
        asking::toString);
    List<String> answered = types(actions(run("start", "--away", "2", "--json", "-")));
    assertTrue(answered.contains("recreate-topics"), answered::toString);
  }

  @Test
  void aRefusedControllerIsReportedAtTheTop() throws IOException {
    copy(VANISHED_ABORT);
    FetchManifest.Note refusal =
        new FetchManifest.Note("__cluster_metadata", "the controller refused the request", false);
    Files.write(
        Path.of(brokers.get(0), FetchManifest.FILE_NAME),
        new FetchManifest(
                FetchManifest.VERSION,
                null,
                1,
                0,
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(refusal),
                null,
                null,
                null,
                List.of())
            .toJson());
    List<String> lines = run("compare").lines().toList();
    assertTrue(
        lines.get(1).contains("--bootstrap-controller gave no metadata log"), lines::toString);
    assertEquals(1, lines.stream().filter(line -> line.contains("refused the request")).count());
  }

  /** Broker 1 has the tail, and the description has no leader. */
  @Test
  void whatAStartTruncatesDependsOnWhoCanBeElected() throws IOException {
    copy("diverged-tail");
    String either = withEligible("1,2");
    assertTrue(either.contains("it keeps them if it starts first and is elected"), either);
    assertTrue(either.contains("Start broker 1, then broker 3, then broker 2"), either);
    assertTrue(either.indexOf("copy foo-0") < either.indexOf("Start broker 1, then"), either);
    assertTrue(
        withEligible("1").contains("it keeps them, because no other replica can be elected"));
    String others = withEligible("2,3");
    assertTrue(others.contains("truncates records that were never committed"), others);
    assertFalse(others.contains("still down"), others);
  }

  @Test
  void aWrongReplicaThatCanBeElectedStartsLast() throws IOException {
    copy("lost-tombstone");
    String screen = withEligible("2,3");
    assertTrue(screen.contains("Start broker 3, then broker 1, then broker 2"), screen);
  }

  @Test
  void recordsOfKafkasOwnTopicsAreNeverToBeProduced() throws IOException {
    copy("unclean-election");
    for (String broker : brokers) {
      Files.move(Path.of(broker, "foo-0"), Path.of(broker, "__consumer_offsets-7"));
    }
    String plan = run("compare", "-p", "__consumer_offsets-7", "--cannot-answer", "--plan");
    assertTrue(plan.contains("Export the records that are only on broker 1"), plan);
    assertTrue(plan.contains("Never produce records to __consumer_offsets"), plan);
    assertFalse(plan.matches("(?is).*(produce|write)( these)? again.*"), plan);
  }

  @Test
  void anUncleanElectionInOneTopicLeavesTheOthersToBeDecidedWithTopic() throws IOException {
    copy("diverged-tail");
    assertFalse(run("compare", "--plan").contains("select them with --topic"));
    assertFalse(run("compare").contains("Was there an unclean"));
    assertTrue(run("compare", "--plan").contains("Was there an unclean"));
    for (Path broker :
        Samples.named("unclean-election").copyTo(folder.resolve("other")).brokers()) {
      Path logDir = Path.of(brokers.get(0)).resolveSibling(broker.getFileName());
      Files.move(broker.resolve("foo-0"), logDir.resolve("bar-0"));
      Path checkpoint = logDir.resolve("replication-offset-checkpoint");
      List<String> lines = new ArrayList<>(Files.readAllLines(checkpoint));
      Files.readAllLines(broker.resolve(checkpoint.getFileName())).stream()
          .filter(line -> line.startsWith("foo 0"))
          .forEach(line -> lines.add(line.replace("foo", "bar")));
      lines.set(1, Integer.toString(lines.size() - 2));
      Files.write(checkpoint, lines);
      // A checkpoint that is much newer than the tail would decide foo-0.
      Files.setLastModifiedTime(checkpoint, FileTime.fromMillis(0));
    }
    String refused = run("compare", "--no-unclean-election", "--plan");

    assertTrue(
        refused.contains(
            "in bar-0, so --no-unclean-election is refused unless --topic selects only other topics"),
        refused);
    assertFalse(
        types(actions(run("compare", "--no-unclean-election", "--topic", "foo", "--json", "-")))
            .contains("decide"));
  }

  @Test
  void aDisputeThatTheCopyMayExplainSaysHowSureItIs() throws IOException {
    Sample copy = Samples.named("lost-tombstone-magic1-gzip").copyTo(folder.resolve("copy"));
    Path whole = copy.brokers().get(0);
    Path other = copy.brokers().get(2);
    try (Stream<Path> files = Files.list(other.resolve("foo-0"))) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().startsWith("00000000000000000005.")) {
          Files.delete(file);
        }
      }
    }

    String screen = run(List.of(whole.toString(), other.toString(), "--partition", "foo-0"));

    assertTrue(screen.contains("has 1 extra key"), screen);
    assertTrue(screen.contains("How sure: the copy alone does not prove a fault"), screen);
  }

  private String withEligible(String elr) throws IOException {
    Path description =
        Files.writeString(
            folder.resolve("topics.txt"),
            "\tTopic: foo\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: \tElr: "
                + elr
                + "\tLastKnownElr: \n");
    return run("compare", "--config", description.toString(), "--no-unclean-election")
        .replaceAll(" \\(kafka\\d\\)", "");
  }

  private void copy(String sample) throws IOException {
    Sample copy = Samples.named(sample).copyTo(folder.resolve("copy"));
    for (Path broker : copy.brokers()) {
      Files.move(broker.resolve("__cluster_metadata-0"), folder.resolve(broker.getFileName()));
      brokers.add(broker.toString());
    }
  }

  private List<String> words(String command, String... options) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(
        command.equals("start")
            ? List.of(brokers.get(1), "--beside", brokers.get(0), brokers.get(2))
            : brokers);
    words.addAll(List.of(options));
    return words;
  }

  private String run(String command, String... options) {
    return run(words(command, options));
  }

  private static String run(List<String> words) {
    TestConsole test = TestConsole.pipe();
    int status = Program.run(test.console, words.toArray(String[]::new));
    assertTrue(status != 2, test::err);
    return test.out();
  }

  private static List<JsonNode> actions(String json) throws IOException {
    List<JsonNode> actions = new ArrayList<>();
    new ObjectMapper()
        .readTree(json)
        .at("/plan/steps")
        .forEach(step -> step.at("/actions").forEach(actions::add));
    return actions;
  }

  private static List<String> types(List<JsonNode> actions) {
    return actions.stream().map(action -> action.at("/type").asString()).toList();
  }
}
