package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No output replaces a file that the run reads, not even the report of the run's failure. */
class InputOptionsTest {
  private static final String BROKEN = "samples/captured/lost-tombstone";
  private static final String CONTENT = "# 0123456789abcdef0123456789abcdef\n";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "risk --bootstrap-server 127.0.0.1:1 --metadata-only --state FILE --metrics FILE",
        "--bootstrap-server 127.0.0.1:1 --state FILE --junit FILE",
        "--bootstrap-server 127.0.0.1:1 --command-config FILE --markdown FILE",
        BROKEN + " --redact FILE --json FILE",
        BROKEN + " --known FILE --metrics FILE",
        "check " + BROKEN + " --config FILE --metrics FILE --no-such-option"
      })
  void anInputIsKept(String words) throws IOException {
    Path file = Files.writeString(folder.resolve("input"), CONTENT);
    TestConsole test = TestConsole.pipe();
    assertEquals(2, Program.run(test.console, words.replace("FILE", file.toString()).split(" ")));
    assertEquals(CONTENT, Files.readString(file));
    assertTrue(test.err().contains("because that is the file of"), test.err());
  }

  @Test
  void aReportMayReplaceTheKnownFindings() throws IOException {
    Path file = Files.writeString(folder.resolve("last.json"), CONTENT);
    assertEquals(
        1, Program.run(TestConsole.pipe().console, BROKEN, "--known=" + file, "--json=" + file));
    assertTrue(Files.readString(file).contains("lost-tombstone"));
  }
}
