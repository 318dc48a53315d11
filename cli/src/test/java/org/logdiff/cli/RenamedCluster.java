package org.logdiff.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** A copy of a sample in which the brokers' files have other names of topics, groups and ids. */
final class RenamedCluster {
  private static final int CRC_AT = 17;
  private static final int CHECKED_FROM = 21;
  private static final int LENGTH_AT = 8;
  private static final int LOG_OVERHEAD = 12;

  private RenamedCluster() {}

  /**
   * @param names by old name; a new name is as long as the old one, so that no byte moves
   */
  static void copy(Path from, Path to, Map<String, String> names) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = from.relativize(file).toString();
        byte[] bytes = Files.readAllBytes(file);
        boolean hasBatches = name.matches("__.*\\.(log|checkpoint)");
        if (hasBatches || name.endsWith("-offset-checkpoint")) {
          bytes =
              renamed(new String(bytes, StandardCharsets.ISO_8859_1), names)
                  .getBytes(StandardCharsets.ISO_8859_1);
        }
        if (hasBatches) {
          correctChecksums(ByteBuffer.wrap(bytes));
        }
        Path copy = to.resolve(renamed(name, names));
        Files.createDirectories(copy.getParent());
        Files.setLastModifiedTime(Files.write(copy, bytes), Files.getLastModifiedTime(file));
      }
    }
  }

  private static String renamed(String text, Map<String, String> names) {
    return names.isEmpty()
        ? text
        : Pattern.compile(String.join("|", names.keySet()))
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(names.get(found.group())));
  }

  private static void correctChecksums(ByteBuffer log) {
    for (int at = 0; at < log.limit(); ) {
      int size = LOG_OVERHEAD + log.getInt(at + LENGTH_AT);
      CRC32C crc = new CRC32C();
      crc.update(log.array(), at + CHECKED_FROM, size - CHECKED_FROM);
      log.putInt(at + CRC_AT, (int) crc.getValue());
      at += size;
    }
  }
}
