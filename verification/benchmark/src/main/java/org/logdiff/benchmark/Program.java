package org.logdiff.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A program that is measured.
 *
 * @param name as in the table
 * @param words of the command
 * @param environment beside that of this process
 * @param runs at most so many
 */
record Program(String name, List<String> words, Map<String, String> environment, int runs) {
  /** Linux adds the bytes that a process has read to those of the parent that waits for it. */
  private static final String MEASURE =
      "/usr/bin/time -o \"$0\" -f '%e %U %S %M %x' \"$@\"; grep rchar /proc/$$/io >>\"$0\"";

  /** One that runs in a shell, output discarded. */
  static Program shell(String name, String command) {
    return new Program(name, List.of("bash", "-c", command), Map.of(), Integer.MAX_VALUE);
  }

  /** As this one, on the first processor only. */
  Program onOneCore(String newName) {
    List<String> pinned = new ArrayList<>(List.of("taskset", "-c", "0"));
    pinned.addAll(words);
    return new Program(newName, pinned, environment, runs);
  }

  /**
   * Two of this one side by side, each on a processor of its own: what they take longer than one,
   * they take since the processors share memory, caches or a core.
   */
  Program twiceAtOnce(String newName) {
    List<String> both =
        new ArrayList<>(
            List.of("bash", "-c", "taskset -c 0 \"$@\" & taskset -c 1 \"$@\" & wait", "bash"));
    both.addAll(words);
    return new Program(newName, both, environment, runs);
  }

  /** As this one, with a new path as its last argument, which is removed afterwards. */
  Program withTemporaryTarget(String fileName) {
    String script = "to=$(mktemp -d) && trap 'rm -r \"$to\"' EXIT && \"$@\" \"$to/$0\"";
    List<String> all = new ArrayList<>(List.of("bash", "-c", script, fileName));
    all.addAll(words);
    return new Program(name, all, environment, runs);
  }

  /** As this one, run so many times at most. */
  Program atMost(int count) {
    return new Program(name, words, environment, count);
  }

  /** Runs it once, with its output discarded. */
  Measurement run() throws IOException, InterruptedException {
    Path times = Files.createTempFile("benchmark", ".time");
    try {
      List<String> timed = new ArrayList<>(List.of("bash", "-c", MEASURE, times.toString()));
      timed.addAll(words);
      ProcessBuilder builder = new ProcessBuilder(timed);
      builder.environment().putAll(environment);
      builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
      builder.redirectError(ProcessBuilder.Redirect.DISCARD);
      builder.redirectInput(Path.of("/dev/null").toFile());
      builder.start().waitFor();
      return Measurement.parse(Files.readAllLines(times));
    } finally {
      Files.delete(times);
    }
  }
}
