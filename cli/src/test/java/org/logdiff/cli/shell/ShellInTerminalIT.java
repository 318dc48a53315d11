package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Sessions in a real terminal, driven by tmux if it is there. */
@EnabledIf("org.logdiff.cli.shell.Tmux#isThere")
class ShellInTerminalIT {
  private static final String SAMPLE = "samples/captured/lost-abort-marker-tv2-killed-cleaned";

  @TempDir Path folder;

  private Tmux shell(int columns, int rows, String variables) throws IOException {
    return new Tmux(
        folder,
        columns,
        rows,
        "cd %s && env -u XDG_CACHE_HOME HOME=/nonexistent %s %s shell kafka1 kafka2 kafka3"
            .formatted(
                Path.of(SAMPLE).toAbsolutePath(),
                variables,
                Path.of("bin/logdiff").toAbsolutePath()));
  }

  @Test
  void completionPagesInterruptsHistoryAndTheEnd() throws IOException {
    Path state = folder.resolve("state");
    try (Tmux tmux = shell(80, 24, "XDG_STATE_HOME=" + state)) {
      tmux.await("3 brokers, 4 partitions. 'findings' shows what is wrong; .*");
      tmux.await("logdiff>");

      tmux.keys("findi", "Tab");
      tmux.await("finding +findings *");
      tmux.keys("s", "Enter");
      tmux.await("1  foo-0  error: lost-abort-marker on kafka2 at offset 5");
      tmux.await("logdiff>");

      tmux.keys("finding ", "Tab");
      tmux.await("logdiff> finding 1 ?");
      tmux.keys("Enter");
      tmux.await("-- more .*");
      tmux.keys("Space");
      tmux.await("  Which replica has what");
      tmux.keys("q");
      String left = tmux.await("foo-0@5>");
      assertFalse(left.contains("Evidence"), left);

      tmux.keys("cd kafka2/f", "Tab");
      tmux.await("foo-0@5> cd kafka2/foo-0 ?");
      tmux.keys("Enter");
      tmux.await("kafka2/foo-0@5>");
      tmux.keys("cd 2", "Tab");
      tmux.keys("C-c");
      tmux.awaitPrompt("kafka2/foo-0@5>");

      tmux.keys("nonsense");
      tmux.await("kafka2/foo-0@5> nonsense");
      tmux.keys("C-c");
      tmux.awaitPrompt("kafka2/foo-0@5>");
      tmux.keys("diff;diff;mark never", "Enter");
      tmux.await("-- more .*");
      tmux.keys("C-c");
      tmux.awaitPrompt("kafka2/foo-0@5>");
      tmux.keys("mark", "Enter");
      tmux.await("kafka2/foo-0@5> mark");
      tmux.keys("goto 7", "Enter");
      String after = tmux.await(" +7 .* COMMIT +producer 2000 *");
      assertFalse(after.lines().anyMatch(line -> line.startsWith("never ")), after);
      tmux.await("kafka2/foo-0@7>");

      tmux.keys("Up", "Up", "Up");
      tmux.await("kafka2/foo-0@7> diff;diff;mark never ?");
      tmux.keys("C-c");
      tmux.awaitPrompt("kafka2/foo-0@7>");
      tmux.keys("C-d");
      tmux.await("exit status 0");
    }
    String history = Files.readString(state.resolve("logdiff/history"));
    assertTrue(history.contains("findings"), history);
    assertTrue(history.contains("goto 7"), history);
  }

  @Test
  void theSideBySideViewFitsInto40Columns() throws IOException {
    try (Tmux tmux = shell(40, 30, "LC_ALL=C.UTF-8")) {
      tmux.await("logdiff>");
      tmux.keys("cd foo-0; around 6", "Enter");
      String screen = tmux.await("foo-0@6>");
      assertTrue(
          screen.lines().anyMatch(line -> line.matches(" +kafka1 +kafka2 +kafka3 *")), screen);
      assertEquals(
          1, screen.lines().filter(line -> line.matches("> +6 +data.*data.*data.*")).count());
    }
  }

  @Test
  void aDumbTerminalGetsPlainLines() throws IOException {
    try (Tmux tmux = shell(80, 24, "TERM=dumb")) {
      tmux.await("logdiff>");
      tmux.keys("abc", "C-c");
      tmux.await("logdiff> .*\\^C");
      tmux.await("logdiff>");
      tmux.keys("cd kafka2/foo-0", "Enter");
      tmux.await("kafka2/foo-0>");
      tmux.keys("next", "Enter");
      tmux.await(" +1 .*|.*empty.*|.*batch.*");
      tmux.keys("C-d");
      tmux.await("exit status 0");
    }
  }
}
