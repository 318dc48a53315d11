package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Samples;

/** Files that both retention and a loss leave are green, and the first screen names the doubt. */
class FaultFitsTooTest {
  private static final String FIRST = "%020d.log".formatted(0);
  private static final String LAST = "%020d.log".formatted(686);

  @TempDir Path folder;

  @Test
  void aLaterLogStartUnderAnUnknownRetention() throws IOException {
    Path whole = replica("kafka1", 0, FIRST, LAST);
    Path shorter = replica("kafka2", 686, LAST);
    assertOnGreenScreen(
        "the retention that would explain this is not known", whole.toString(), shorter.toString());
  }

  @Test
  void aFirstSegmentOfWhichOnlyADeletedFileIsLeft() throws IOException {
    Path logDir = replica("kafka1", 0, FIRST, LAST).getParent();
    Files.move(logDir.resolve("foo-0/" + FIRST), logDir.resolve("foo-0/" + FIRST + ".deleted"));
    Files.writeString(
        logDir.resolve("meta.properties"),
        "version=1\nnode.id=1\ncluster.id=k58wXKGiSrCNAnCXpv_eTw\n");
    Files.writeString(logDir.resolve("log-start-offset-checkpoint"), "0\n0\n");
    Files.writeString(logDir.resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 690\n");
    assertOnGreenScreen(
        "only .deleted files are left of them",
        "check",
        logDir.toString(),
        "--brokers-were",
        "running");
  }

  private Path replica(String broker, long epochStartOffset, String... logs) throws IOException {
    Path sample = Samples.named("healthy").brokers().get(0).resolve("foo-0");
    Path replica = Files.createDirectories(folder.resolve(broker).resolve("foo-0"));
    for (String log : List.of(logs)) {
      Files.copy(sample.resolve(log), replica.resolve(log));
    }
    Files.writeString(
        replica.resolve("leader-epoch-checkpoint"), "0\n1\n0 " + epochStartOffset + "\n");
    return replica;
  }

  private static void assertOnGreenScreen(String words, String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(0, Program.run(test.console, arguments), () -> test.out() + test.err());
    assertTrue(test.out().replaceAll("\\s+", " ").contains(words), test::out);
  }
}
