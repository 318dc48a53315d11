package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the documents show of the program's output is what it prints today, but for what "..."
 * leaves out.
 */
class ExcerptsTest {
  private static final Path TRANSCRIPTS = Path.of("cli", "src", "test", "resources", "transcripts");

  @ParameterizedTest
  @CsvSource({
    "README.md, '  What to do, in order (--plan adds the checks and commands)', lost-tombstone.txt",
  })
  void anExcerptIsInTheTranscript(Path document, String with, String transcript)
      throws IOException {
    List<String> excerpt = blockWith(with, Files.readAllLines(document));
    assertFalse(excerpt.isEmpty(), with);
    List<String> printed = Files.readAllLines(TRANSCRIPTS.resolve(transcript));
    List<String> found = new ArrayList<>();
    for (String line : printed) {
      if (found.size() < excerpt.size() && line.equals(excerpt.get(found.size()))) {
        found.add(line);
      }
    }
    assertEquals(excerpt, found);
  }

  /** The lines of the block of code that has that line, without commands and marks of omission. */
  private static List<String> blockWith(String wanted, List<String> document) {
    List<String> block = new ArrayList<>();
    for (String line : document) {
      if (!line.startsWith("```")) {
        block.add(line);
      } else if (block.contains(wanted)) {
        block.removeIf(shown -> shown.strip().equals("...") || shown.startsWith("$ "));
        return block;
      } else {
        block.clear();
      }
    }
    return List.of();
  }
}
