package org.logdiff.brokers.cluster;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs the main methods of Kafka's tools in one JVM, one call after the other, because the start of
 * a JVM costs far more than a call. Each line of standard input names the directory of a call. The
 * tools get no input, and paths must be absolute, except those of JSON files.
 */
public final class ToolHost {
  /**
   * The script of a tool. The placeholders are the tool's main class, and the host's named pipe.
   */
  static final String SCRIPT =
      """
      for word; do
        [[ $word != [!/]*.json || ! -f $word ]] || word=$PWD/$word
        set -- "${@:2}" "$word"
      done
      call=$(mktemp -d)
      trap 'rm -r "$call"' EXIT
      mkfifo "$call/status"
      exec 5<>"$call/status"
      printf '%%s\\0' %s "$@" >"$call/arguments"
      echo "$call" >'%s'
      read -r status <&5
      cat "$call/out"
      cat "$call/err" >&2
      exit "$status"
      """;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private Outcome outcome;

  private record Outcome(int status, String out, String err) {}

  private ToolHost() {
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    Exit.setExitProcedure((status, message) -> {
      end(status);
      throw new IllegalStateException("the tool has ended");
    });
  }

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    ToolHost host = new ToolHost();
    BufferedReader calls =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String call = calls.readLine(); call != null; call = calls.readLine()) {
      host.run(Path.of(call));
    }
  }

  private void run(Path call) throws IOException, ReflectiveOperationException {
    String[] words = Files.readString(call.resolve("arguments")).split("\0", -1);
    out.reset();
    err.reset();
    outcome = null;
    try {
      Class.forName(words[0])
          .getMethod("main", String[].class)
          .invoke(null, (Object) Arrays.copyOfRange(words, 1, words.length - 1));
      end(0);
    } catch (InvocationTargetException e) {
      e.getCause().printStackTrace();
      end(1);
    }
    Files.writeString(call.resolve("out"), outcome.out);
    Files.writeString(call.resolve("err"), outcome.err);
    // Opened only for writing, the pipe would block for good if the caller was killed.
    try (RandomAccessFile status = new RandomAccessFile(call.resolve("status").toFile(), "rw")) {
      status.writeBytes(outcome.status + "\n");
    }
  }

  /** Only the first end counts, because a tool may catch the exception that stands for its exit. */
  private void end(int status) {
    if (outcome == null) {
      outcome =
          new Outcome(
              status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
  }
}
