package org.logdiff.cli.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputFileTest {
  @TempDir Path folder;

  /** No array holds as many bytes as this limit, so reading would end in an OutOfMemoryError. */
  @Test
  void aFileAboveTheLimitIsRefusedUnread() throws IOException {
    Path file = folder.resolve("sparse");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(1L << 32);
    }
    int limitBytes = Integer.MAX_VALUE - 1;
    assertEquals(
        "more than the limit of " + limitBytes + " bytes",
        assertThrows(IOException.class, () -> InputFile.readAll(file, limitBytes)).getMessage());
  }
}
