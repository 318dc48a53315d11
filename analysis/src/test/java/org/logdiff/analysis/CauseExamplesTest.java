package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Reading;
import org.logdiff.samples.Effort;

/**
 * Replays the example in each cause's Javadoc as a {@link WrittenCase}, and checks the rest of that
 * example. For a new cause, write the history, and the failure shows the rest.
 */
class CauseExamplesTest {
  private static final Path CAUSES =
      Path.of("src/main/java/org/logdiff/analysis/diagnosis/compare/diagnosis");

  static Stream<String> causes() throws IOException {
    try (Stream<Path> files = Files.walk(CAUSES)) {
      return files
          .filter(Files::isRegularFile)
          .map(CAUSES::relativize)
          .filter(file -> file.getNameCount() == 2)
          .map(file -> file.toString().replace(".java", ""))
          .filter(name ->
              source(name).contains(" implements Cause")
                  || source(name).contains(" implements OutcomeRule"))
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("causes")
  @Tag(Effort.SLOW)
  void theExampleIsTrue(String cause) {
    String source = source(cause);
    String listed = source("cause/KnownCauses") + source("outcome/OutcomeRules");
    assertTrue(
        listed.contains("new " + Path.of(cause).getFileName() + "("), "the cause is not listed");
    for (String part : List.of("<b>In the files:</b>", "<b>Ruled out</b>", "<pre>")) {
      assertTrue(source.contains(part), "the Javadoc lacks " + part);
    }
    String[] example = source.split("</?pre>")[1].replaceAll("(?m)^ \\* ?", "").split("\n\n", 2);

    assertEquals(example[example.length - 1].strip(), outcome(new WrittenCase(example[0])));
  }

  static String source(String name) {
    return assertDoesNotThrow(() -> Files.readString(CAUSES.resolve(name + ".java")));
  }

  static String outcome(WrittenCase example) {
    List<String> lines = new ArrayList<>();
    List<ReplicaState> replicas = example.aftermath().replicas();
    long endOffset = replicas.stream().mapToLong(ReplicaState::logEndOffset).max().orElseThrow();
    lines.add(row("offset", endOffset, Long::toString));
    replicas.forEach(replica ->
        lines.add(
            row(
                "kafka" + replica.nodeId(),
                replica.logEndOffset(),
                offset -> cell(replica, offset))));
    lines.add("");
    ComparisonReport report = example.compare();
    report.partitions().get(0).findings().stream()
        .map(CauseExamplesTest::withCauses)
        .distinct()
        .forEach(lines::add);
    lines.add("verdict: " + WrittenCase.verdict(report));
    return String.join("\n", lines);
  }

  private static String row(String head, long endOffset, LongFunction<String> cell) {
    return LongStream.range(0, endOffset)
        .mapToObj(cell)
        .map("%-7s"::formatted)
        .collect(Collectors.joining("", head + "   ", ""))
        .strip();
  }

  private static String cell(ReplicaState replica, long offset) {
    Stream<String> records =
        replica.records().stream()
            .filter(record -> record.offset() == offset)
            .map(record -> record.key() + "=" + (record.isTombstone() ? "-" : record.value()));
    Stream<String> markers =
        replica.batches().stream()
            .filter(batch -> batch.baseOffset() == offset)
            .flatMap(batch -> batch.marker().stream())
            .map(marker -> marker.outcome().name());
    return Stream.concat(records, markers).findFirst().orElse(".");
  }

  private static String withCauses(Finding finding) {
    return "finding: "
        + finding.kind().id()
        + on(finding.replica())
        + (finding.detail().key().hasTooFewOffsets() ? ", with too few gaps" : "")
        + finding.readings().stream()
            .map(cause -> "\n  cause: " + cause.kind().id() + on(cause.replica()) + event(cause))
            .distinct()
            .collect(Collectors.joining());
  }

  private static String event(Reading cause) {
    return cause.faults().isEmpty()
        ? ""
        : " (" + WrittenCase.inWords(cause.faults().get(0).event()) + ")";
  }

  private static String on(String replica) {
    return replica == null ? "" : " on " + replica;
  }
}
