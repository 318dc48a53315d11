package org.logdiff.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
  @Test
  void longWorkIsDrawnAndWiped() throws InterruptedException {
    StringWriter terminal = new StringWriter();
    try (ProgressLine line =
        new ProgressLine(true, terminal, new Printable(true), new Interruption())) {
      long total = 4L << 30;
      long done = 0;
      while (!terminal.toString().contains(" MiB/s foo-0") && done < total) {
        Thread.sleep(100);
        done += total / 4096;
        line.advanced("foo-0\u001b: comparing", done, total);
      }
    }
    String drawn = terminal.toString();
    assertTrue(drawn.contains("/4096 MiB"), drawn);
    assertTrue(drawn.contains(" MiB/s"), drawn);
    assertTrue(drawn.contains("foo-0\\x1b"), drawn);
    assertTrue(drawn.endsWith("\r" + " ".repeat(79) + "\r"), drawn);
    assertTrue(drawn.chars().allMatch(c -> c == '\r' || (c >= ' ' && c < 0x7f)), drawn);
  }

  @Test
  void theStepsAfterAFullBarShowTheirOwnProgress() throws InterruptedException {
    StringWriter terminal = new StringWriter();
    try (ProgressLine line =
        new ProgressLine(true, terminal, new Printable(true), new Interruption())) {
      line.planned(": comparing", () -> 100);
      line.advanced("foo-0: comparing", 100, 100);
      Thread.sleep(1100);
      line.counted("foo-0: finding the causes", 1200, 18_420, "keys");
      Thread.sleep(250);
      line.advanced("foo-0: sequences", 3 << 20, 9 << 20);
    }
    String drawn = terminal.toString();
    assertTrue(drawn.contains("\rfoo-0: finding the causes, 1200 of 18,420 keys "), drawn);
    assertTrue(drawn.contains("\rfoo-0: sequences, 3 of 9 MiB "), drawn);
    assertTrue(drawn.endsWith("\r" + " ".repeat(79) + "\r"), drawn);
  }

  @Test
  void withoutATerminalNothingIsDrawn() throws InterruptedException {
    StringWriter file = new StringWriter();
    try (ProgressLine line =
        new ProgressLine(false, file, new Printable(true), new Interruption())) {
      line.advanced("foo-0: comparing", 1, 2);
      Thread.sleep(1100);
      line.advanced("foo-0: comparing", 2, 2);
    }
    assertEquals("", file.toString());
  }
}
