package org.logdiff.cli.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFilesTest {
  @TempDir Path folder;

  /** A path that is too long for the system stops even root, which no permission does. */
  @Test
  void whatCannotBeRemovedNowIsRemovedByALaterRun() throws IOException {
    Path fetched = TemporaryFiles.directory(folder);
    Path records = Files.writeString(fetched.resolve("0.log"), "records");
    Path levels = Path.of(("d".repeat(200) + "/").repeat(12));
    Path obstacle = Files.createDirectories(fetched.resolve(levels)).resolve("obstacle");
    Files.createDirectories(folder.resolve("obstacle").resolve(levels));
    Files.move(folder.resolve("obstacle"), obstacle);

    TemporaryFiles.remove(fetched);
    assertFalse(Files.exists(records));
    TemporaryFiles.removeAbandoned(folder);
    assertTrue(Files.exists(fetched));

    Files.move(obstacle, fetched.resolve("obstacle"));
    TemporaryFiles.removeAbandoned(folder);
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
  }
}
