package org.logdiff.brokers.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A command in a shell, as somebody at a terminal follows it. What it says is shown. */
public final class Running {
  /** After a proven loss, a script offers to write the keys again. */
  public static final String OFFER = "Answer yes to write these keys";

  private static final long TIMEOUT_MINUTES = 40;

  private final String command;
  private final Process process;
  private final BufferedReader output;
  private final StringBuilder said = new StringBuilder();
  private boolean hasInputEnded;

  Running(String command, ProcessBuilder shell) throws IOException {
    this.command = command;
    System.out.println("$ " + command);
    process = shell.redirectErrorStream(true).start();
    output = process.inputReader(StandardCharsets.UTF_8);
    CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES).execute(this::kill);
  }

  /**
   * Follows it up to a line with one of these texts. An {@link #OFFER} on the way is declined, so
   * that a trial judges the rebuild alone.
   *
   * @return what it said on the way; null if it ended first
   */
  public String until(String... texts) throws IOException {
    int from = said.length();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      System.out.println("  " + line);
      said.append(line).append('\n');
      if (Stream.of(texts).anyMatch(line::contains)) {
        return said.substring(from);
      }
      if (line.contains(OFFER) && !hasInputEnded) {
        type("no");
      }
    }
    return null;
  }

  /** Follows it up to the {@link #OFFER}, which must be its first question. */
  public Running untilOffer() throws IOException {
    String heard = until("Type ", OFFER);
    if (heard == null || !heard.contains(OFFER)) {
      throw new IllegalStateException(command + " has not come to its offer to write the keys");
    }
    return this;
  }

  /** Answers yes if {@code logdiff-repair produce} asks about an undo, or about absent keys. */
  public Running wantingAllKeys() throws IOException {
    while (until("Type yes or no") != null) {
      type("yes");
    }
    return this;
  }

  public boolean hasEnded() {
    return !process.isAlive();
  }

  public boolean hasSaid(String text) {
    return said.indexOf(text) >= 0;
  }

  public void type(String line) throws IOException {
    System.out.println("  > " + line);
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
  }

  /** As Ctrl-D does. */
  public void endInput() throws IOException {
    hasInputEnded = true;
    process.getOutputStream().close();
  }

  /** Follows it to its end, and types nothing more. */
  public int status() throws IOException, InterruptedException {
    endInput();
    while (until("") != null) {
      // Shown and kept.
    }
    return process.waitFor();
  }

  /** With all that it has started, and without a chance to tidy up. */
  public void kill() {
    if (process.isAlive()) {
      List<ProcessHandle> started = process.descendants().toList();
      process.destroyForcibly();
      started.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /**
   * Follows it to its end, and types nothing more.
   *
   * @return all that it said
   * @throws IllegalStateException unless it ends with this status, and has said this text
   */
  public String ends(int status, String text) throws IOException, InterruptedException {
    if (status() != status || said.indexOf(text) < 0) {
      throw new IllegalStateException(
          "%s ended with %d; expected were %d and '%s'"
              .formatted(command, process.exitValue(), status, text));
    }
    return said.toString();
  }
}
