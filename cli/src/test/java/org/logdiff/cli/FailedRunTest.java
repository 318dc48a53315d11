package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.compare.CompareCommand;

/** However a run fails, its monitoring files no longer show the last good run. */
class FailedRunTest {
  private static final String HEALTHY = "samples/captured/healthy";

  @TempDir Path folder;

  private String[] withFiles(String words) {
    return "%s --metrics %s/m.prom --junit=%2$s/j.xml --markdown %2$s/s.md"
        .formatted(words.replace("FOLDER", folder.toString()), folder)
        .split(" +");
  }

  private String file(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }

  private void assertFailed(String prefix, String reason) throws IOException {
    String metrics = file("m.prom");
    assertTrue(
        metrics.matches("(?s).*\n" + prefix + "exit_status\\{[^}]*run=\"m\"} 2\n.*"), metrics);
    assertTrue(file("j.xml").contains("errors=\"1\""), file("j.xml"));
    assertTrue(file("j.xml").contains(reason), file("j.xml"));
    assertTrue(file("s.md").contains("the run has failed"), file("s.md"));
  }

  @ParameterizedTest
  @CsvSource({
    "logdiff_, " + HEALTHY + " --no-such-option, --no-such-option",
    "logdiff_, diff " + HEALTHY + " --max-keys many, --max-keys",
    "logdiff_, " + HEALTHY + " --known FOLDER/absent, --known",
    "logdiff_, " + HEALTHY + " --json FOLDER/absent/report.json, cannot write",
    "logdiff_, --bootstrap-server 127.0.0.1:1 --command-config FOLDER/absent, absent",
    "logdiff_risk_, risk, at least two",
    "logdiff_check_, check " + HEALTHY + " --quick --deep, --quick",
    "logdiff_start_, start " + HEALTHY + "/kafka1 --config FOLDER/absent, absent",
    "logdiff_fleet_, fleet " + HEALTHY + ", --out",
  })
  void aRefusal(String prefix, String words, String reason) throws IOException {
    TestConsole test = TestConsole.pipe();
    assertEquals(2, Program.run(test.console, withFiles(words)), test.err());
    assertFailed(prefix, reason);
  }

  @Test
  void aRefusalOfUsage() throws IOException {
    String metrics = folder.resolve("m.prom").toString();
    assertEquals(2, Program.run(TestConsole.pipe().console, "usage", "--metrics", metrics));
    assertTrue(file("m.prom").contains("logdiff_usage_exit_status{run=\"m\"} 2"));
  }

  @Test
  void aBugOfOurs() throws IOException {
    TestConsole test = TestConsole.pipe();
    CompareCommand command =
        new CompareCommand(
            test.console,
            (request, progress) -> {
              throw new OutOfMemoryError("Java heap space");
            },
            CommandTree.questions());
    assertEquals(
        2,
        Program.run(
            test.console, () -> CommandTree.settled(command, test.console), withFiles(HEALTHY)));
    assertFailed("logdiff_", "out of memory");
  }

  @Test
  void resultsThatAreLostAfterTheMetricsWereWritten() throws IOException {
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException("No space left on device");
          }
        };
    assertEquals(2, Program.run(new TestConsole(full).console, withFiles(HEALTHY)));
    assertFailed("logdiff_", "No space left on device");
  }

  @Test
  void aResultWithStatus2KeepsItsCounts() throws IOException {
    assertEquals(
        2, Program.run(TestConsole.pipe().console, withFiles(HEALTHY + " -p foo-0,bar-7")));
    assertTrue(file("m.prom").contains("verdict=\"consistent\"} 1"), file("m.prom"));
  }

  @Test
  void theReasonIsNotWrittenWithRedaction() throws IOException {
    Program.run(TestConsole.pipe().console, withFiles(HEALTHY + " --redact FOLDER/hidden-name"));
    assertFailed("logdiff_", "standard error");
    assertFalse(file("j.xml").contains("hidden-name"));
  }

  @Test
  void nothingIsWrittenIntoTheEvidence() throws IOException {
    TestConsole test = TestConsole.pipe();
    assertEquals(2, Program.run(test.console, withFiles("FOLDER --no-such-option")));
    assertEquals(0, folder.toFile().list().length, test.err());
  }

  /** The run blocks while it reads its {@code --known} file, which is a named pipe. */
  @Test
  void aSchedulersTimeout() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    builder.command().addAll(List.of(withFiles(HEALTHY + " --known " + pipe)));
    Process run = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    // The shell's redirection returns once the run has opened the pipe, and keeps it open.
    Process scheduler =
        new ProcessBuilder(
                "sh",
                "-c",
                "exec 3>\"$0\"; kill -TERM \"$1\"; exec sleep 300",
                pipe.toString(),
                "" + run.pid())
            .start();
    try {
      assertTrue(run.waitFor(2, TimeUnit.MINUTES));
    } finally {
      run.destroyForcibly();
      scheduler.destroyForcibly();
    }
    assertEquals(143, run.exitValue());
    assertFailed("logdiff_", "interrupted by SIGTERM");
  }
}
