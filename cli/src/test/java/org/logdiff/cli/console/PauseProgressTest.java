package org.logdiff.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PauseProgressTest {
  private static final String WIPED = "\r" + " ".repeat(79) + "\r";

  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

  private String shown() {
    return screen.toString(StandardCharsets.UTF_8);
  }

  private void readUntilDrawn(PauseProgress progress) throws InterruptedException {
    while (!shown().contains(" MiB so far")) {
      progress.read(8 << 20);
      Thread.sleep(20);
    }
  }

  @Test
  @Timeout(120)
  void aPauseShowsTheEarlierRowsAndIsWipedByTheNextOne() throws InterruptedException {
    Console console = new Console(screen, screen, true, true, true, Map.of());
    try (PauseProgress progress = new PauseProgress(console)) {
      console.out().print("first\n");
      readUntilDrawn(progress);
      console.out().print("second\n");
      console.out().flush();
    }

    assertTrue(shown().startsWith("first\n\rreading, "), shown());
    assertTrue(shown().endsWith(WIPED + "second\n"), shown());
  }

  @Test
  @Timeout(120)
  void aComplaintWipesItToo() throws InterruptedException {
    Console console = new Console(screen, screen, true, true, true, Map.of());
    try (PauseProgress progress = new PauseProgress(console)) {
      readUntilDrawn(progress);
      console.complain("gone");
    }

    assertTrue(shown().endsWith(WIPED + "logdiff: gone\n"), shown());
  }

  @Test
  void aPipeIsLeftAlone() {
    Console console = new Console(screen, screen, false, true, true, Map.of());
    try (PauseProgress progress = new PauseProgress(console)) {
      console.out().print("first\n");
      progress.read(1L << 40);
    }

    assertEquals("", shown());
  }
}
