package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryGenerator;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.Plant;
import org.logdiff.analysis.model.Planted;
import org.logdiff.analysis.model.Planting;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.format.TopicPartition;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The laws against the replay (decision 25): where nothing is lost, whatever one replica lacks goes
 * from every other one too, once its own cleaner has made its passes over it; and what is lost
 * shows in a record that no pass takes away.
 */
class AbsencesByPassesTest {
  private static final TopicPartition PARTITION = new TopicPartition("foo", 0);
  private static final int COUNT = Integer.getInteger("logdiff.absences", Effort.of(20, 40));
  private static final long SEED = Long.getLong("logdiff.seed", 0);

  /** A replica's log dir, and where its log begins and ends. */
  private record Extent(Path logDir, long logStartOffset, long logEndOffset) {}

  static Stream<String> samples() {
    return Samples.names().stream()
        .filter(name -> Files.isDirectory(Samples.named(name).directory().resolve("kafka1/foo-0")))
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("samples")
  @Tag(Effort.SLOW)
  void ofCaptures(String name) throws IOException {
    try (RamDirectory directory = new RamDirectory()) {
      Sample copy = Samples.named(name).copyTo(directory.path());
      JsonNode truth = new ObjectMapper().readTree(copy.truthJson().toFile());
      boolean isLoss =
          StreamSupport.stream(truth.get("findings").spliterator(), false)
              .filter(finding -> finding.get("partition").asString().equals(PARTITION.toString()))
              .map(finding -> finding.get("kind").asString())
              .anyMatch(kind ->
                  !kind.equals("conflicting-record")
                      && !kind.equals("diverged-tail")
                      && !kind.equals("marker-lost-on-all-replicas"));
      List<String> absences = unexplained(copy.brokers());
      assertEquals(isLoss, !absences.isEmpty(), absences::toString);
    }
  }

  @Test
  void ofHistoriesWithoutLoss() {
    int[] healthy = new int[1];
    for (HistoryOptions options :
        List.of(HistoryOptions.small(), HistoryOptions.small().withTransactions())) {
      Histories.forEach(
          options,
          SEED,
          COUNT,
          history -> {
            Aftermath aftermath = history.replay();
            if (aftermath.truth().isHealthy() && aftermath.truth().atRisk().isEmpty()) {
              healthy[0]++;
              assertEquals(List.of(), unexplained(aftermath));
            }
          });
    }
    assertTrue(healthy[0] > COUNT / 2, "healthy: " + healthy[0]);
  }

  @Test
  void ofPlantedTombstones() {
    int planted = 0;
    for (long seed = SEED; seed < SEED + COUNT; seed++) {
      History history =
          HistoryGenerator.generate(HistoryOptions.small().withoutOutages().endingSettled(), seed);
      Optional<Planted> loss = Planting.plant(history, Plant.TOMBSTONE, seed);
      if (loss.isPresent()) {
        planted++;
        assertTrue(!unexplained(loss.get().aftermath()).isEmpty(), "seed " + seed);
      }
    }
    assertTrue(planted > 0);
  }

  private static List<String> unexplained(Aftermath aftermath) {
    try (RamDirectory directory = new RamDirectory()) {
      return unexplained(ReplicaWriter.write(aftermath, directory.path()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What one replica lacks although no pass over another takes it away. */
  private static List<String> unexplained(List<Path> logDirs) throws IOException {
    List<Extent> extents = new ArrayList<>();
    for (Path logDir : logDirs) {
      try (Replica replica = ComparedPasses.open(logDir, PARTITION)) {
        extents.add(new Extent(logDir, replica.logStartOffset(), replica.logEndOffset()));
      }
    }
    List<String> found = new ArrayList<>();
    for (Extent holder : extents) {
      for (Extent other : extents) {
        if (holder != other) {
          Set<Long> absent = left(holder, other);
          absent.removeAll(AllPasses.records(other.logDir, PARTITION));
          absent.removeIf(offset -> offset < other.logStartOffset || offset >= other.logEndOffset);
          if (!absent.isEmpty()) {
            found.add(other.logDir.getFileName() + " lacks " + absent);
          }
        }
      }
    }
    return found;
  }

  /** What stays on a replica after all passes, once it has what the other one has beyond it. */
  private static Set<Long> left(Extent holder, Extent source) throws IOException {
    try (RamDirectory scratch = new RamDirectory()) {
      return AllPasses.recordsLeft(
          holder.logDir, holder.logEndOffset, source.logDir, PARTITION, scratch.path());
    }
  }
}
