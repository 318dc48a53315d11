package org.logdiff.cli.compare.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Runs scripts with stand-ins on the PATH, which pass each call to a {@link ModelCluster}. */
final class StandIns {
  /** Only an argument: the stand-ins connect to nothing but the test. */
  static final String SERVER = "127.0.0.1:9092";

  final Map<String, String> environment = new HashMap<>(Map.of("WAIT_SECONDS", "0"));
  private final Path home;
  private final ModelCluster cluster;

  /** A script that has ended. */
  record Run(int status, String said) {
    Run ends(int expected, String... texts) {
      assertEquals(expected, status, said);
      for (String text : texts) {
        assertTrue(said.contains(text), text + " is not in:\n" + said);
      }
      return this;
    }

    Run never(String text) {
      assertFalse(said.contains(text), said);
      return this;
    }
  }

  StandIns(Path directory, ModelCluster cluster) throws Exception {
    this.cluster = cluster;
    home = Files.createTempDirectory(directory, "run");
    try (InputStream in = StandIns.class.getResourceAsStream("/remedy/stand-in.sh")) {
      Files.copy(in, home.resolve("stand-in"));
    }
    // Another process writes them: were one open here, a process that a test beside this one
    // starts could still hold it open when it is run, which is refused ("Text file busy").
    String install =
        "mkdir bin calls; cp stand-in bin/sleep; chmod +x bin/sleep; for t in cluster configs"
            + " run-class leader-election log-dirs"
            + " reassign-partitions topics transactions; do ln -s sleep bin/kafka-$t.sh; done;"
            + " ln -s sleep bin/logdiff; ln -s sleep bin/kubectl";
    assertEquals(
        0, new ProcessBuilder("sh", "-ec", install).directory(home.toFile()).start().waitFor());
  }

  Path file(String name) {
    return home.resolve(name);
  }

  /** Runs a script with sh. */
  Run run(String script, String typed, String... arguments) throws Exception {
    Redirect input = Redirect.from(Files.writeString(file("typed"), typed).toFile());
    return run(script, input, process -> "", arguments);
  }

  /** The same, but the answer is made and typed only when the script has asked for it. */
  Run answerLater(String script, String question, Callable<String> answer, String... arguments)
      throws Exception {
    return run(
        script,
        Redirect.PIPE,
        process -> {
          ByteArrayOutputStream said = new ByteArrayOutputStream();
          try (OutputStream typed = process.getOutputStream()) {
            for (int next; (next = process.getInputStream().read()) >= 0; ) {
              said.write(next);
              if (next == '\n' && said.toString(UTF_8).contains(question)) {
                typed.write(answer.call().getBytes(UTF_8));
                break;
              }
            }
          }
          return said.toString(UTF_8);
        },
        arguments);
  }

  /** Follows a script for a while, and gives what it has said in that time. */
  private interface Dialogue {
    String with(Process process) throws Exception;
  }

  private Run run(String script, Redirect input, Dialogue dialogue, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>(List.of("sh", script));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().merge("PATH", file("bin").toString(), (old, own) -> own + ":" + old);
    builder.environment().put("HOME", home.toString());
    builder.environment().putAll(environment);
    builder.redirectInput(input);
    CompletableFuture<Void> serving = new CompletableFuture<>();
    Run run;
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      builder.environment().put("STAND_IN_PORT", Integer.toString(server.getLocalPort()));
      new Thread(() -> serve(server, serving)).start();
      Process process = builder.redirectErrorStream(true).start();
      String said =
          dialogue.with(process) + new String(process.getInputStream().readAllBytes(), UTF_8);
      run = new Run(process.waitFor(), said);
    }
    serving.get();
    return run;
  }

  private void serve(ServerSocket server, CompletableFuture<Void> serving) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        String call =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        socket.getOutputStream().write((answer(call) + "\n").getBytes(UTF_8));
      } catch (IOException | RuntimeException e) {
        if (!server.isClosed()) {
          serving.completeExceptionally(e);
        }
      }
    }
    serving.complete(null);
  }

  private int answer(String call) throws IOException {
    List<String> words = List.of(Files.readString(Path.of(call + ".arguments")).split("\0"));

    ModelCluster.Answer answer = cluster.answer(words);
    Files.writeString(Path.of(call + ".out"), answer.out(), ISO_8859_1);
    Files.writeString(Path.of(call + ".err"), answer.err());
    return answer.status();
  }
}
