package org.logdiff.cli.verify;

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
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** An unchanged report is verified however it was made, and an edited one is not. */
@Tag(Effort.SLOW)
class EditedReportTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String ABORT = "lost-abort-marker-tv2-killed";

  @TempDir Path folder;

  @Test
  void swappedBlameIsNamed() throws IOException {
    ObjectNode report = report(ABORT);
    swapBlame(report);
    assertSays(
        "/partitions/0/wrong: the report has [\"kafka1\",\"kafka3\"], but a new comparison gives"
            + " [\"kafka2\"]",
        verify(1, report, path(ABORT)));
    assertSays("calls kafka2 correct, and also blames it", verify(1, report));
  }

  @Test
  void aChangedSentenceIsQuoted() throws IOException {
    ObjectNode report = report(ABORT);
    ObjectNode finding = (ObjectNode) report.at("/partitions/0/findings/0");
    finding.put("summary", finding.get("summary").asString().replace("ABORT", "COMMIT"));
    String said = verify(1, report, path(ABORT));
    assertTrue(
        said.matches("(?s).*findings/0/summary: the report has .*COMMIT.*gives.*ABORT.*"), said);
    assertSays("Its wording was not checked", verify(0, ofAnotherBuild(report), path(ABORT)));
  }

  @Test
  void anExhibitsHeaderMustBeTheFilesInEveryBuild() throws IOException {
    ObjectNode report = report(ABORT);
    ((ObjectNode) report.at("/partitions/0/findings/0/exhibits/0/header")).put("producerId", 4711);
    assertSays("exhibits/0/header/producerId", verify(1, report, path(ABORT)));
    assertSays("exhibits/0/header/producerId", verify(1, ofAnotherBuild(report), path(ABORT)));
  }

  @ParameterizedTest
  @CsvSource({
    "/partitions/0/findings",
    "/partitions",
    "/partitions/0/wrong",
    "/partitions/0/replicas",
    "/partitions/0/findings/0/exhibits"
  })
  void claimingAnotherBuildDoesNotHideADeletion(String array) throws IOException {
    ObjectNode report = ofAnotherBuild(report(ABORT));
    ((ArrayNode) report.at(array)).removeAll();
    assertSays("this build judges the files differently", verify(3, report, path(ABORT)));
  }

  @Test
  void claimingAnotherBuildDoesNotAllowRebuildingACorrectReplica() throws IOException {
    ObjectNode report = ofAnotherBuild(report(ABORT));
    report.get("plan").findParents("effect").stream()
        .filter(action -> action.get("effect").asString().equals("destroys"))
        .forEach(action -> ((ObjectNode) action).put("broker", "kafka1"));
    assertSays("today's plan does not have the step", verify(3, report, path(ABORT)));
  }

  @Test
  void swappingTwoBrokersEverywhereIsNoRelocation() throws IOException {
    String swapped =
        report(ABORT)
            .toString()
            .replace("kafka1", "\0")
            .replace("kafka2", "kafka1")
            .replace("\0", "kafka2");
    assertSays("/replicas/0/name", verify(1, MAPPER.readTree(swapped), path(ABORT)));
  }

  @Test
  void aBrokerHasOneNameInTheWholeReport() throws IOException {
    ObjectNode report = report(ABORT);
    ((ObjectNode) report.at("/partitions/0/replicas/2")).put("name", "kafka3x");
    verify(1, report, path(ABORT));
  }

  @Test
  void aFieldThatOccursTwiceIsRefused() throws IOException {
    String twice =
        report(ABORT).toString().replace("\"wrong\":", "\"wrong\":[\"kafka1\"],\"wrong\":");
    Path file = Files.writeString(folder.resolve("twice.json"), twice);
    assertSays(
        "Duplicate Object property \"wrong\"",
        run(2, "verify-evidence", file.toString(), path(ABORT)));
  }

  @ParameterizedTest
  @CsvSource({
    "lost-tombstone-and-abort-zookeeper, --away 2 --no-unclean-election",
    "lost-tombstone, --config delete.retention.ms=1h --require-all-replicas --ignore-ids",
    "lost-group-offsets, --max-keys 1 --show-keys",
    "unclean-election, --cannot-answer",
    "lost-in-streams-changelog, --topic *changelog --memory 64m --threads 1"
  })
  void anUnchangedReportIsVerifiedWhateverItsOptions(String sample, String options)
      throws IOException {
    JsonNode report = reportOf(path(sample), options.split(" "));
    String said = verify(0, report, path(sample));
    assertSays("The report is verified.", said);
    assertSays("The report was made with --", said);
  }

  @Test
  void theDirectoriesMayBeMovedAndRenamed() throws IOException {
    Path moved = Files.createDirectory(folder.resolve("the incident"));
    Sample copy = Samples.named(ABORT).copyTo(moved);
    List<String> renamed = new ArrayList<>();
    for (String number : List.of("3", "1", "2")) {
      renamed.add(
          Files.move(copy.broker("kafka" + number), moved.resolve("host-" + number)).toString());
    }
    String said = verify(0, report(ABORT), renamed.toArray(String[]::new));
    assertSays("The report's replica kafka2 is host-2 here.", said);
    verify(0, reportOf(moved.toString()), path(ABORT));
  }

  @Test
  void aMissingBrokerLeavesTheReportUnverifiedAndAFurtherOneIsLeftOut() throws IOException {
    String[] two = {path(ABORT) + "/kafka1", path(ABORT) + "/kafka2"};
    assertSays("also those with node id 3", verify(2, report(ABORT), two));
    assertSays("made without node id 3", verify(0, reportOf(two[0], two[1]), path(ABORT)));
  }

  @Test
  void aReportOnPartitionDirectoriesIsVerifiedWithThem() throws IOException {
    String[] replicas = {path(ABORT) + "/kafka1/foo-0", path(ABORT) + "/kafka2/foo-0"};
    JsonNode report = reportOf(replicas[0], replicas[1]);
    verify(0, report, replicas);
    assertSays("made from partition directories", verify(2, report, path(ABORT)));
    assertSays("does not exist", verify(2, report, "nowhere"));
  }

  @Test
  void anEarlierReportOnTwoBrokersIsVerifiedWithAllThree() throws IOException {
    ObjectNode report = ofAnotherBuild(reportOf(path(ABORT) + "/kafka1", path(ABORT) + "/kafka2"));
    report.remove("request");
    assertSays("made without node id 3", verify(0, report, path(ABORT)));
  }

  @Test
  void aFileOfSettingsIsNeededAgain() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("topic.properties"), "log.cleaner.delete.retention.ms=7\n");
    String sample = "lost-tombstone-and-abort-zookeeper";
    JsonNode report = report(sample, "--config", file.toString());
    verify(0, report, path(sample));
    Path moved = Files.move(file, folder.resolve("moved.properties"));
    assertSays("give the same settings with --config", verify(2, report, path(sample)));
    verify(0, report, path(sample), "--config", moved.toString());
  }

  @Test
  void knownFindingsAreCounted() throws IOException {
    Path known = Files.writeString(folder.resolve("known.json"), report(ABORT).toString());
    ObjectNode report = report(ABORT, "--known", known.toString());
    assertSays("that its author has marked as known", verify(0, report, path(ABORT)));
    report.remove("request");
    assertSays("marked as known", verify(0, ofAnotherBuild(report), path(ABORT)));
  }

  @Test
  void aRedactedReportIsHeldToTheSameRules() throws IOException {
    String secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123").toString();
    ObjectNode report = report(ABORT, "--redact", secret, "--redact-topics");
    assertFalse(report.toString().contains("foo"));
    verify(0, report, path(ABORT), "--redact", secret);
    swapBlame(report);
    assertSays("/partitions/0/wrong", verify(1, report, path(ABORT), "--redact", secret));
  }

  @Test
  void theEvidenceOfOneFindingKeepsTheJudgementOfAll() throws IOException {
    String sample = path("two-late-replicas");
    JsonNode whole = reportOf(sample);
    JsonNode partition =
        whole
            .get("partitions")
            .valueStream()
            .filter(each -> each.get("findings").size() > 1)
            .findFirst()
            .orElseThrow();
    JsonNode finding = partition.at("/findings/1");
    JsonNode part = reportOf(sample, "--finding", finding.get("fingerprint").asString());
    assertEquals(1, part.get("partitions").size());
    assertEquals(List.of(finding), part.at("/partitions/0/findings").valueStream().toList());
    assertEquals(
        partition.get("findings").size() - 1,
        part.at("/partitions/0/findingsNotListed").intValue());
    for (String field : List.of("verdict", "wrong", "right", "remedy")) {
      assertEquals(partition.get(field), part.at("/partitions/0/" + field), field);
    }
    assertEquals(whole.get("plan"), part.get("plan"));
    assertSays("The report was made with --finding", verify(0, part, sample));
  }

  @Test
  void aChoiceOfNothingIsRefused() {
    assertSays("give one of them", run(2, path(ABORT), "--finding", "lost-abort-marker"));
    String file = folder.resolve("all.json").toString();
    assertSays(
        "no finding has this id",
        run(2, path("healthy"), "-p", "foo-0", "--finding", "lost-hope", "--json", file));
  }

  @Test
  void theMetadataVersionIsRecordedWhereTheFilesShowIt() throws IOException {
    assertEquals(
        "{\"featureLevel\":33,\"name\":\"4.4-IV2\"}",
        report(ABORT).get("metadataVersion").toString());
    assertTrue(report("lost-tombstone-and-abort-zookeeper").get("metadataVersion").isNull());
  }

  private static void swapBlame(JsonNode report) {
    ObjectNode partition = (ObjectNode) report.at("/partitions/0");
    partition.set("wrong", partition.replace("right", partition.get("wrong")));
  }

  private static ObjectNode ofAnotherBuild(ObjectNode report) {
    ((ObjectNode) report.get("tool")).put("build", "0123456789ab");
    return report;
  }

  private static void assertSays(String words, String said) {
    assertTrue(said.replaceAll("\\s+", " ").contains(words), said);
  }

  private static String path(String sample) {
    return "samples/captured/" + sample;
  }

  private static ObjectNode report(String sample, String... options) throws IOException {
    return reportOf(
        path(sample),
        Stream.concat(Stream.of("-p", "foo-0"), Stream.of(options)).toArray(String[]::new));
  }

  private static ObjectNode reportOf(String directory, String... more) throws IOException {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        Stream.concat(Stream.of(directory, "--json", "-"), Stream.of(more)).toArray(String[]::new));
    assertFalse(test.out().isEmpty(), test.err());
    return (ObjectNode) MAPPER.readTree(test.out());
  }

  private String verify(int status, JsonNode report, String... arguments) throws IOException {
    Path file = Files.writeString(folder.resolve("report.json"), report.toString());
    return run(
        status,
        Stream.concat(Stream.of("verify-evidence", file.toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private static String run(int status, String... arguments) {
    TestConsole test = new TestConsole();
    assertEquals(status, Program.run(test.console, arguments), () -> test.out() + test.err());
    return test.out() + test.err();
  }
}
