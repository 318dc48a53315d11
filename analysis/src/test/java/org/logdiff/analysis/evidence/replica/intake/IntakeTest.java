package org.logdiff.analysis.evidence.replica.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Evidence in the layouts and under the names in which people bring it gives the same findings. */
class IntakeTest {
  private static final Set<String> LOST = Set.of("foo-0 lost-tombstone on node 2");

  @TempDir Path temporary;

  private Sample sample;

  @BeforeEach
  void copySample() throws IOException {
    sample = Samples.named("lost-tombstone").copyTo(temporary.resolve("sample"));
  }

  private static ComparisonReport compare(Path... directories) {
    return Comparison.run(
        ComparisonRequest.builder()
            .brokers(Stream.of(directories).map(List::of).toList())
            .threads(1)
            .memoryBytes(1 << 20)
            .listedFindings(100)
            .build(),
        Progress.NONE);
  }

  private static Set<String> findings(ComparisonReport report) {
    return report.partitions().stream()
        .flatMap(partition ->
            partition.findings().stream()
                .map(finding ->
                    partition.partition()
                        + " "
                        + finding.kind().id()
                        + " on node "
                        + partition.replicas().stream()
                            .filter(replica -> replica.name().equals(finding.replica()))
                            .map(replica -> String.valueOf(replica.nodeId()))
                            .collect(Collectors.joining(","))))
        .collect(Collectors.toSet());
  }

  private void findsTheSame(Path... directories) {
    ComparisonReport report = compare(directories);
    assertEquals(List.of(), report.failures());
    assertEquals(LOST, findings(report), () -> report.notExamined().toString());
    assertTrue(report.notExamined().stream().noneMatch(NotExamined::leavesVerdictOpen));
  }

  private Path move(String broker, String to) throws IOException {
    Path target = temporary.resolve(to);
    Files.createDirectories(target.getParent());
    return Files.move(sample.broker(broker), target);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "all/kafka-%s",
        "all/pod%s/data-0/kafka-log%s",
        "all/broker-%s/var/lib/kafka/data",
        "all/%s/bitnami/kafka/data",
        "all/kafka-%s/kafka-0"
      })
  void layouts(String pattern) throws IOException {
    for (String id : List.of("1", "2", "3")) {
      move("kafka" + id, pattern.replace("%s", id));
    }
    findsTheSame(temporary.resolve("all"));
    try (Stream<Path> brokers = Files.list(temporary.resolve("all"))) {
      findsTheSame(brokers.sorted().toArray(Path[]::new));
    }
  }

  @Test
  void someTogetherAndOneByItself() throws IOException {
    move("kafka1", "all/a");
    move("kafka3", "all/b");
    findsTheSame(temporary.resolve("all"), sample.broker("kafka2"));
  }

  @ParameterizedTest
  @CsvSource({
    "foo-0 (copy),foo-0 (copy),foo-0 (copy)",
    "foo-0,foo-0.bak,foo-0",
    "foo-0-broker1,foo-0-broker2,foo-0-broker3",
    "broker1_foo-0,broker2_foo-0,broker3_foo-0",
    "Copy of foo-0,foo-0 - Copy,foo-0~",
    "foo-0-1,foo-0-2,foo-0-3",
    "foo-0,backup,foo-0",
  })
  void renamedPartitionDirectories(String first, String second, String third) throws IOException {
    rename("kafka1", first);
    rename("kafka2", second);
    rename("kafka3", third);
    findsTheSame(sample.broker("kafka1"), sample.broker("kafka2"), sample.broker("kafka3"));
  }

  private void rename(String broker, String name) throws IOException {
    Path directory = sample.broker(broker);
    Files.move(directory.resolve("foo-0"), directory.resolve("x"));
    Files.move(directory.resolve("x"), directory.resolve(name));
  }

  /** Copied out of their log dirs into one folder. */
  @ParameterizedTest
  @CsvSource({
    "foo-0-1,foo-0-2,foo-0-3",
    "foo-0-broker1,foo-0-broker2,foo-0-broker3",
    "1/foo-0,2/foo-0,3/foo-0",
    "foo-0,foo-0 (1),foo-0 (2)",
  })
  void partitionDirectoriesInOneFolder(String first, String second, String third)
      throws IOException {
    int id = 1;
    for (String name : List.of(first, second, third)) {
      Path to = temporary.resolve("all").resolve(name);
      Files.createDirectories(to.getParent());
      Files.move(sample.broker("kafka" + id++).resolve("foo-0"), to);
    }
    ComparisonReport report = compare(temporary.resolve("all"));
    assertEquals(List.of(), report.failures());
    assertEquals(
        Set.of("foo-0 lost-tombstone on node null"),
        findings(report),
        () -> report.notExamined().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {".txt", ".bak", "upper", " (1)"})
  void renamedSegments(String how) throws IOException {
    for (Path broker : sample.brokers()) {
      renameFiles(
          broker.resolve("foo-0"),
          name ->
              switch (how) {
                case "upper" -> name.toUpperCase(java.util.Locale.ROOT);
                case " (1)" -> name.replaceFirst("(\\.[a-z]+)$", " (1)$1");
                default -> name + how;
              });
    }
    findsTheSame(sample.brokers().toArray(Path[]::new));
  }

  private static void renameFiles(Path directory, UnaryOperator<String> rename) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.move(file, file.resolveSibling(rename.apply(file.getFileName().toString())));
      }
    }
  }

  /** What cannot be told leaves the verdict open, and the next step is named. */
  @Test
  void aDirectoryThatNothingTellsOf() throws IOException {
    Sample healthy = Samples.named("healthy").copyTo(temporary.resolve("healthy"));
    Path unknown = healthy.broker("kafka2").resolve("unknown");
    Files.createDirectory(unknown);
    Files.copy(
        sample.broker("kafka2").resolve("foo-0").resolve("00000000000000000000.log"),
        unknown.resolve("00000000000000000000.log"));
    ComparisonReport report = compare(healthy.brokers().toArray(Path[]::new));
    assertEquals(Verdict.UNDETERMINED, report.verdict());
    assertTrue(
        report
            .notExamined()
            .contains(
                new NotExamined(
                    null,
                    unknown.toString(),
                    "has segments, but it is not named like a partition directory, such as foo-0; rename a copy of it to TOPIC-PARTITION",
                    true)),
        () -> report.notExamined().toString());
  }
}
