package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** The programs of docs/reference/library.md compile and run by themselves. */
@Tag(Effort.SLOW)
class LibraryPageTest {
  @ParameterizedTest
  @CsvSource({
    "0, kafka2/foo-0/00000000000000000000.log, 1 value",
    "1, '', lost-tombstone on kafka2"
  })
  void prints(int program, String path, String line, @TempDir Path folder)
      throws IOException, InterruptedException {
    String source =
        Pattern.compile("(?s)```java\n(.*?)```")
            .matcher(Files.readString(Path.of("docs", "reference", "library.md")))
            .results()
            .toList()
            .get(program)
            .group(1);
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Files.writeString(folder.resolve("Example.java"), source).toString(),
                Samples.named("lost-tombstone").directory().resolve(path).toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, java.waitFor(), printed);
    assertTrue(printed.lines().anyMatch(line::equals), printed);
  }
}
