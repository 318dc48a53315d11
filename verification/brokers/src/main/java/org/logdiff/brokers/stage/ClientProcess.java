package org.logdiff.brokers.stage;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * A client of the cluster in a process of its own, which takes lines and answers with lines. It
 * ends with its input, so it does not outlive the capture.
 */
public final class ClientProcess implements AutoCloseable {
  private static final long ANSWER_TIMEOUT_SECONDS = 300;

  private final Process process;
  private final BufferedWriter in;
  private final BufferedReader out;
  private final Path log;

  /**
   * @param log takes what it writes to standard error
   */
  public ClientProcess(List<String> command, Path log) throws IOException {
    this.log = log;
    Files.createDirectories(log.getParent());
    process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    in = process.outputWriter(StandardCharsets.UTF_8);
    out = process.inputReader(StandardCharsets.UTF_8);
  }

  /** The command that runs a class of this program with the jars of a release. */
  public static List<String> java(KafkaRelease release, Class<?> mainClass, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
    // Our classes come first on this program's class path, then today's jars, which must not be
    // seen.
    String ours = System.getProperty("java.class.path").split(":")[0];
    command.add(ours + ":" + release.classPath());
    command.add(mainClass.getName());
    command.addAll(List.of(arguments));
    return command;
  }

  /** Sends a line of fields with tabs between them, and returns the answer. */
  public String ask(String... fields) throws IOException {
    in.write(String.join("\t", fields) + "\n");
    in.flush();
    return answer();
  }

  /** The next line. A client that gives none in time is killed. */
  public String answer() throws IOException {
    CompletableFuture<Void> watchdog =
        CompletableFuture.runAsync(
            this::close,
            CompletableFuture.delayedExecutor(ANSWER_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    try {
      String line = out.readLine();
      if (line == null) {
        throw new IOException("a client ended without an answer, see " + log);
      }
      return line;
    } finally {
      watchdog.cancel(false);
    }
  }

  /** SIGKILL. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
