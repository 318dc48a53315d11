package org.logdiff.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.output.monitoring.ComparisonOutcome;

/**
 * One comparison, in a process of its own, so that neither a hang nor a lack of memory in it can
 * stop the observations.
 */
final class ComparisonProcess {
  private static final int LONGEST_TEXT_BYTES = 256 << 10;
  private static final long GRACE_SECONDS = 10;
  private static final int STATUS_OF_SIGKILL = 137;
  private static final String COMPLAINT = "logdiff: ";

  private final Process process;
  private final Path text;
  private final Path messages;
  private final Path outcome;
  private long messageBytes;
  private long progressNanos = System.nanoTime();
  private String whyEnded;

  /**
   * @param onExit is called by another thread
   */
  ComparisonProcess(
      Runs runs,
      List<String> arguments,
      WatchDirectory directory,
      ComparisonKind kind,
      Runnable onExit)
      throws IOException {
    text = directory.file(kind, "txt");
    messages = directory.file(kind, "log");
    outcome = directory.file(kind, "outcome");
    Files.deleteIfExists(outcome);
    List<String> all = new ArrayList<>(arguments);
    all.add(ComparisonOutcome.OPTION + "=" + outcome);
    all.add("--report=" + directory.report(kind));
    process =
        new ProcessBuilder(runs.inOwnProcess(all))
            .redirectOutput(text.toFile())
            .redirectError(messages.toFile())
            .start();
    var unused = process.onExit().thenRun(onExit);
    offerToOutOfMemoryKiller();
  }

  /** If the machine runs out of memory, Linux is to kill this process and not its parent. */
  private void offerToOutOfMemoryKiller() {
    try {
      Files.writeString(Path.of("/proc", Long.toString(process.pid()), "oom_score_adj"), "1000");
    } catch (IOException e) {
      return; // it is another system, or the process has ended
    }
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** A comparison writes a line each minute while it makes progress ({@code FetchReporter}). */
  void endIfStalled(long limitMs) throws InterruptedException {
    long bytes = messages.toFile().length();
    if (bytes != messageBytes) {
      messageBytes = bytes;
      progressNanos = System.nanoTime();
    } else if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - progressNanos) >= limitMs) {
      whyEnded = "it reported no progress for " + Figures.duration(limitMs) + " (--stall-limit)";
      end();
    }
  }

  /** SIGTERM lets it remove the records that it has fetched. After SIGKILL, the next run does. */
  void end() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor(GRACE_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Of a process that has ended; empty if it has failed. Status 2 can come with a result. */
  Optional<ComparisonOutcome> outcome() {
    try {
      return Optional.of(ComparisonOutcome.read(outcome));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The report, as it was printed. */
  String text() {
    try {
      return beginning(text);
    } catch (IOException e) {
      return "";
    }
  }

  /** Why a process that has ended has no result. */
  String problem() {
    if (whyEnded != null) {
      return whyEnded;
    }
    if (process.exitValue() == STATUS_OF_SIGKILL) {
      return "it was killed, probably for lack of memory: allow more, or give a smaller --memory";
    }
    List<String> complaints = complaints();
    return complaints.isEmpty()
        ? "it ended with status " + process.exitValue() + "; see " + messages
        : complaints.get(complaints.size() - 1);
  }

  /** What it has said on standard error, apart from its progress. */
  List<String> complaints() {
    try {
      return beginning(messages)
          .lines()
          .filter(line -> line.startsWith(COMPLAINT))
          .map(line -> line.substring(COMPLAINT.length()))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static String beginning(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String beginning = new String(in.readNBytes(LONGEST_TEXT_BYTES), UTF_8);
      return in.read() < 0 ? beginning : beginning + "\n[The rest is in " + file + ".]\n";
    }
  }
}
