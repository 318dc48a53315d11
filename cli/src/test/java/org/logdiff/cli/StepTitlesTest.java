package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A step's title fits one line of 80 columns, in every stored output. */
class StepTitlesTest {
  @Test
  void noTitleGoesOnInTheNextLine() throws IOException {
    List<String> titles = new ArrayList<>();
    for (String folder : List.of("transcripts", "shell", "text")) {
      try (Stream<Path> files = Files.list(Golden.RESOURCES.resolve(folder))) {
        for (Path file : files.toList()) {
          Files.readString(file)
              .lines()
              .dropWhile(line -> !line.startsWith("  What to do"))
              .filter(line -> line.matches(" {2}\\d+(-\\d+)?\\. .*"))
              .forEach(titles::add);
        }
      }
    }

    assertTrue(titles.size() > 100, "titles found: " + titles.size());
    assertEquals(
        List.of(),
        titles.stream().filter(title -> !title.matches(".{1,79}[.:]")).distinct().toList());
  }
}
