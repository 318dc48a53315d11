package org.logdiff.cli.inspect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.logdiff.analysis.inspect.ValueDecoder;
import org.logdiff.format.Bytes;

/**
 * A program of the user's that decodes values: for each it gets one line of base64 on its standard
 * input and gives one line back, at once. So a schema registry's formats need no classes here.
 *
 * <p>If it ends, gives no line in time or more than one, this is said once and no more values are
 * decoded.
 */
public final class ProgramDecoder implements ValueDecoder, AutoCloseable {
  private static final long PATIENCE_MS = 10_000;
  private static final long PAUSE_MS = 1;

  /** How long a program whose streams are closed may take to end. */
  private static final long GRACE_MS = 100;

  /** What a line has beyond that is dropped: only so much of a value is shown anyway. */
  private static final int LONGEST_LINE_BYTES = 1 << 20;

  private final String command;
  private final Consumer<String> complaints;
  private final long patienceMs;
  private Process process;

  /**
   * Feeds the program: one that does not read, or answers before it has read all, would hold up who
   * writes once the pipes between are full.
   */
  private ExecutorService feeder;

  private boolean hasFailed;

  /**
   * @param command for the shell
   * @param complaints is told if the program fails
   */
  public ProgramDecoder(String command, Consumer<String> complaints) {
    this(command, complaints, PATIENCE_MS);
  }

  ProgramDecoder(String command, Consumer<String> complaints, long patienceMs) {
    this.command = command;
    this.complaints = complaints;
    this.patienceMs = patienceMs;
  }

  /** Whether it could not do its work. */
  public boolean hasFailed() {
    return hasFailed;
  }

  @Override
  public Optional<String> decode(Bytes value) {
    if (hasFailed) {
      return Optional.empty();
    }
    try {
      if (process == null) {
        process =
            new ProcessBuilder("/bin/sh", "-c", command).redirectError(Redirect.INHERIT).start();
        feeder = Executors.newSingleThreadExecutor(ProgramDecoder::daemon);
      } else if (process.getInputStream().available() > 0) {
        throw new IOException("it printed more than one line for a value");
      }
      feeder.execute(() -> feed(process.getOutputStream(), value));
      return Optional.of(line(process.getInputStream()));
    } catch (IOException e) {
      fail(why(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      fail("interrupted");
    }
    return Optional.empty();
  }

  private static Thread daemon(Runnable feeding) {
    Thread thread = new Thread(feeding, "decoder");
    thread.setDaemon(true);
    return thread;
  }

  private static void feed(OutputStream in, Bytes value) {
    try {
      in.write(Base64.getEncoder().encode(value.toArray()));
      in.write('\n');
      in.flush();
    } catch (IOException e) {
      // the program does not read any more; that no line comes tells it
    }
  }

  private String line(InputStream out) throws IOException, InterruptedException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMs);
    while (true) {
      boolean isInTime = System.nanoTime() - until < 0;
      if (isInTime && (out.available() > 0 || !process.isAlive())) {
        int b = out.read();
        if (b < 0) {
          throw new IOException("it has exited");
        } else if (b == '\n') {
          return line.toString(StandardCharsets.UTF_8);
        } else if (line.size() < LONGEST_LINE_BYTES) {
          line.write(b);
        }
      } else if (!isInTime) {
        throw new IOException(
            "no complete line came within "
                + patienceMs
                + " ms; it must print and flush one line for each line that it reads");
      } else {
        Thread.sleep(PAUSE_MS);
      }
    }
  }

  /** If it has ended, all that the stream tells is that it is closed. */
  private String why(IOException e) {
    try {
      boolean hasEnded = process != null && process.waitFor(GRACE_MS, TimeUnit.MILLISECONDS);
      return hasEnded ? "it has exited with status " + process.exitValue() : e.getMessage();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return e.getMessage();
    }
  }

  private void fail(String why) {
    hasFailed = true;
    complaints.accept("the decoder '" + command + "' failed: " + why);
    close();
  }

  /** Ends the program, and what the shell has started for it. */
  @Override
  public void close() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
      feeder.shutdownNow();
    }
  }
}
