package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A command that is printed without the plan is printed without its checks. */
class AdviceInOnePlaceTest {
  /** "mv new" only puts the copied repair script in place. */
  private static final Pattern COMMAND =
      Pattern.compile("\"[^\"\n]*(kafka-[a-z-]+\\.sh --bootstrap|BACKUP_DIR|\\bmv (?!new ))");

  @Test
  void onlyThePlanAndTheScriptsHaveCommandsThatChangeACluster() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String module : List.of("analysis", "live", "cli")) {
      try (Stream<Path> files = Files.walk(Path.of(module, "src", "main", "java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!file.getParent().endsWith("plan/words")
              && !file.getParent().endsWith("cli/remedy")
              && COMMAND.matcher(Files.readString(file)).find()) {
            found.add(file);
          }
        }
      }
    }
    assertEquals(List.of(), found);
  }
}
