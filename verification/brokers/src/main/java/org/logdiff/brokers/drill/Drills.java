package org.logdiff.brokers.drill;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.server.ClassArchives;

/**
 * Runs drills in a directory. The files of a drill that fails are kept. The prepared clusters and
 * class archives stay too, and a later run in the same directory uses them.
 */
public final class Drills {
  /** With fewer, writing class archives costs more than it saves. */
  private static final int FEWEST_FOR_ARCHIVES = 3;

  private final Path directory;
  private final Path launcher;
  private final PrintStream out;

  /**
   * @param launcher that of the logdiff to be drilled
   * @param out gets a line for each drill when it ends, and its failures
   */
  public Drills(Path directory, Path launcher, PrintStream out) {
    this.launcher = launcher.toAbsolutePath();
    this.directory = directory.toAbsolutePath().normalize();
    this.out = out;
  }

  /**
   * Runs drills side by side.
   *
   * @param names as in {@code 4.4/corrupt-batch@1}
   * @return whether all have passed
   */
  public boolean run(String... names) throws IOException, InterruptedException {
    return run(List.of(names).stream().map(name -> Drill.named(name, 1)).toList(), names.length);
  }

  boolean run(List<Drill> drills, int atOnce) throws IOException, InterruptedException {
    Path classes = directory.resolve("classes");
    ClassArchives archives =
        new ClassArchives(
            drills.size() >= FEWEST_FOR_ARCHIVES || Files.exists(classes) ? classes : null);
    PreparedClusters prepared = new PreparedClusters(directory.resolve("prepared"), archives);
    List<Callable<Boolean>> runs = new ArrayList<>();
    drills.forEach(drill -> runs.add(() -> run(drill, prepared, archives)));
    ExecutorService threads = Executors.newFixedThreadPool(atOnce);
    try {
      int passed = 0;
      for (Future<Boolean> run : threads.invokeAll(runs)) {
        passed += run.get() ? 1 : 0;
      }
      out.println(passed + " of " + drills.size() + " drills passed.");
      return passed == drills.size();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  private boolean run(Drill drill, PreparedClusters prepared, ClassArchives archives)
      throws IOException, InterruptedException {
    Path own = directory.resolve("runs").resolve(drill.toString());
    DataFiles.delete(own);
    long startedMs = System.currentTimeMillis();
    Verdict verdict = drill.run(own, launcher, prepared, archives);
    long seconds = (System.currentTimeMillis() - startedMs) / 1000;
    if (verdict.failures().isEmpty()) {
      out.printf(
          "passed %s: %d records served, %d lost as announced, %d s%n",
          drill, verdict.served(), verdict.announced(), seconds);
      keepOnlyTranscript(own);
    } else {
      out.print(
          "FAILED %s, %d s\n%s  See %s\n"
              .formatted(
                  drill,
                  seconds,
                  String.join("\n", verdict.failures()).indent(2),
                  own.resolve(Terminal.TRANSCRIPT)));
    }
    return verdict.failures().isEmpty();
  }

  private static void keepOnlyTranscript(Path own) throws IOException {
    for (Path entry : LogFiles.list(own)) {
      if (!entry.endsWith(Terminal.TRANSCRIPT)) {
        DataFiles.delete(entry);
      }
    }
  }
}
