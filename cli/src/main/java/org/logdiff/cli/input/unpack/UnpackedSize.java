package org.logdiff.cli.input.unpack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Measures a zip file that a library is to read. The sizes that it states can be wrong, so the
 * bytes are counted.
 */
public final class UnpackedSize {
  private UnpackedSize() {}

  /** In bytes. It stops counting once it has passed the limit. */
  public static long of(Path zip, long limitBytes) throws IOException {
    long bytes = 0;
    byte[] buffer = new byte[1 << 16];
    try (ZipFile archive = new ZipFile(zip.toFile())) {
      for (ZipEntry entry : archive.stream().toList()) {
        try (InputStream in = archive.getInputStream(entry)) {
          for (int count = in.read(buffer);
              count >= 0 && bytes <= limitBytes;
              count = in.read(buffer)) {
            bytes += count;
          }
        }
      }
    }
    return bytes;
  }
}
