package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Every broker of every captured sample, all of its partitions and at every level: what one replica
 * shows of the sample's truth by itself, and nothing else.
 */
@Tag(Effort.SLOW)
class CapturedChecksTest {
  static List<Sample> someSamples() {
    return Effort.oneIn(3, 1, Samples.all());
  }

  static Stream<Sample> samples() {
    return Samples.all().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void saysWhatOneReplicaShowsOfTheTruthAndNothingElse(Sample sample) throws IOException {
    Path[] brokers = sample.brokers().toArray(Path[]::new);
    for (CheckLevel level : CheckLevel.values()) {
      // Files that a broker was about to delete when it stopped are no part of any truth.
      List<String> lines =
          CheckedPaths.lines(CheckedPaths.report(level, brokers)).stream()
              .filter(line -> !line.endsWith(" leftover-files"))
              .sorted()
              .toList();
      assertEquals(expected(sample), lines);
    }
  }

  @ParameterizedTest
  @MethodSource("someSamples")
  void saysTheSameWithSeveralThreads(Sample sample) {
    List<List<Path>> brokers = sample.brokers().stream().map(List::of).toList();
    for (CheckLevel level : CheckLevel.values()) {
      assertEquals(
          CheckedPaths.report(1, level, GivenConfig.NONE, brokers),
          CheckedPaths.report(4, level, GivenConfig.NONE, brokers));
    }
  }

  private static List<String> expected(Sample sample) throws IOException {
    JsonNode truth = new ObjectMapper().readTree(sample.truthJson().toFile());
    List<String> expected = new ArrayList<>();
    for (JsonNode finding : truth.required("findings")) {
      if (finding.required("kind").asString().equals("marker-lost-on-all-replicas")) {
        for (Path broker : sample.brokers()) {
          expected.add(
              "%s %s marker-lost-on-all-replicas %d of %d"
                  .formatted(
                      broker.getFileName(),
                      finding.required("partition").asString(),
                      finding.required("offset").asLong(),
                      producerId(truth, finding)));
        }
      }
      String kind = shownBy(sample.name());
      if (kind != null && finding.required("kind").asString().endsWith("-marker")) {
        boolean isHanging = kind.equals("hanging-transaction");
        expected.add(
            "kafka%d %s %s %d of %d"
                .formatted(
                    finding.required("broker").asInt(),
                    finding.required("partition").asString(),
                    kind,
                    finding.required(isHanging ? "firstOffset" : "offset").asLong(),
                    producerId(truth, finding)));
      }
    }
    return expected.stream().sorted().toList();
  }

  private static long producerId(JsonNode truth, JsonNode finding) {
    JsonNode firstOffset = finding.required(finding.has("firstOffset") ? "firstOffset" : "offset");
    for (JsonNode transaction : truth.required("transactions")) {
      if (transaction.required("firstOffset").equals(firstOffset)
          && transaction.required("partition").equals(finding.required("partition"))) {
        return transaction.required("producerId").asLong();
      }
    }
    throw new IllegalArgumentException("no transaction of " + finding);
  }

  /**
   * What kind of finding one replica gives. Under the older protocol the two transactions of the
   * producer look like one. Once the replica's own cleaner has removed data that it took for
   * aborted, nothing is left to see.
   */
  private static String shownBy(String name) {
    if (List.of("lost-group-offsets", "two-late-replicas").contains(name)) {
      return "hanging-transaction";
    }
    boolean isGravestone = name.contains("-gravestone-");
    if (name.startsWith("stuck-lso")) {
      return isGravestone ? "lost-end-marker" : "hanging-transaction";
    }
    boolean isDataGone = name.startsWith("lost-commit-marker") && name.endsWith("-cleaned");
    boolean isShown =
        List.of("last-surviving-marker", "lost-in-streams-changelog").contains(name)
            || (name.startsWith("lost-") && name.contains("-tv2") && !isDataGone);
    return isShown ? "lost-end-marker" : null;
  }
}
