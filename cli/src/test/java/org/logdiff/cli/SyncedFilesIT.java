package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;

/** Follows the system calls with {@code strace}, since nothing else shows a sync. */
@Tag(Effort.LONG)
class SyncedFilesIT {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"risk --metadata-only --state", "--report", "collect --whole --to"})
  void allIsSyncedBeforeItGetsItsNameAndTheDirectoryAfterwards(String command) throws Exception {
    assumeTrue(canTrace(), "strace is not installed, or not allowed");
    Path target = folder.toRealPath().resolve("result");
    Path trace = folder.resolve("trace");
    try (WatchedCluster cluster = new WatchedCluster(folder, 2)) {
      List<String> words = new ArrayList<>(List.of("strace", "-f", "-y", "-o", trace.toString()));
      words.addAll(List.of("--seccomp-bpf", "-e", "trace=fsync,/^rename"));
      words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      words.addAll(
          List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
      words.add(Main.class.getName());
      words.addAll(List.of(command.split(" ")));
      words.addAll(List.of(target.toString(), "--bootstrap-server=" + cluster.brokers.address()));
      Path printed = folder.resolve("printed");
      Process run =
          new ProcessBuilder(words)
              .redirectErrorStream(true)
              .redirectOutput(printed.toFile())
              .start();
      assertEquals(0, run.waitFor(), Files.readString(printed));
    }
    String calls = Files.readString(trace);
    Matcher rename =
        Pattern.compile("\"([^\"]+)\", [^\"\n]*\"" + Pattern.quote(target + "\"")).matcher(calls);
    assertTrue(rename.find(), calls);
    try (Stream<Path> all = Files.walk(target)) {
      for (Path each : all.toList()) {
        Path temporary = Path.of(rename.group(1)).resolve(target.relativize(each));
        assertTrue(isSynced(temporary, calls.substring(0, rename.start())), each + " in " + calls);
      }
    }
    assertTrue(isSynced(target.getParent(), calls.substring(rename.end())), calls);
  }

  private static boolean isSynced(Path path, String calls) {
    return Pattern.compile("fsync\\(\\d+<" + Pattern.quote(path + ">")).matcher(calls).find();
  }

  private static boolean canTrace() throws InterruptedException {
    try {
      return new ProcessBuilder("strace", "-o", "/dev/null", "true").start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
