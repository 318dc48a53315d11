package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;

/** Only the owner can read a file that has keys, values or hashes of them. */
class FileModesTest {
  private static final String SAMPLE = "samples/captured/lost-tombstone";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export DIR/kafka2/foo-0 --out OUT",
        "export DIR/kafka2 --topic foo --out OUT/",
        "export DIR/kafka2 --tails --tail foo-0:0 --out OUT/",
        "salvage DIR/kafka2 -p foo-0 --out OUT",
        "clean DIR/kafka2/foo-0 --write OUT",
        "collect DIR/kafka2 -p foo-0 --out OUT",
        "DIR -p foo-0 -k --json OUT",
        "DIR -p foo-0 -k --markdown OUT",
        "DIR -p foo-0 --show-values --report OUT",
        "DIR -p foo-0 --reveal sha256:9da2aeb2 --incident OUT",
        "DIR -p foo-0 --manifest --json OUT",
        "risk DIR -p foo-0 -k --json OUT",
        "key user-17 DIR -p foo-0 --json OUT",
        "inspect DIR/kafka2/foo-0 --json OUT",
        "shell DIR -p foo-0 -c export~OUT"
      })
  @Tag(Effort.SLOW)
  void anOutputWithKeysOrValuesIsPrivate(String command) throws IOException {
    try (Stream<Path> files = Files.walk(written(command))) {
      for (Path file : files.toList()) {
        assertTrue(mode(file).endsWith("------"), file + " " + mode(file));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json", "--report", "--junit", "-k --show-values --metrics"})
  void theUmaskDecidesOnMetricsAndOnDefaultReports(String options) throws IOException {
    assertEquals(
        mode(Files.createFile(folder.resolve("usual"))),
        mode(written("DIR -p foo-0 " + options + " OUT")));
  }

  @Test
  void aReportWithKeysClosesTheFileThatItReplaces() throws IOException {
    Path file = Files.createFile(folder.resolve("out"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertEquals("rw-------", mode(written("DIR -p foo-0 -k --json OUT")));
  }

  @Test
  void savedKeysAreKeptOnlyIfTheNewFileLacksOne() throws IOException {
    String save = "DIR -p foo-0 --quiet --disputed-keys OUT";
    Path old = folder.resolve("out.old");
    String saved = Files.readString(written(save));

    assertEquals(saved, Files.readString(written(save)));
    assertFalse(Files.exists(old));

    String withAnother = saved + saved.replace("user-17", "user-18");
    Files.writeString(folder.resolve("out"), withAnother);
    assertEquals(saved, Files.readString(written(save)));
    assertEquals(withAnother, Files.readString(old));
  }

  /** A tilde stands for a space within a word. */
  private Path written(String command) {
    Path out = folder.resolve("out");
    List<String> words =
        Stream.of(command.split(" "))
            .map(word ->
                word.replace('~', ' ').replace("DIR", SAMPLE).replace("OUT", out.toString()))
            .toList();
    SlimRuns.Run run = SlimRuns.run(words);
    assertTrue(Files.exists(out), run.err());
    return out;
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
