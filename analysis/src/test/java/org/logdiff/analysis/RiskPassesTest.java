package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.samples.generate.GenerateReplicas;

/** Which passes {@code risk} adds to those of the comparison. */
class RiskPassesTest {
  @TempDir Path directory;

  /** The first replica is compacted, so it lacks tombstones, but it has applied all of them. */
  @Test
  void keysAreNotFollowedAgainIfTheComparisonShowsThatNoTombstoneIsNeeded() throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            directory.toString(), "--shape", "large", "--records", "20000", "--epochs", "1"));
    ComparisonRequest comparison =
        ComparisonRequest.builder()
            .brokers(
                Stream.of("kafka1", "kafka3")
                    .map(name -> List.of(directory.resolve(name)))
                    .toList())
            .build();
    Set<String> steps = ConcurrentHashMap.newKeySet();

    RiskAssessment.run(
        new RiskRequest(comparison, 0, GivenConfig.NONE), (step, _, _) -> steps.add(step));

    assertEquals(
        List.of("keys that occur again", "what is needed"),
        Stream.of(
                "keys that occur again",
                "what is needed",
                "final states of keys",
                "what is still there")
            .filter(pass -> steps.contains("foo-0: " + pass))
            .toList());
  }
}
