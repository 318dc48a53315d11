package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.FailingDisk.Failure;
import org.logdiff.cli.FailingDisk.Fault;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Each read that a command makes fails in turn. The command then names the file, is not green, and
 * advises nothing destructive that it would not advise with the file. {@code -Dlogdiff.seed}
 * chooses the reads, and {@code -Dlogdiff.thorough} tries them all.
 */
class UnreadableFileLawTest {
  private static final String HEALTHY = "healthy-after-outage";
  private static final int SEED = Integer.getInteger("logdiff.seed", 0);

  @TempDir Path folder;
  private Path cluster;
  private Path output;
  private int runs;

  private record Run(int status, String out, String err) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@",
        "@kafka1 @kafka2 -p foo-0 --json -",
        "risk @kafka1 @kafka2 @kafka3 -t foo --json -",
        "check @kafka1",
        "check @kafka2 --deep -p foo-0 --json -",
        "start @kafka1 --beside @kafka2 --json -",
        "start @kafka1 --quick",
        "usage @kafka1",
        "usage @kafka1 --make-room --json -",
        "txns @kafka1 @kafka2 --open",
        "txns @kafka1 -p foo-0 --json -",
        "txns @kafka1 @kafka2 --producer 0 --json -",
        "clean @kafka1 -p foo-0 --json -",
        "clean @kafka1 @kafka2 -p foo-0",
        "key K @kafka1 @kafka2 -t foo --json -",
        "key --misdirected @kafka1 -t foo",
        "inspect @kafka2/foo-0",
        "export @kafka1 @kafka2 -t foo --out OUT",
        "salvage @kafka1 -p foo-0 --beside @kafka2 --out OUT/foo-0",
        "collect @kafka1 --out OUT",
        "shell @kafka1 @kafka2 -p foo-0 -c findings;batches",
        "fleet @.. --out OUT"
      })
  void aCommandNamesTheFileAndIsNotGreen(String command) throws IOException {
    take(HEALTHY);
    requireLaw(command);
  }

  @Test
  void aReportIsNotVerifiedWithoutTheFile() throws IOException {
    take(HEALTHY);
    run("@kafka1 @kafka2 -p foo-0 --json OUT", new FailingDisk(null));
    Files.move(output, cluster.resolve("report.json"));
    requireLaw("verify-evidence @report.json @kafka1 @kafka2");
  }

  @Test
  void anUnreadableLogDirIsNotTakenForAMissingBroker() throws IOException {
    take(HEALTHY);
    Fault fault = new Fault(FailingDisk.Failure.LIST, cluster.resolve("kafka2"));
    Run run = run("@kafka1 @kafka2 -p foo-0", new FailingDisk(fault));
    assertEquals(2, run.status);
    assertTrue(run.err.contains("kafka2") && !run.err.contains("Add the other"), run.err);
    assertTrue(run("@kafka1 -p foo-0", new FailingDisk(null)).err.contains("Add the other"));
  }

  private void requireLaw(String command) throws IOException {
    FailingDisk sound = new FailingDisk(null);
    Run green = run(command, sound);
    assertEquals(0, green.status, green::toString);
    List<String> violations = new ArrayList<>();
    for (Fault fault : some(sound, 11, command)) {
      FailingDisk disk = new FailingDisk(fault);
      Run run = run(command, disk);
      String answer =
          command.endsWith("--json -") && !run.out.isEmpty() ? run.out : run.out + run.err;
      if (command.startsWith("fleet")) {
        answer = rowsOfFleet();
      }
      // Threads that read ahead do not make the same reads in every run.
      if (disk.reached().contains(fault) && (run.status == 0 || !answer.contains(nameOf(fault)))) {
        violations.add(
            fault.failure() + " " + nameOf(fault) + ": status " + run.status + " " + run.err);
      }
    }
    assertEquals(List.of(), violations, command);
  }

  /** The comparison can do without a time index, so only the view knows of this failure. */
  @Test
  void theLibrarysReportHasTheFailure() throws IOException {
    take(HEALTHY);
    Fault fault =
        new Fault(Failure.OPEN, cluster.resolve("kafka1/foo-0/%020d.timeindex".formatted(0)));
    ComparisonRequest request =
        ComparisonRequest.builder()
            .broker(cluster.resolve("kafka1"))
            .broker(cluster.resolve("kafka2"))
            .build();
    try (EvidenceView view = new EvidenceView()) {
      view.mount(cluster, new FailingDisk(fault));
      ComparisonReport report = Comparison.run(view, request, Progress.NONE);
      assertEquals(Verdict.UNDETERMINED, report.verdict());
      assertEquals(1, report.failures().size());
      assertTrue(report.failures().get(0).contains(nameOf(fault)));

      view.mount(cluster, new FailingDisk(null));
      assertEquals(Verdict.CONSISTENT, Comparison.run(view, request, Progress.NONE).verdict());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "two-late-replicas, @ -t foo",
    "unclean-election, @",
    "stuck-lso-tv2-killed, txns @kafka1 @kafka2 --open",
    "lost-abort-marker-tv2-killed, start @kafka1 --beside @kafka2"
  })
  void anUnreadableFileAddsNoDestructiveStep(String sample, String words) throws IOException {
    take(sample);
    String command = words + " --json -";
    FailingDisk sound = new FailingDisk(null);
    Set<String> proven = destructiveSteps(run(command, sound));
    assertNotEquals(Set.of(), proven);
    for (Fault fault : some(sound, 13, command)) {
      Set<String> steps = destructiveSteps(run(command, new FailingDisk(fault)));
      assertTrue(proven.containsAll(steps), fault + " " + steps);
    }
  }

  @Test
  void theRepairWaitsForAReplicaThatCannotBeRead() throws IOException {
    take("two-late-replicas");
    for (Fault fault :
        List.of(
            new Fault(Failure.LIST, cluster.resolve("kafka1")),
            new Fault(Failure.OPEN, cluster.resolve("kafka1/foo-0/%020d.log".formatted(0))))) {
      Run run = run("@kafka1 @kafka2 @kafka3 -t foo --json -", new FailingDisk(fault));
      assertEquals(Set.of(), destructiveSteps(run));
      assertTrue(run.out.contains("make-files-readable") && run.out.contains("pause-compaction"));
      String screen = run("@ -t foo", new FailingDisk(fault)).out;
      assertTrue(
          screen.contains("Make the unreadable files readable") && !screen.contains("ANSWER"),
          screen);
    }
  }

  @Test
  void anUnreadableDirectoryIsNotTheOlderOfTwo() throws IOException {
    take(HEALTHY);
    Path older = Files.createDirectories(cluster.resolve("disk2/foo-0"));
    String segment = "%020d.log".formatted(0);
    Files.copy(cluster.resolve("kafka1/foo-0/" + segment), older.resolve(segment));
    Files.copy(cluster.resolve("kafka1/meta.properties"), older.resolveSibling("meta.properties"));
    String command = "check @kafka1,@disk2 --verbose";
    assertTrue(run(command, new FailingDisk(null)).out.contains("kafka1/foo-0 counts"));

    Run run =
        run(
            command,
            new FailingDisk(new Fault(Failure.OPEN, cluster.resolve("kafka1/foo-0/" + segment))));
    assertFalse(run.out.contains("foo-0 counts"), run.out);
    assertTrue(run.out.contains("may have been in use last"), run.out);
  }

  /** The two ways to rebuild a replica count as one step. */
  private static Set<String> destructiveSteps(Run run) throws IOException {
    Set<String> steps = new TreeSet<>();
    for (JsonNode action :
        new ObjectMapper().readTree(run.out).path("plan").findParents("effect")) {
      if (action.path("effect").asString().equals("destroys")) {
        steps.add(
            action.path("type").asString().replaceFirst("^rebuild.*", "rebuild")
                + " "
                + action.path("broker"));
      }
    }
    return steps;
  }

  private List<Fault> some(FailingDisk sound, int oneIn, String command) {
    List<Fault> faults =
        sound.reached().stream().filter(each -> !each.path().equals(cluster)).toList();
    assertFalse(faults.isEmpty());
    return Effort.oneIn(oneIn, SEED + command.length(), faults);
  }

  private String rowsOfFleet() throws IOException {
    StringBuilder rows = new StringBuilder();
    try (Stream<Path> files = Files.walk(output)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".jsonl")).toList()) {
        rows.append(Files.readString(file));
      }
    }
    return rows.toString();
  }

  private String nameOf(Fault fault) {
    return cluster.relativize(fault.path()).toString();
  }

  private void take(String sample) throws IOException {
    cluster = Files.createDirectories(folder.resolve("fleet/cluster"));
    for (Path logDir : Samples.named(sample).brokers()) {
      try (Stream<Path> paths = Files.walk(logDir)) {
        for (Path path : paths.toList()) {
          Files.copy(
              path,
              cluster.resolve(logDir.getParent().relativize(path)),
              StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
  }

  /** In the command, {@code @} stands for the cluster's folder and {@code OUT} for a new path. */
  private Run run(String command, FailingDisk disk) {
    output = folder.resolve("out" + runs++);
    TestConsole test = TestConsole.pipe();
    try (EvidenceView view = test.console.view().newRun()) {
      view.mount(cluster, disk);
      test.console.use(view);
      String[] words =
          Stream.of(command.split(" ", -1))
              .map(word -> word.replace("OUT", output.toString()))
              .map(word ->
                  word.equals("@..")
                      ? cluster.getParent().toString()
                      : word.replace("@", cluster + "/"))
              .toArray(String[]::new);
      return new Run(Program.run(test.console, words), test.out(), test.err());
    }
  }
}
