package org.logdiff.cli.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that an option names, as one of known findings. It is no evidence, and so may be a pipe,
 * as {@code <(...)} of a shell gives one: it is read once, from its beginning to its end.
 */
public final class InputFile {
  private InputFile() {}

  /**
   * Reads it whole.
   *
   * @throws IOException if it cannot be read, is a directory, or has more than {@code limitBytes}
   */
  public static byte[] readAll(Path path, int limitBytes) throws IOException {
    if (Files.isDirectory(path)) {
      throw new IOException("expected a file, found a directory");
    }
    refuseAbove(limitBytes, Files.size(path)); // the size of a pipe is 0
    try (InputStream in = Files.newInputStream(path)) {
      byte[] bytes = in.readNBytes(limitBytes + 1);
      refuseAbove(limitBytes, bytes.length);
      return bytes;
    }
  }

  private static void refuseAbove(int limitBytes, long sizeBytes) throws IOException {
    if (sizeBytes > limitBytes) {
      throw new IOException("more than the limit of " + limitBytes + " bytes");
    }
  }
}
