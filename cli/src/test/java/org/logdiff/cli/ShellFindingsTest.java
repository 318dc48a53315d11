package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellFindingsTest {
  @TempDir Path folder;

  private String shell(String commands) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        0, Program.run(test.console, "shell", folder.toString(), "-c", commands), test::err);
    return test.out();
  }

  @Test
  void findingsBeginWithTheCurrentPartition() throws IOException {
    ManyFindingsTest.write(folder, "bar-0", 6);
    ManyFindingsTest.write(folder, "foo-0", 6);
    for (String partition : List.of("bar-0", "foo-0")) {
      String shown = shell("findings > /dev/null; cd " + partition + "; findings");
      assertTrue(shown.startsWith(partition + ": inconsistent"), shown);
      assertTrue(
          shown
              .lines()
              .filter(line -> line.matches(" +\\d+  .*"))
              .findFirst()
              .orElseThrow()
              .contains(partition),
          shown);
    }
    String moved = shell("cd bar-0; findings > /dev/null; cd /foo-0; findings");
    assertEquals(shell("findings > /dev/null; cd foo-0; findings"), moved);
  }
}
