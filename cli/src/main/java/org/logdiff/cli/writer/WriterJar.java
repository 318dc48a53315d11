package org.logdiff.cli.writer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs the writer's classes for a script. The same classes always give the same bytes. */
public final class WriterJar {
  private static final List<Class<?>> CLASSES =
      List.of(
          Batch.class,
          BatchWriter.class,
          Candidates.class,
          Escaped.class,
          Journal.class,
          KafkaLeaders.class,
          KeyWriter.class,
          Leaders.class,
          Message.class,
          NewValues.class,
          OffsetSet.class,
          Row.class,
          RowReader.class,
          RowWriter.class,
          Session.class,
          Tally.class,
          TopicRules.class,
          WatchedKeys.class);

  private WriterJar() {}

  public static byte[] bytes() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
      for (String name :
          CLASSES.stream()
              .flatMap(each -> Stream.of(each.getNestMembers()))
              .map(each -> each.getName().replace('.', '/') + ".class")
              .sorted()
              .toList()) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));

        try (InputStream in = WriterJar.class.getResourceAsStream("/" + name)) {
          // Each zlib compresses in its own way, and the release publishes this jar's checksum.
          byte[] content = in.readAllBytes();
          CRC32 crc = new CRC32();
          crc.update(content);
          entry.setMethod(ZipEntry.STORED);
          entry.setSize(content.length);
          entry.setCrc(crc.getValue());
          jar.putNextEntry(entry);
          jar.write(content);
        }
      }
    }
    return bytes.toByteArray();
  }
}
