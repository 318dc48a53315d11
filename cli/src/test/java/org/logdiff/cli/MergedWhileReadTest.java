package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.Mounts;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** The cleaner of a healthy broker merges segments while a comparison reads its log dir. */
class MergedWhileReadTest {
  private static final long KEPT_BASE_OFFSET = 138;

  @TempDir Path folder;
  private Sample sample;
  private Path replica;
  private final Deque<Long> toMerge = new ArrayDeque<>();

  private record Run(int status, String text) {}

  @BeforeEach
  void copySample() throws IOException {
    sample = Samples.named("healthy-transactions-tv2").copyTo(folder);
    replica = sample.broker("kafka2").resolve("foo-0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "138.log",
        "164.log",
        "242.log",
        "138.snapshot",
        "138.txnindex",
        "164.txnindex",
        "242.txnindex"
      })
  @Tag(Effort.SLOW)
  void oneMergeChangesNoAnswer(String mergedAt) {
    toMerge.add(164L);
    Run run = compare(file -> file.endsWith(mergedAt));
    assertTrue(toMerge.isEmpty());
    assertEquals(0, run.status(), run.text());
  }

  @Test
  void aMergeInEveryAttemptBlamesNoReplica() {
    toMerge.addAll(List.of(164L, 176L, 190L));
    Run run = compare(file -> file.endsWith("138.txnindex"));
    assertTrue(toMerge.isEmpty());
    assertEquals(3, run.status(), run.text());
    assertTrue(run.text().contains("a broker is changing"), run.text());
    assertFalse(run.text().contains("transaction-index-missing-entry"), run.text());
  }

  @Test
  void aTrueLossIsStillFound() throws IOException {
    Files.write(file(216, ".txnindex"), new byte[0]);
    toMerge.add(164L);
    Run run = compare(file -> file.endsWith("164.txnindex"));
    assertEquals(1, run.status(), run.text());
    assertTrue(run.text().contains("transaction-index-missing-entry"), run.text());
  }

  private Run compare(Predicate<String> mergesAtOpening) {
    Mounts.Store disk = new FailingDisk(null);
    Mounts.Store merging =
        new Mounts.Store() {
          @Override
          public DirectoryEntry describe(Path path) throws IOException {
            return disk.describe(path);
          }

          @Override
          public List<DirectoryEntry> list(Path directory) throws IOException {
            return disk.list(directory);
          }

          @Override
          public synchronized Mounts.Content open(Path path) throws IOException {
            if (!toMerge.isEmpty()
                && path.startsWith(replica)
                && mergesAtOpening.test(path.toString())) {
              merge(toMerge.remove());
            }
            return disk.open(path);
          }
        };
    TestConsole test = TestConsole.pipe();
    try (EvidenceView view = test.console.view().newRun()) {
      view.mount(sample.directory(), merging);
      test.console.use(view);
      String[] words =
          Stream.concat(
                  sample.brokers().stream().map(Path::toString),
                  Stream.of("-p", "foo-0", "--verbose"))
              .toArray(String[]::new);
      return new Run(Program.run(test.console, words), test.out() + test.err());
    }
  }

  /**
   * Leaves the files as {@code LocalLog.replaceSegments} does after a pass that removed nothing.
   */
  private void merge(long baseOffset) throws IOException {
    for (String suffix : List.of(".log", ".index", ".timeindex", ".txnindex")) {
      Path kept = file(KEPT_BASE_OFFSET, suffix);
      Path keptOld = file(KEPT_BASE_OFFSET, suffix + ".deleted");
      Path mergedOld = file(baseOffset, suffix + ".deleted");
      Files.move(kept, keptOld, StandardCopyOption.REPLACE_EXISTING);
      Files.move(file(baseOffset, suffix), mergedOld);
      Files.copy(keptOld, kept);
      if (suffix.equals(".log") || suffix.equals(".txnindex")) {
        Files.write(kept, Files.readAllBytes(mergedOld), StandardOpenOption.APPEND);
      } else if (suffix.equals(".timeindex")) {
        ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(mergedOld));
        for (int at = Long.BYTES; at < entries.limit(); at += TimeIndex.ENTRY_SIZE_BYTES) {
          entries.putInt(at, entries.getInt(at) + (int) (baseOffset - KEPT_BASE_OFFSET));
        }
        Files.write(kept, entries.array(), StandardOpenOption.APPEND);
      }
    }
    Files.delete(file(baseOffset, ".snapshot"));
  }

  private Path file(long baseOffset, String suffix) {
    return replica.resolve("%020d%s".formatted(baseOffset, suffix));
  }
}
