package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.ClusterComparison;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.Mounts;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Two runs in one JVM are given different evidence under the same paths. */
class SeparateRunsTest {
  private static final Sample BROKEN = Samples.named("lost-tombstone");
  private static final Sample HEALTHY = Samples.named("healthy");

  @TempDir Path folder;

  @Test
  @Tag(Effort.SLOW)
  void anArchiveThatWasReplacedIsUnpackedAgain() throws IOException {
    List<Path> archives = SlimRuns.collect(BROKEN.brokers(), folder);
    assertEquals(1, SlimRuns.run(archives, "-p", "foo-0").status());

    List<Path> healthy = SlimRuns.collect(HEALTHY.brokers(), folder, "-p", "foo-0");
    for (int i = 0; i < archives.size(); i++) {
      Files.move(healthy.get(i), archives.get(i), StandardCopyOption.REPLACE_EXISTING);
    }
    assertEquals(0, SlimRuns.run(archives, "-p", "foo-0").status());
  }

  @Test
  void aFullCopyIsNotTakenForTheSlimCopyThatLayThereBefore() throws IOException {
    Path archive = SlimRuns.collect(List.of(HEALTHY.broker("kafka1")), folder).get(0);
    Path logDir = Files.move(SlimRuns.unpacked(archive, folder), folder.resolve("kafka1"));
    assertTrue(SlimRuns.run("usage", logDir).err().contains("slim copy"));

    TemporaryFiles.remove(logDir);
    Files.move(HEALTHY.copyTo(folder.resolve("full")).broker("kafka1"), logDir);
    assertFalse(SlimRuns.run("usage", logDir).err().contains("slim copy"));
  }

  @Test
  void theLibraryForgetsThatADirectoryWasReadUnderAnotherName() throws IOException {
    Sample copy = BROKEN.copyTo(folder);
    Path proper = copy.broker("kafka2").resolve("foo-0");
    Path renamed = Files.move(proper, proper.resolveSibling("foo-0.bak"));
    ComparisonRequest request = request(copy.brokers());
    assertEquals(Verdict.INCONSISTENT, Comparison.run(request, Progress.NONE).verdict());

    // This comparison is still open while the next one runs, and keeps its own view.
    ClusterComparison open = new ClusterComparison(request);
    Files.move(renamed, proper);
    ComparisonReport next = Comparison.run(request, Progress.NONE);
    assertEquals(List.of(), next.failures());
    assertEquals(3, next.partitions().get(0).replicas().size());

    Files.move(proper, renamed);
    assertEquals(
        next.partitions().get(0).findings().size(),
        open.compare(open.partitions(), Progress.NONE)
            .partitions()
            .get(0)
            .report()
            .orElseThrow()
            .findings()
            .size());
  }

  @Test
  void thePathsOfAReportAreReadOnlyThroughTheViewOfItsRun() throws IOException {
    Sample copy = BROKEN.copyTo(folder);
    Path proper = copy.broker("kafka2").resolve("foo-0");
    Files.move(proper, proper.resolveSibling("foo-0.bak"));
    try (EvidenceView view = new EvidenceView()) {
      Path segment =
          Comparison.run(view, request(copy.brokers()), Progress.NONE)
              .partitions()
              .get(0)
              .findings()
              .get(0)
              .exhibits()
              .stream()
              .map(Exhibit::file)
              .filter(file -> file.startsWith(proper))
              .findFirst()
              .orElseThrow();
      try (ReadOnlyFile file = view.open(segment)) {
        assertTrue(file.sizeBytes() > 0);
      }
      assertNull(EvidenceView.shared().describe(segment));
    }
  }

  @Test
  void twoRunsAtOnceReadTheirOwnMounts() throws Exception {
    Path root = Path.of("/logdiff-mounted");
    ComparisonRequest request =
        request(List.of(root.resolve("kafka1"), root.resolve("kafka2"), root.resolve("kafka3")));
    CyclicBarrier bothMounted = new CyclicBarrier(2);
    List<Callable<Verdict>> runs = new ArrayList<>();
    for (Sample sample : List.of(BROKEN, HEALTHY)) {
      runs.add(() -> {
        EvidenceView view = new EvidenceView();
        view.mount(root, new Folder(root, sample.directory()));
        bothMounted.await(5, TimeUnit.MINUTES);
        return Comparison.run(view, request, Progress.NONE).verdict();
      });
    }
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      List<Future<Verdict>> verdicts = threads.invokeAll(runs);
      assertEquals(Verdict.INCONSISTENT, verdicts.get(0).get());
      assertEquals(Verdict.CONSISTENT, verdicts.get(1).get());
    } finally {
      threads.shutdownNow();
    }
    assertFalse(EvidenceView.shared().isMounted(root));
  }

  /** Several threads, so that the workers read through the view too. */
  private static ComparisonRequest request(List<Path> brokers) {
    ComparisonRequest.Builder request = ComparisonRequest.builder().partition("foo-0").threads(3);
    brokers.forEach(request::broker);
    return request.build();
  }

  /** Shows a local folder under another path. */
  private record Folder(Path root, Path local) implements Mounts.Store {
    private Path of(Path path) {
      return local.resolve(root.relativize(path));
    }

    @Override
    public DirectoryEntry describe(Path path) throws IOException {
      return EvidenceView.shared().describe(of(path));
    }

    @Override
    public List<DirectoryEntry> list(Path directory) throws IOException {
      return EvidenceView.shared().listAsItLies(of(directory));
    }

    @Override
    public Mounts.Content open(Path path) throws IOException {
      ReadOnlyFile file = ReadOnlyFile.open(of(path));
      return new Mounts.Content() {
        @Override
        public int read(long position, byte[] into, int at, int length) throws IOException {
          return file.read(into, at, length, position);
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }
}
