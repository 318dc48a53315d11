package org.logdiff.repair.step;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/**
 * A file of saved values, as it was when its checksum was taken. The owners' answers and the
 * writer's records belong to that content, whatever the file's name.
 *
 * @param checksum as POSIX cksum prints it, with the length, because all releases name a file so
 */
record ValuesFile(Path path, String checksum) {
  static ValuesFile of(Path path) throws IOException {
    return new ValuesFile(path, checksumOf(path));
  }

  boolean isUnchanged() throws IOException {
    return Files.isRegularFile(path) && checksumOf(path).equals(checksum);
  }

  /** Names the writer's job, and the file with the answers. */
  String id() {
    return checksum.replace(' ', '-');
  }

  Path journal() {
    return Path.of(path.toString().replaceFirst("\\.jsonl$", "") + ".journal");
  }

  /** The CRC of cksum is that of zlib with the bits in the other order, and begins with zero. */
  private static String checksumOf(Path file) throws IOException {
    CRC32 crc = new CRC32();
    crc.update(new byte[] {-1, -1, -1, -1});
    long length = 0;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] block = new byte[1 << 16];
      for (int count = in.read(block); count >= 0; count = in.read(block)) {
        for (int i = 0; i < count; i++) {
          block[i] = mirrored(block[i]);
        }
        crc.update(block, 0, count);
        length += count;
      }
    }
    for (long rest = length; rest != 0; rest >>>= 8) {
      crc.update(mirrored((byte) rest));
    }
    return Integer.toUnsignedString(Integer.reverse((int) crc.getValue())) + " " + length;
  }

  private static byte mirrored(byte bits) {
    return (byte) (Integer.reverse(bits) >>> 24);
  }
}
