package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Which of the given files {@code export} reads, and what it says of the others. */
class ExportChoiceTest {
  private static final String FIRST_LOG = "00000000000000000000.log";

  @TempDir Path folder;
  private final TestConsole test = TestConsole.pipe();

  private int export(List<Path> directories, String... options) {
    List<String> words = new ArrayList<>(List.of("export", "--partition=foo-0"));
    directories.forEach(directory -> words.add(directory.toString()));
    words.add("--out=" + folder.resolve("out") + "/");
    words.addAll(List.of(options));
    return Program.run(test.console, words.toArray(String[]::new));
  }

  @Test
  void anEmptyReplicaIsNotPreferredForItsLaterLeaderEpoch() throws IOException {
    Sample sample = Samples.named("not-compacted").copyTo(folder.resolve("copy"));
    Path emptied = sample.broker("kafka1").resolve("foo-0");
    try (Stream<Path> files = Files.list(emptied)) {
      for (Path file : files.filter(each -> each.toString().contains("/0000")).toList()) {
        Files.delete(file);
      }
    }
    Files.createFile(emptied.resolve(FIRST_LOG));
    Files.writeString(emptied.resolve("leader-epoch-checkpoint"), "0\n1\n9 0\n");
    assertEquals(0, export(sample.brokers()), test.out());
    assertTrue(test.out().contains("40 records (offsets 0-39)"), test.out());
  }

  @Test
  void oneReplicaNamesItsLongOutageAndTheGapsInsideItsSegments() {
    assertEquals(3, export(List.of(Samples.named("lost-tombstone").broker("kafka2"))), test.out());
    assertTrue(test.out().contains("out of the ISR for long enough"), test.out());
    assertTrue(test.out().contains("No segment has offsets 0, 3 and 5-12"), test.out());
  }

  @Test
  void oneReplicaWithoutSuchAnOutageNamesNone() {
    assertEquals(0, export(List.of(Samples.named("lost-tombstone").broker("kafka1"))), test.out());
    assertFalse(test.out().contains("out of the ISR"), test.out());
  }

  @Test
  void aReplicaThatWasAwayForLongAndIsNotGivenLeavesTheExportOpen() {
    Sample sample = Samples.named("lost-tombstone");
    assertEquals(3, export(List.of(sample.broker("kafka1"), sample.broker("kafka3"))), test.out());
    assertTrue(test.out().contains("2 of 3 replicas given"), test.out());
  }

  @Test
  void committedRecordsOfAnEarlierLeaderAreNamed() {
    assertEquals(3, export(Samples.named("unclean-election").brokers()), test.out());
    assertTrue(test.out().contains("offsets 2 to 3 of "), test.out());
  }

  @Test
  void theRecordsOfSavedDeletedFilesAreToBeProduced() throws IOException {
    Path saved = Files.createDirectory(folder.resolve("foo-0.aB3dEf"));
    Files.copy(
        Samples.named("not-compacted").broker("kafka1").resolve("foo-0").resolve(FIRST_LOG),
        saved.resolve(FIRST_LOG + ".deleted"));
    assertEquals(0, export(List.of(saved), "--with-deleted", "--as=kcat"), test.out());
    assertFalse(test.out().contains("Do not produce"), test.out());
    assertTrue(test.out().contains("kcat -P"), test.out());
  }
}
