package org.logdiff.cli.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The comparison is never greener than {@code check} about the files from which Kafka serves a
 * fetch: the segments and their three indexes. A seeded mishap happens to one replica or to all.
 * {@code -Dlogdiff.sweep=N} takes N mishaps of each sample.
 */
class NeverGreenerTest {
  private static final Set<String> OF_INDEXES =
      Set.of("offset-index-wrong-entry", "time-index-wrong-entry", "damaged-index");

  /** These explain why an index does not fit its log. */
  private static final Set<String> OF_LOGS = Set.of("damaged-batch", "torn-tail");

  @TempDir Path folder;

  private record Answer(int status, Set<String> findings) {}

  @ParameterizedTest
  @ValueSource(strings = {"healthy", "healthy-transactions-tv2", "not-compacted"})
  @Tag(Effort.SLOW)
  void whatCheckFindsInOneReplicaIsNotConsistent(String name) throws IOException {
    Sample intact = Samples.named(name).copyTo(folder.resolve("intact"));
    Sample copy = Samples.named(name).copyTo(folder.resolve("copy"));
    List<Mishap> mishaps = new ArrayList<>(Mishap.all(intact, "foo-0"));
    mishaps.removeIf(mishap -> !mishap.file().matches(".*(log|index)"));
    Random random = new Random(Long.getLong("logdiff.seed", 1));
    Collections.shuffle(mishaps, random);
    int wanted = Integer.getInteger("logdiff.sweep", Effort.of(80, mishaps.size()));
    List<String> greener = new ArrayList<>();
    int alarms = 0;
    for (Mishap mishap : mishaps.subList(0, Math.min(wanted, mishaps.size()))) {
      boolean isOnAll = random.nextInt(3) == 0;
      for (Path logDir : isOnAll ? copy.brokers() : List.of(copy.broker(mishap.broker()))) {
        if (Files.exists(logDir.resolve("foo-0").resolve(mishap.file()))) {
          new Mishap(name, logDir.getFileName().toString(), "foo-0", mishap.file(), mishap.kind())
              .happenTo(copy);
        }
      }
      Answer checked = answer("check", copy);
      Answer compared = answer("compare", copy);
      alarms += checked.status() == 0 ? 0 : 1;
      if ((compared.status() == 0 && checked.status() != 0)
          || (Collections.disjoint(compared.findings(), OF_LOGS)
              && checked.findings().stream()
                  .anyMatch(id -> OF_INDEXES.contains(id) && !compared.findings().contains(id)))) {
        greener.add(mishap + (isOnAll ? " on all: " : ": ") + checked + ", but " + compared);
      }
      for (Path logDir : copy.brokers()) {
        Mishap.replaceFiles(
            logDir.resolve("foo-0"),
            intact.broker(logDir.getFileName().toString()).resolve("foo-0"));
      }
    }
    assertEquals("", String.join("\n", greener));
    assertTrue(alarms > 0);
  }

  private Answer answer(String command, Sample sample) throws IOException {
    Path report = folder.resolve("report.json");
    Files.deleteIfExists(report);
    int status =
        Program.run(
            new TestConsole().console,
            Stream.of(
                    Stream.of(command, "-p", "foo-0", "--json", report.toString()),
                    sample.brokers().stream().map(Path::toString))
                .flatMap(words -> words)
                .toArray(String[]::new));
    Set<String> ids = new TreeSet<>();
    if (Files.exists(report)) {
      for (JsonNode finding :
          new ObjectMapper().readTree(report.toFile()).findParents("severity")) {
        ids.add(finding.path("id").asString());
      }
    }
    return new Answer(status, ids);
  }
}
