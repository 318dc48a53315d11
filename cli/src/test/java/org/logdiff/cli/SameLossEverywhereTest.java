package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** On every sample, {@code txns}, {@code key} and the shell name the losses of the comparison. */
@Tag(Effort.SLOW)
class SameLossEverywhereTest {
  private static final Set<String> OF_MARKERS =
      Set.of(
          "lost-abort-marker",
          "lost-commit-marker",
          "lost-end-marker",
          "marker-gone-before-catch-up");

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("org.logdiff.cli.OneScreenTest#samples")
  void txnsHasTheLostMarkersAndNoOthers(String sample) throws IOException {
    Set<String> expected = new TreeSet<>();
    for (PartitionReport partition : compared(sample)) {
      partition.findings().stream()
          .filter(each -> each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS)
          .forEach(each ->
              expected.add(
                  partition.partition() + " " + each.kind().id() + " " + each.producerId()));
      for (Finding finding : markers(partition)) {
        expected.add(
            partition.partition() + " " + finding.kind().id() + " " + finding.producerId());
        String producer = "--producer=" + finding.producerId();
        String text = run("txns", path(sample), producer);
        assertHas(text, FindingCertainty.summaryOf(finding));
        assertFalse(text.contains("none has different outcomes"), text);
        assertTrueOutcomes(sample, json("txns", path(sample), producer));
      }
    }
    Set<String> listed = new TreeSet<>();
    String broker = path(sample) + "/kafka";
    for (JsonNode lost : json("txns", broker + 1, broker + 2, broker + 3).get("lostMarkers")) {
      listed.add(
          lost.get("partition").asString()
              + " "
              + lost.get("finding").asString()
              + " "
              + lost.get("producerId"));
    }
    assertEquals(expected, listed);
  }

  /** No records whose marker was really lost are listed in a transaction of the other outcome. */
  private static void assertTrueOutcomes(String sample, JsonNode listing) throws IOException {
    for (JsonNode loss : LossRowsTest.losses(sample)) {
      String opposite =
          loss.get("kind").asString().equals("lost-commit-marker") ? "aborted" : "committed";
      for (JsonNode transaction : listing.get("transactions")) {
        for (JsonNode part : transaction.get("parts")) {
          if (part.get("partition").equals(loss.get("partition"))
              && part.at("/data/0").equals(loss.get("firstOffset"))) {
            assertNotEquals(opposite, transaction.get("outcome").asString(), transaction::toString);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("org.logdiff.cli.LossRowsTest#samplesWithLosses")
  void keyNamesAFindingForEachKeyThatDiffers(String sample) {
    for (PartitionReport partition : compared(sample)) {
      for (Finding finding : partition.findings()) {
        Stream<KeyEvidence> keys =
            Stream.concat(
                Stream.ofNullable(finding.key()),
                Stream.ofNullable(finding.detail().loss().keys())
                    .flatMap(each -> each.examples().stream()));
        if (finding.severity() == Severity.ERROR) {
          keys.forEach(key ->
              assertHas(
                  run(
                      "key",
                      KeyArgument.of(key.bytes()),
                      path(sample),
                      "-p",
                      partition.partition()),
                  FindingCertainty.summaryOf(finding)));
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("org.logdiff.cli.LossRowsTest#samplesWithLosses")
  void theShellNamesTheLostMarkerAlsoOnTheWrongReplica(String sample) {
    for (PartitionReport partition : compared(sample)) {
      String here = "cd " + partition.partition() + "; ";
      for (Finding finding : partition.findings()) {
        assertHas(run("shell", path(sample), "-c", here + "findings --all"), finding.kind().id());
      }
      for (Finding finding : markers(partition)) {
        assertHas(
            run("shell", path(sample), "-c", here + "txns"), FindingCertainty.summaryOf(finding));
        assertHas(
            run("shell", path(sample), "-c", here + "cd kafka2; txns"),
            FindingCertainty.summaryOf(finding));
      }
    }
  }

  @Test
  void aPartitionWithOneReplicaDoesNotHideTheLossInAnother() throws IOException {
    Path copy =
        Samples.named("lost-in-streams-changelog").copyTo(folder.resolve("copy")).directory();
    for (String broker : List.of("kafka1", "kafka3")) {
      Files.move(copy.resolve(broker + "/__consumer_offsets-0"), folder.resolve(broker));
    }
    String text = run("txns", copy.toString(), "--producer=1001", "--verbose");
    assertHas(text, "In carts-items-changelog-0, broker 2 missed the ABORT marker");
    assertHas(text, "__consumer_offsets-0: whether a replica has missed a marker is not decided");
  }

  @Test
  void redactionCoversTheLostMarkers() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "sixteen bytes or more");
    for (String form : List.of("--verbose", "--json=-")) {
      for (String filter : List.of("--aborted", "--transactional-id=payments")) {
        String text =
            run(
                "txns",
                path("lost-abort-marker-librdkafka"),
                filter,
                form,
                "--redact=" + secret,
                "--redact-topics");
        assertTrue(text.matches("(?s).*(missed the ABORT|lost-abort-marker\").*"), text);
        assertFalse(text.matches("(?s).*(payments|foo-0|kafka2).*"), text);
      }
    }
  }

  private static List<Finding> markers(PartitionReport partition) {
    return partition.findings().stream()
        .filter(each -> OF_MARKERS.contains(each.kind().id()))
        .toList();
  }

  private static List<PartitionReport> compared(String sample) {
    ComparisonRequest.Builder request = ComparisonRequest.builder().brokersByNodeId(true);
    Samples.named(sample).brokers().forEach(request::broker);
    return Comparison.run(request.build(), Progress.NONE).partitions();
  }

  /** Apart from capitals, and from the directory that follows a broker's first mention. */
  private static void assertHas(String text, String words) {
    assertTrue(
        text.replaceAll(" \\(kafka\\d\\)", "")
            .toLowerCase(Locale.ROOT)
            .contains(words.toLowerCase(Locale.ROOT)),
        words + "\n" + text);
  }

  private static String path(String sample) {
    return "samples/captured/" + sample;
  }

  private static JsonNode json(String... arguments) throws IOException {
    return new ObjectMapper()
        .readTree(
            run(Stream.concat(Stream.of(arguments), Stream.of("--json=-")).toArray(String[]::new)));
  }

  private static String run(String... arguments) {
    TestConsole test = TestConsole.pipe();
    // OneStandardLawTest says which of the two it must be.
    assertTrue(Program.run(test.console, arguments) <= 1, test::err);
    return test.out();
  }
}
