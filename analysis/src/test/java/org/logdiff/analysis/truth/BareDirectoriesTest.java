package org.logdiff.analysis.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Reading;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Only the partition's own directories are given, as somebody sends them: no coordinator's log, no
 * cluster metadata, no checkpoints beside them. Less can be said then, but never nothing of a
 * broken replica, and nothing of a healthy one.
 */
@Tag(Effort.SLOW)
class BareDirectoriesTest {
  private static final String PARTITION = "foo-0";

  /** Samples in which only the cluster's metadata tells who is wrong: then a reading names it. */
  private static final String TOLD_BY_METADATA_ALONE = "vanished-abort";

  @TempDir Path temporary;

  static Stream<Sample> samples() {
    return Samples.all().stream().filter(BareDirectoriesTest::hasPartition);
  }

  private static boolean hasPartition(Sample sample) {
    return sample.brokers().stream().allMatch(b -> Files.isDirectory(b.resolve(PARTITION)));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void theSameReplicasAreAtFaultAndTheTruthIsAmongTheReadings(Sample sample) throws IOException {
    List<Finding> findings =
        new CapturedCase(sample.directory())
            .compare(partitionsOnly(sample)).partitions().stream()
                .flatMap(partition -> partition.findings().stream())
                .toList();
    List<ExpectedFinding> truth =
        SampleTruth.read(sample.truthJson()).stream()
            .filter(expected -> expected.partition().equals(PARTITION))
            .toList();
    Set<String> wrong =
        replicas(truth.stream().map(ExpectedFinding::replica).filter(Objects::nonNull));
    Set<String> blamed = replicas(findings.stream().map(Finding::replica).filter(Objects::nonNull));
    if (sample.name().startsWith(TOLD_BY_METADATA_ALONE)) {
      assertEquals(Set.of(), blamed);
      assertTrue(
          replicas(findings.stream().flatMap(BareDirectoriesTest::otherwiseAtFault))
              .containsAll(wrong));
    } else {
      assertEquals(wrong, blamed);
    }
    Set<String> kinds = new HashSet<>();
    for (Finding finding : findings) {
      kinds.add(finding.kind().id());
      finding.readings().forEach(reading -> kinds.add(reading.kind().id()));
    }
    assertTrue(
        truth.isEmpty() || truth.stream().map(ExpectedFinding::kind).anyMatch(kinds::contains),
        () -> truth + " is not among " + kinds);
  }

  /** Replicas that are at fault by another reading. */
  private static Stream<String> otherwiseAtFault(Finding finding) {
    return finding.readings().stream().map(Reading::replica).filter(Objects::nonNull);
  }

  private List<Path> partitionsOnly(Sample sample) throws IOException {
    Sample copy = sample.copyTo(temporary.resolve("copy"));
    List<Path> directories = new ArrayList<>();
    for (Path broker : copy.brokers()) {
      Path alone = Files.createDirectories(temporary.resolve(broker.getFileName()));
      directories.add(Files.move(broker.resolve(PARTITION), alone.resolve(PARTITION)));
    }
    return directories;
  }

  /** By the name of the broker's directory, which is what replicas without a node id go by. */
  private static Set<String> replicas(Stream<String> names) {
    Set<String> replicas = new TreeSet<>();
    names.map(name -> name.replace("/" + PARTITION, "")).forEach(replicas::add);
    return replicas;
  }
}
