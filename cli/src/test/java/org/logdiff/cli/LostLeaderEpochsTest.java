package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.samples.Effort;

/** After an unclean election, broker 1 has offsets 2 and 3, which the later leader lacks. */
class LostLeaderEpochsTest {
  private static final Path SAMPLE = Path.of("samples/captured/unclean-election");
  private static final String CLAIM = "truncates committed records";

  @TempDir Path folder;

  enum Loss {
    MISSING,
    EMPTY,
    WITHOUT_ENTRIES,
    ZEROS;

    void applyTo(Path file) throws IOException {
      switch (this) {
        case MISSING -> Files.delete(file);
        case EMPTY -> Files.writeString(file, "");
        case WITHOUT_ENTRIES -> Files.writeString(file, "0\n0\n");
        case ZEROS -> Files.write(file, new byte[8]);
      }
    }
  }

  @BeforeEach
  void copy() throws IOException {
    try (Stream<Path> files = Files.walk(SAMPLE)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, folder.resolve(SAMPLE.relativize(file)));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Effort.SLOW)
  void aFollowerWithoutEpochsIsRepairedBeforeItStarts(Loss loss) throws IOException {
    stopCleanly();
    loss.applyTo(epochsOf(1));
    for (String text :
        new String[] {compare(), run("start", broker(1), "--beside", broker(2), broker(3))}) {
      assertFalse(text.contains(CLAIM) || text.contains("salvage"), text);
      assertTrue(text.matches("(?s).*Export the records.*Rebuild foo-0 on broker 1.*"), text);
    }
  }

  @Test
  void theTruncationToALowHighWatermarkRemovesTheTail() throws IOException {
    stopCleanly();
    Loss.EMPTY.applyTo(epochsOf(1));
    Files.writeString(Path.of(broker(1), "replication-offset-checkpoint"), "0\n1\nfoo 0 2\n");
    String text = compare();
    assertTrue(text.contains("Broker 1 truncates") && !text.contains("Rebuild"), text);
  }

  @Test
  void theEpochsAreRebuiltInsteadIfTheLaterLeaderWasNotCompared() throws IOException {
    Loss.ZEROS.applyTo(epochsOf(1));
    String text = run(broker(1), broker(3), "-p", "foo-0", "--cannot-answer");
    assertTrue(text.matches("(?s).*Export the records.*rebuild the leader epochs.*"), text);
    assertFalse(text.contains("salvage"), text);
  }

  @Test
  void aRecoveryOfTheLogBringsTheEpochsBack() throws IOException {
    Loss.MISSING.applyTo(epochsOf(1));
    assertTrue(compare().contains(CLAIM));
  }

  @Test
  void aCrashedBrokerDoesNotLoadADamagedFile() throws IOException {
    Loss.ZEROS.applyTo(epochsOf(1));
    String text = compare();
    assertTrue(!text.contains(CLAIM) && text.contains("Rebuild foo-0 on broker 1"), text);
  }

  @Test
  void aLeaderWithoutEpochsMakesNoFollowerTruncate() throws IOException {
    Loss.EMPTY.applyTo(epochsOf(2));
    Loss.EMPTY.applyTo(epochsOf(3));
    String text = compare();
    assertFalse(text.contains(CLAIM), text);
    assertTrue(text.contains("Choose which replica"), text);
  }

  /** In the sample, broker 1 was killed. */
  private void stopCleanly() throws IOException {
    Files.copy(
        Path.of(broker(2), ".kafka_cleanshutdown"), Path.of(broker(1), ".kafka_cleanshutdown"));
    Files.writeString(Path.of(broker(1), "recovery-point-offset-checkpoint"), "0\n1\nfoo 0 4\n");
  }

  private String broker(int node) {
    return folder.resolve("kafka" + node).toString();
  }

  private Path epochsOf(int node) {
    return Path.of(broker(node), "foo-0", "leader-epoch-checkpoint");
  }

  private String compare() {
    return run(broker(1), broker(2), broker(3), "-p", "foo-0");
  }

  private static String run(String... words) {
    TestConsole test = TestConsole.pipe();
    assertEquals(1, Program.run(test.console, words), test::err);
    return test.out();
  }
}
