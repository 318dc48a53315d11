package org.logdiff.fuzz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Files for the parsers that read from a disk. They lie below the working directory. */
final class Scratch {
  static final Path DIRECTORY = Path.of("scratch").toAbsolutePath();

  private Scratch() {}

  static Path write(String name, byte[] content) throws IOException {
    Path file = DIRECTORY.resolve(name);
    if (!Files.isDirectory(file.getParent())) {
      Files.createDirectories(file.getParent());
    }
    // Not emptied first: ext4 flushes a file that is written again after that.
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (ByteBuffer bytes = ByteBuffer.wrap(content); bytes.hasRemaining(); ) {
        out.write(bytes);
      }
      out.truncate(content.length);
    }
    return file;
  }
}
