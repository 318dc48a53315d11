package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** No output that has failed looks complete. */
class UnwrittenOutputTest {
  @TempDir Path folder;

  /** Java ignores SIGXFSZ, so beyond the limit each write fails as it does on a full disk. */
  @Test
  @Tag(Effort.SLOW)
  void onAFullDiskNoEarlierFilePassesForThisRuns() throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "ulimit -f 0; exec \"$@\"",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--partition=foo-0"));
    Samples.named("lost-tombstone")
        .brokers()
        .forEach(broker -> command.add(broker.toAbsolutePath().toString()));
    // The list of disputed keys is empty, and needs no space.
    List<String> options =
        FormOptions.OUTPUTS.stream().filter(each -> !each.equals("--disputed-keys")).toList();
    for (String option : options) {
      command.add(option + "=" + Files.writeString(file(option), "earlier"));
    }
    Files.writeString(folder.resolve("json.old"), "older");

    Process run = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> screen = run.inputReader().lines().toList();
    assertEquals(1, run.waitFor(), screen.toString());

    String last = screen.get(screen.size() - 1);
    assertTrue(last.startsWith("logdiff: NOT WRITTEN: "), last);
    for (String option : options) {
      if (option.equals("--metrics")) {
        assertTrue(last.contains(file(option) + " (the file there is of an EARLIER run)"), last);
        assertEquals("earlier", Files.readString(file(option)));
      } else {
        String aside = option.substring(2) + (option.equals("--json") ? ".old2" : ".old");
        assertTrue(
            last.contains(file(option) + " (the file of an earlier run is now " + aside), last);
        assertFalse(Files.exists(file(option)), option);
        assertEquals("earlier", Files.readString(folder.resolve(aside)));
      }
    }
    assertEquals("older", Files.readString(folder.resolve("json.old")));
  }

  @Test
  void theFailureIsTheLastLineAlsoAfterTheMonitoringFilesAreWrittenAgain() throws IOException {
    TestConsole test = new TestConsole();
    List<String> arguments =
        new ArrayList<>(List.of("-p", "foo-0", "--junit=/dev/full", "--metrics=" + file("--m")));
    Samples.named("healthy").brokers().forEach(broker -> arguments.add(broker.toString()));
    assertEquals(2, Program.run(test.console, arguments.toArray(String[]::new)));
    assertEquals(
        List.of(
            "logdiff: cannot write /dev/full: No space left on device",
            "logdiff: NOT WRITTEN: /dev/full"),
        test.err().lines().toList());
    assertTrue(Files.size(file("--m")) > 0);
  }

  private Path file(String option) {
    return folder.resolve(option.substring(2));
  }
}
